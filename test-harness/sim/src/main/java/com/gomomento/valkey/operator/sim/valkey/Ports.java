package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.Listening;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What the kernels say at the addresses of servers: whether a port is open, and when a connection ends. */
public final class Ports {
    private static final Listening OPEN = new Listening(Listening.Port.OPEN, Listening.Port.OPEN);
    private static final Listening REFUSED = new Listening(Listening.Port.REFUSED, Listening.Port.REFUSED);

    /** So many connections wait for a process that accepts none, with the default {@code tcp-backlog}. */
    private static final int BACKLOG = 512;

    private final ValkeyNetwork network;
    private final Map<String, Integer> waiting = new HashMap<>();
    private BiConsumer<String, Boolean> backlogs = (_, _) -> {};
    private final List<Consumer<String>> holders = new ArrayList<>();
    private final Map<String, Long> sandboxUntil = new HashMap<>();
    private final Set<String> rejecting = new HashSet<>();

    Ports(ValkeyNetwork network) {
        this.network = network;
    }

    /** Tells {@code holder} each address at which the connections of clients end. */
    public void onHangUp(Consumer<String> holder) {
        holders.add(holder);
    }

    /** Ends the connections of clients at an address, as {@code CLIENT KILL} does. */
    public void hangUp(String ip) {
        holders.forEach(holder -> holder.accept(ip));
    }

    /** A process has ended on a living Kubernetes node. Its ports refuse for {@code sandboxMillis}, and are silent afterwards. */
    public void close(String ip, long sandboxMillis) {
        if (!network.isSilenced(ip)) {
            sandboxUntil.put(ip, network.now() + sandboxMillis);
            hangUp(ip);
        }
    }

    /** Lets a firewall refuse new connections to an address, or no longer. */
    public void reject(String ip, boolean rejects) {
        if (rejects) {
            rejecting.add(ip);
        } else {
            rejecting.remove(ip);
        }
    }

    /** Tells {@code listener} each address whose backlog has become full (true), or has room again (false). */
    public void onBacklog(BiConsumer<String, Boolean> listener) {
        backlogs = listener;
    }

    /** Connects to the ports at an address. A frozen process leaves the connection in its backlog. */
    public Listening connect(String ip) {
        Listening answer = of(ip);
        if (answer.open() && network.at(ip).orElseThrow().isFrozen() && waiting.merge(ip, 1, Integer::sum) == BACKLOG) {
            backlogs.accept(ip, true);
        }
        return answer;
    }

    /** Empties the backlog at an address. */
    void accept(String ip) {
        if (isFull(ip)) {
            backlogs.accept(ip, false);
        }
        waiting.remove(ip);
    }

    /** True if the kernel ignores new connections to an address, because its backlog is full. */
    public boolean isFull(String ip) {
        return waiting.getOrDefault(ip, 0) >= BACKLOG;
    }

    /** Returns what the ports at an address answer. */
    public Listening of(String ip) {
        if (rejecting.contains(ip)) {
            return REFUSED;
        }
        if (network.listens(ip)) {
            return isFull(ip) ? Listening.SILENT : OPEN;
        }
        return network.now() < sandboxUntil.getOrDefault(ip, 0L) ? REFUSED : Listening.SILENT;
    }

    /** Returns the nodes that hold a connection to a server's bus. Only a partition that resets connections ends those. */
    public Set<NodeId> callers(Server server) {
        return network.running().stream()
                .filter(other -> other != server && other.table().knows(server.id()))
                .filter(other -> !network.resets(other.ip(), server.ip()))
                .map(Server::id)
                .collect(Collectors.toSet());
    }
}
