package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.Listening;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What the kernels say at the addresses of servers: whether a port is open, and when a connection ends. */
public final class Ports {
    private static final Listening OPEN = new Listening(Listening.Port.OPEN, Listening.Port.OPEN);
    private static final Listening REFUSED = new Listening(Listening.Port.REFUSED, Listening.Port.REFUSED);

    private final ValkeyNetwork network;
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

    /** A process has ended on a living machine. Its ports refuse for {@code sandboxMillis}, and are silent afterwards. */
    public void close(String ip, long sandboxMillis) {
        sandboxUntil.put(ip, network.now() + sandboxMillis);
        hangUp(ip);
    }

    /** Lets a firewall refuse new connections to an address, or no longer. */
    public void reject(String ip, boolean rejects) {
        if (rejects) {
            rejecting.add(ip);
        } else {
            rejecting.remove(ip);
        }
    }

    /** Returns what the ports at an address answer. */
    public Listening of(String ip) {
        if (rejecting.contains(ip)) {
            return REFUSED;
        }
        if (network.listens(ip)) {
            return OPEN;
        }
        return network.now() < sandboxUntil.getOrDefault(ip, 0L) ? REFUSED : Listening.SILENT;
    }

    /** Returns the nodes that hold a connection to a server's bus. A cut or a frozen process ends none. */
    public Set<NodeId> callers(Server server) {
        return network.running().stream()
                .filter(other -> other != server && other.table().knows(server.id()))
                .map(Server::id)
                .collect(Collectors.toSet());
    }
}
