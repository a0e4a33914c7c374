package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Timeline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * All valkey-server processes of a world, and the network between them. Clients and operators reach every address.
 * {@link #cut} affects only the connections between servers.
 */
public final class ValkeyNetwork {

    /** Since this release, elections wait less, and primaries that have just started don't vote. */
    static final ServerVersion V9_1 = new ServerVersion(9, 1, 0);

    /** Time between two rounds of every server's own work, as in the real engine. */
    static final long ROUND_MILLIS = 100;

    private static final long KEYS_COPIED_PER_MILLI = 100;
    private static final long SMALL_KEY_BYTES = 100;

    private final Timeline timeline;
    private final MoveLocks moveLocks = new MoveLocks(this);
    private final Dice dice;
    private final Gossip gossip = new Gossip(this);
    private final Ports ports = new Ports(this);
    private final BeliefPool beliefs = new BeliefPool();
    private final Map<String, Server> byIp = new LinkedHashMap<>();
    private final Map<String, Server> silenced = new HashMap<>();
    private final Map<String, Set<String>> cuts = new HashMap<>();
    private Optional<Partition> partition = Optional.empty();
    private List<Server> running = List.of();
    private Consumer<Server> exits = this::kill;
    private boolean beating;
    private boolean replicasLag;
    private int firstInRound;
    private long bytesPerKey = SMALL_KEY_BYTES;

    /** Starts without processes. All randomness comes from {@code dice}, which nobody else should use. */
    public ValkeyNetwork(Timeline timeline, Dice dice) {
        this.timeline = timeline;
        this.dice = dice;
    }

    /**
     * Starts a process with a new id and without data.
     *
     * @param ip an unused address; kill the process that had it before
     * @param hostname host name to announce; empty for none
     * @param version version of the server
     * @param nodeTimeoutMillis {@code cluster-node-timeout}, 1 or more
     */
    public Server start(String ip, String hostname, ServerVersion version, long nodeTimeoutMillis) {
        Check.notBlank("ip", ip);
        Check.atLeast("node timeout in ms", 1, nodeTimeoutMillis);
        Check.that(!byIp.containsKey(ip), "address " + ip + " is in use");
        Optional.ofNullable(silenced.remove(ip)).ifPresent(dead -> running.forEach(other -> disconnect(other, dead)));
        Server server = new Server(this, newId(), ip, hostname, version, nodeTimeoutMillis);
        byIp.put(ip, server);
        running = List.copyOf(byIp.values());
        if (!beating) {
            beating = true;
            timeline.after(ROUND_MILLIS, this::round);
        }
        return server;
    }

    /** Lets every key take up this much memory, 1 byte or more. It is little at first. */
    public void weighKeys(long bytes) {
        Check.atLeast("bytes per key", 1, bytes);
        bytesPerKey = bytes;
    }

    long bytesPerKey() {
        return bytesPerKey;
    }

    /** Returns what the kernels say at the addresses of servers. */
    public Ports ports() {
        return ports;
    }

    /** Returns the process at an address. */
    public Optional<Server> at(String ip) {
        return Optional.ofNullable(byIp.get(ip));
    }

    /** Returns all processes that have not ended, in the order of their start. Includes frozen ones. */
    public Collection<Server> running() {
        return running;
    }

    /** Ends a process. Its data is gone and its connections break. Does nothing if the process has ended before. */
    public void kill(Server server) {
        if (byIp.get(server.ip()) != server) {
            return;
        }
        byIp.remove(server.ip());
        running = List.copyOf(byIp.values());
        server.end();
        ports.accept(server.ip());
        if (!isSilenced(server.ip())) {
            running.forEach(other -> disconnect(other, server));
        }
    }

    /** Lets the coming end of the process at this address close no connection, as when its Kubernetes node loses its power. */
    public void silence(String ip) {
        at(ip).ifPresent(server -> silenced.put(ip, server));
    }

    /** True if nothing answers at an address, not even to refuse a connection. That lasts until another process gets the address. */
    public boolean isSilenced(String ip) {
        return silenced.containsKey(ip);
    }

    private static void disconnect(Server server, Server from) {
        server.heartbeat().disconnected(from.ip());
        if (server.replication().isFrom(from)) {
            server.replication().disconnect();
        }
    }

    /** Tells {@code kubelet} of each process that ends by itself. It has to {@link #kill} it. */
    public void onExit(Consumer<Server> kubelet) {
        exits = kubelet;
    }

    void exit(Server server) {
        exits.accept(server);
    }

    /** Ends the links of a primary's replicas ({@code CLIENT KILL TYPE replica}). They connect again by themselves. */
    public void dropReplicas(Server primary) {
        replicasOf(primary).forEach(replica -> replica.replication().disconnect());
    }

    /** Lets primaries hold their changes back for up to a second after some full syncs, as real ones do. */
    public void letReplicasLag() {
        replicasLag = true;
    }

    boolean replicasLag() {
        return replicasLag;
    }

    /** Lets the replicas of a primary receive nothing for {@code millis}. Their links stay up. */
    public void stallReplicas(Server primary, long millis) {
        replicasOf(primary).forEach(replica -> replica.replication().lag(millis));
    }

    /** Freezes a process ({@code SIGSTOP}). It keeps its connections, but says nothing. */
    public void freeze(Server server) {
        server.freeze(true);
    }

    /** Lets a frozen process continue ({@code SIGCONT}). It first hears what others have sent meanwhile. */
    public void thaw(Server server) {
        if (server.isFrozen()) {
            server.freeze(false);
            ports.accept(server.ip());
            soon(server, () -> wake(server));
        }
    }

    private void wake(Server server) {
        for (Server other : running) {
            if (other == server || other.isFrozen()) {
                continue;
            }
            for (Peer peer : other.table().others()) {
                if (peer.ip.equals(server.ip()) && peer.pingedAt != Peer.NEVER && peer.linkUp) {
                    gossip.ping(other, peer);
                }
            }
        }
        server.beat();
    }

    /**
     * Cuts the connection from one address to another, for the cluster bus and replication. Connections need both
     * directions, so one cut stops all traffic between the two. If both directions were cut, both must be mended.
     */
    public void cut(String fromIp, String toIp) {
        cuts.computeIfAbsent(fromIp, ip -> new LinkedHashSet<>()).add(toIp);
    }

    /** Restores a direction that {@link #cut} has cut. */
    public void mend(String fromIp, String toIp) {
        Set<String> from = cuts.get(fromIp);
        if (from != null) {
            from.remove(toIp);
            if (from.isEmpty()) {
                cuts.remove(fromIp);
            }
        }
    }

    /** Divides the network until {@link #unite}. */
    public void divide(Partition line) {
        partition = Optional.of(line);
        for (Server server : running) {
            running.stream()
                    .filter(other -> resets(server.ip(), other.ip()))
                    .forEach(other -> disconnect(server, other));
        }
    }

    /** Ends the partition. */
    public void unite() {
        partition = Optional.empty();
    }

    /** Returns the partition that divides the network now. */
    public Optional<Partition> partition() {
        return partition;
    }

    /** True if a partition ends and refuses all connections between these addresses. */
    public boolean resets(String oneIp, String otherIp) {
        return partition.isPresent()
                && partition.get().effect() == Partition.Effect.RESET
                && partition.get().separates(oneIp, otherIp);
    }

    /** True if any connection is cut now. */
    public boolean isCut() {
        return !cuts.isEmpty() || partition.isPresent();
    }

    // What servers need from the world

    /** Returns the simulated time in milliseconds. */
    public long now() {
        return timeline.nowMillis();
    }

    Dice dice() {
        return dice;
    }

    Gossip gossip() {
        return gossip;
    }

    BeliefPool beliefs() {
        return beliefs;
    }

    NodeId newId() {
        HexFormat hex = HexFormat.of();
        return new NodeId(
                hex.toHexDigits(dice.next()) + hex.toHexDigits(dice.next()) + hex.toHexDigits((int) dice.next()));
    }

    long newShard() {
        return dice.next();
    }

    /** Returns who moves slots key by key on which servers. */
    public MoveLocks moveLocks() {
        return moveLocks;
    }

    /** Lets something happen on the network after this time. */
    public void after(long delayMillis, Runnable what) {
        timeline.after(delayMillis, what);
    }

    /** Does something in a server a moment later, unless the server has ended or is frozen by then. */
    void soon(Server server, Runnable what) {
        timeline.after(dice.between(1, 3), () -> {
            if (server.answers()) {
                what.run();
            }
        });
    }

    /** True if a process listens at an address, even a frozen one. */
    boolean listens(String ip) {
        return byIp.containsKey(ip);
    }

    /** Returns the server that answers at an address. Returns empty if the connection is cut. */
    Optional<Server> listener(Server from, String ip) {
        Server to = byIp.get(ip);
        return to != null && reaches(from, to) ? Optional.of(to) : Optional.empty();
    }

    /** True if two processes can talk to each other now. */
    public boolean reaches(Server from, Server to) {
        return from.answers() && to.answers() && open(from.ip(), to.ip()) && open(to.ip(), from.ip());
    }

    private boolean open(String fromIp, String toIp) {
        if (partition.isPresent() && partition.get().separates(fromIp, toIp)) {
            return false;
        }
        if (cuts.isEmpty()) {
            return true;
        }
        Set<String> from = cuts.get(fromIp);
        return from == null || !from.contains(toIp);
    }

    /** Sends a message over the link to a peer. It is lost if the peer can't be reached when it arrives. */
    void post(Server from, Peer to, Consumer<Server> message) {
        Server receiver = byIp.get(to.ip);
        if (!to.linkUp || receiver == null || !receiver.id().equals(to.id)) {
            return;
        }
        timeline.after(dice.between(1, 3), () -> {
            if (receiver.answers() && open(from.ip(), receiver.ip()) && open(receiver.ip(), from.ip())) {
                message.accept(receiver);
            }
        });
    }

    List<Server> replicasOf(Server primary) {
        List<Server> replicas = new ArrayList<>();
        for (Server server : running) {
            if (server.replication().isFrom(primary)) {
                replicas.add(server);
            }
        }
        return replicas;
    }

    long fullCopyMillis(int keys) {
        return dice.between(50, 250) + keys / KEYS_COPIED_PER_MILLI;
    }

    private void round() {
        List<Server> all = running;
        if (all.isEmpty()) {
            beating = false;
            return;
        }
        firstInRound = (firstInRound + 1) % all.size();
        for (int i = 0; i < all.size(); i++) {
            Server server = all.get((firstInRound + i) % all.size());
            if (server.answers()) {
                server.beat();
            }
        }
        timeline.after(ROUND_MILLIS, this::round);
    }
}
