package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What a server with {@code cluster-enabled no} does. For the checks, it counts as the owner of all slots while it takes writes. */
public final class Standalone {
    /** {@code shutdown-timeout}. */
    private static final long SHUTDOWN_MILLIS = 10_000;

    /** Replicas acknowledge what they have once a second. */
    private static final int ACKNOWLEDGE_MILLIS = 1_000;

    private static final long OUT_OF_TOUCH_MILLIS = StandaloneReport.Answer.OUT_OF_TOUCH.toMillis();
    private static final Pattern TERM = Pattern.compile("primary-(\\d+)");

    private final ValkeyNetwork network;
    private final Server server;
    private final Table table;
    private String note = "";
    private long closings;
    private long pausedUntil;
    private long stoppingSince = Peer.NEVER;
    private long acknowledgedAt;
    private long termOfData;

    /** The server starts as a replica of an address at which nothing listens. */
    Standalone(ValkeyNetwork network, Server server) {
        this.network = network;
        this.server = server;
        this.table = server.table();
        replicaOf("127.0.0.1");
    }

    /** Returns the answers to {@code INFO} and {@code CONFIG GET}. Call it only if the process answers. */
    public StandaloneReport.Answer report(Set<String> asked) {
        NodeReport.Reachable all = server.report(asked);
        long quiet = server.replication().dataAgeMillis();
        return new StandaloneReport.Answer(
                all.id(),
                all.version(),
                all.replication()
                        .map(link -> link.up() && quiet > OUT_OF_TOUCH_MILLIS + ACKNOWLEDGE_MILLIS
                                ? new NodeReport.ReplicaLink(
                                        false, false, OptionalLong.of(quiet / 1000), link.primaryHost())
                                : link),
                all.offset(),
                Long.toHexString(server.replication().history()),
                network.replicasOf(server).stream()
                        .filter(replica -> !replica.inSyncWith(server)
                                || replica.replication().dataAgeMillis() <= OUT_OF_TOUCH_MILLIS)
                        .map(Server::ip)
                        .collect(Collectors.toSet()),
                note,
                isStopping(),
                all.memory(),
                all.directives(),
                all.load());
    }

    /** Sets the directive that holds the operator's note. */
    public void note(String text) {
        note = text;
        Matcher term = TERM.matcher(text);
        if (term.matches()) {
            table.self.configEpoch = Long.parseLong(term.group(1));
            termOfData = table.self.configEpoch;
        }
    }

    /** {@code REPLICAOF NO ONE}. */
    public void lead() {
        if (table.self.isReplica()) {
            table.makePrimary(table.self);
            table.assign(table.self, SlotSet.ALL);
            server.replication().becomePrimary();
            network.dropReplicas(server);
        }
    }

    /** {@code REPLICAOF}: follows whatever listens at this address. */
    public void replicaOf(String ip) {
        table.unassign(SlotSet.ALL);
        table.self.role = Role.REPLICA;
        table.self.primary = network.at(ip).map(Server::id).orElse(Peer.NOBODY);
        server.replication().follow(ip, false);
    }

    /** {@code CLIENT KILL USER}: closes the operator's connections. */
    public void closeConnections() {
        closings++;
    }

    /** Returns how often that was done. A connection is open for as long as this stays the same. */
    public long closings() {
        return closings;
    }

    /** {@code CLIENT PAUSE}; 0 ms is {@code CLIENT UNPAUSE}. */
    public void pause(long millis) {
        pausedUntil = network.now() + millis;
    }

    /** {@code SHUTDOWN NOSAVE}. It ends at once if the replicas have acknowledged everything. */
    public void shutdown() {
        if (!isStopping()) {
            stoppingSince = network.now();
            acknowledgedAt = network.now()
                    + (network.dice().chance(300) ? 0 : network.dice().below(ACKNOWLEDGE_MILLIS));
            beat();
        }
    }

    /** {@code SHUTDOWN NOSAVE NOW}. A real server syncs its append-only file all the same. */
    public void shutdownNow() {
        server.persistence().ifPresent(files -> files.disk().sync());
        network.exit(server);
    }

    /** True once it has begun to shut down. */
    public boolean isStopping() {
        return stoppingSince != Peer.NEVER;
    }

    /** Returns the term in which its data was last written; 0 if it has none. Only checks can see that. */
    public long termOfData() {
        return termOfData;
    }

    /** The server has started with data of this term. */
    void loaded(long term) {
        termOfData = term;
    }

    /** The server has caught up with this one, or copied it. */
    void received(Server source) {
        termOfData = source.standalone().map(Standalone::termOfData).orElse(0L);
    }

    boolean pausesWrites() {
        return isStopping() || network.now() < pausedUntil;
    }

    void beat() {
        boolean acknowledged = network.now() >= acknowledgedAt
                && network.replicasOf(server).stream()
                        .allMatch(replica -> replica.answers() && replica.offset() == server.offset());
        if (isStopping() && (acknowledged || network.now() - stoppingSince >= SHUTDOWN_MILLIS)) {
            shutdownNow();
        }
    }
}
