package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * One valkey-server process in cluster mode. What it knows is only its own view, and may be wrong. {@link #report}
 * returns what an administrator can read, and the commands are what an administrator can send.
 *
 * <p>A process that has ended or is frozen ignores commands. The reply is then {@link Reply#SILENCE}.
 */
public final class Server extends AdministeredServer {

    private final ValkeyNetwork network;
    private long nodeTimeoutMillis;

    private final Table table;
    private final Dataset data = new Dataset();
    private final Replication replication;
    private final Heartbeat heartbeat;
    private final ServingState serving;
    private final SlotClaims claims;
    private final Election election;
    private final Roles roles;
    private final SlotMigrations migrations;
    private final OpenSlots openSlots;
    private final ClusterCommands commands;
    private final ClientPort clients;
    private final Acknowledgements acknowledgements;
    private final Memory memory;
    private final Reports reports;

    private Optional<Standalone> standalone = Optional.empty();
    private Optional<Persistence> persistence = Optional.empty();
    private boolean stateDirty = true;
    private BooleanSupplier snapshot = () -> false;

    Server(
            ValkeyNetwork network,
            NodeId id,
            String ip,
            String hostname,
            ServerVersion release,
            long nodeTimeoutMillis) {
        super(ip, hostname, release, network::now);
        this.network = network;
        this.reports = new Reports(this, network);
        this.nodeTimeoutMillis = nodeTimeoutMillis;
        Peer self = new Peer(id, ip, network.now());
        self.hostname = hostname;
        self.linkUp = true;
        self.shard = network.newShard();
        this.table = new Table(self);
        this.replication = new Replication(network, this);
        this.heartbeat = new Heartbeat(network, this);
        this.serving = new ServingState(network, this);
        this.claims = new SlotClaims(network, this);
        this.election = new Election(network, this);
        this.roles = new Roles(network, this);
        this.migrations = new SlotMigrations(network, this);
        this.openSlots = new OpenSlots(network, this);
        this.commands = new ClusterCommands(network, this);
        this.clients = new ClientPort(this);
        this.acknowledgements = new Acknowledgements(network, this);
        this.memory = new Memory(network, this);
    }

    /** The ways to make a replica primary on request. */
    public enum Failover {
        /** The primary pauses its clients until the replica has every byte. */
        GRACEFUL,
        /** The replica takes over without the primary, but with the votes of the others. */
        FORCE,
        /** The replica takes over without asking anybody. */
        TAKEOVER
    }

    // Identity

    /** Returns the server's own id. It changes with {@code RESET HARD}. */
    public NodeId id() {
        return table.self.id;
    }

    /** Returns when the process started, in ms of virtual time. */
    public long startedAtMillis() {
        return serving.startedAt();
    }

    /** Returns what only a server with {@code cluster-enabled no} has. */
    public Optional<Standalone> standalone() {
        return standalone;
    }

    /** Returns what only a server with a volume has. */
    public Optional<Persistence> persistence() {
        return persistence;
    }

    /** Starts with the files of a volume, and keeps its own there. Call it after {@link #configure}, before time passes. */
    public void mount(Disk disk) {
        persistence = Optional.of(new Persistence(network, this, disk));
    }

    @Override
    public void configure(SortedMap<String, String> directives) {
        super.configure(directives);
        if ("no".equals(directives.get("cluster-enabled"))) {
            standalone = Optional.of(new Standalone(network, this));
        }
    }

    @Override
    public Reply configSet(SortedMap<String, String> changes) {
        Reply reply = super.configSet(changes);
        String timeout = changes.get(Configuration.NODE_TIMEOUT);
        if (reply.done() && timeout != null) {
            nodeTimeoutMillis = Long.parseLong(timeout);
            changed();
        }
        if (reply.done() && changes.containsKey(Configuration.HOSTNAME)) {
            table.self.hostname = directives().getOrDefault(Configuration.HOSTNAME, "");
            changed();
        }
        return reply;
    }

    // What an administrator reads

    /**
     * Returns the answers to {@code MYID}, {@code CLUSTER NODES}, {@code CLUSTER INFO}, {@code INFO} and
     * {@code GETSLOTMIGRATIONS}, all from the same moment. Call it only if the process {@link #answers}.
     */
    public NodeReport.Reachable report() {
        return report(Set.of());
    }

    /** Same, with the current values of the directives in {@code asked}. */
    public NodeReport.Reachable report(Set<String> asked) {
        return reports.report(asked);
    }

    /** Returns how much data each of its own slots holds, from {@code CLUSTER SLOT-STATS} and {@code INFO}. */
    public SlotSizes slotSizes() {
        return reports.slotSizes();
    }

    /** Returns only the answer to {@code CLUSTER NODES}. */
    public Beliefs view() {
        return reports.view();
    }

    // Clients

    /**
     * Writes a key. OK is the acknowledgement that a client gets. Replicas receive the change a moment later.
     *
     * @param slot 0 to 16383
     * @param key number of the key within the slot, 0 or more
     * @param version new version of the key, 1 or more
     */
    public Reply write(int slot, int key, long version) {
        return answer(() -> clients.write(slot, key, version, false));
    }

    /** Reads a key. */
    public Reply read(int slot, int key) {
        return answer(() -> clients.read(slot, key, false));
    }

    /** Writes a key for a client that an {@link Reply.Kind#ASK} sent here. */
    public Reply writeAsking(int slot, int key, long version) {
        return answer(() -> clients.write(slot, key, version, true));
    }

    /** Reads a key for a client that an {@link Reply.Kind#ASK} sent here. */
    public Reply readAsking(int slot, int key) {
        return answer(() -> clients.read(slot, key, true));
    }

    /** {@code FLUSHALL}. Call it only for a primary that answers. */
    public void flushAll() {
        replication.drop(List.copyOf(data.all().keySet()));
    }

    /** Forks for a snapshot, and returns its keys. No replica gets a full sync for as long as {@code reads} is true. */
    public SortedMap<Long, Long> snapshot(BooleanSupplier reads) {
        snapshot = reads;
        return new TreeMap<>(data.all());
    }

    /** True while somebody reads a {@link #snapshot}. */
    public boolean sendsSnapshot() {
        return snapshot.getAsBoolean();
    }

    /** Serves more clients than those that write and read single keys. */
    public void serve(Workload workload) {
        memory.serve(workload);
    }

    // The container

    /**
     * Sets how much CPU and memory the container may use.
     *
     * @return false if it holds more memory than that; then nothing changes
     */
    public boolean limit(Limits limits) {
        if (memory.exceeds(limits)) {
            return false;
        }
        memory.limit(limits);
        return true;
    }

    /** True if the container holds more memory than it may. */
    public boolean exceedsItsMemory() {
        return !hasEnded() && memory.exceeded();
    }

    // The truth, for checks only: nobody outside can see it

    /** Returns the server that gets a full sync or slots from this one now, if this one had to fork for it. */
    public Optional<NodeId> copiesTo() {
        return memory.copiesTo();
    }

    /**
     * Returns the slots for which the server accepts writes now. Empty if the process has ended, is frozen, is a
     * replica or considers the cluster down.
     */
    public SlotSet serves() {
        return answers() && clusterOk() && table.self.isPrimary() ? table.self.slots : SlotSet.EMPTY;
    }

    /** True if the server would answer a write to its slots with {@code NOREPLICAS}. */
    public boolean refusesWithoutReplica() {
        return !serves().isEmpty() && clients.lacksReplica();
    }

    /** Returns the slots that the server considers its own, even if it does not serve them now. Empty for a replica. */
    public SlotSet ownSlots() {
        return table.self.isPrimary() ? table.self.slots : SlotSet.EMPTY;
    }

    /** Returns the slots that a primary is taking key by key. */
    public Set<Integer> importing() {
        return table.self.isPrimary() ? table.importing.keySet() : Set.of();
    }

    /** Returns the slots that it is giving key by key. */
    public Set<Integer> migrating() {
        return table.migrating.keySet();
    }

    /**
     * Returns the version of each key on this server, by {@code slot << 32 | key}. The map changes with the server, so
     * don't keep it.
     */
    public Map<Long, Long> keys() {
        return data.all();
    }

    /** Returns the slots in which the server has a key, whether it owns them or not. */
    public SlotSet slotsWithKeys() {
        return SlotSet.union(keys().keySet().stream()
                .map(name -> SlotSet.of(Dataset.slotOf(name)))
                .toList());
    }

    /** True if the server has all data of {@code primary}, except the changes of this moment. */
    public boolean inSyncWith(Server primary) {
        return !hasEnded() && replication.inSyncWith(primary);
    }

    /** True for a replica that has been in sync since it began to follow. */
    public boolean hasCopy() {
        return replication.hasCopy();
    }

    /** Returns how often the server has become a primary with a copy of another one's data. */
    public int successions() {
        return replication.successions();
    }

    /** Returns how many bytes of the stream of changes are in its data. */
    public long offset() {
        return replication.offset();
    }

    /** Returns its log, which has only the lines about refused partial syncs. */
    public String log() {
        return replication.refused.log();
    }

    /** Returns the highest epoch that the server has heard of. */
    public long currentEpoch() {
        return table.currentEpoch;
    }

    /** Returns the epoch of the server's own claims. */
    public long configEpoch() {
        return table.self.configEpoch;
    }

    // The process itself

    void beat() {
        heartbeat.beat();
        memory.beat();
        table.bans(network.now());
        replication.beat();
        persistence.ifPresent(_ -> acknowledgements.listen());
        migrations.beat();
        election.beat();
        persistence.ifPresent(Persistence::beat);
        standalone.ifPresent(Standalone::beat);
        if (stateDirty || !serving.ok()) {
            updateState();
        }
    }

    private void updateState() {
        stateDirty = false;
        serving.update();
    }

    boolean clusterOk() {
        if (stateDirty) {
            updateState();
        }
        return standalone.isPresent() || serving.ok();
    }

    /** The table has changed, and the server's own state may depend on it. */
    void changed() {
        table.touch();
        stateDirty = true;
    }

    boolean pausesWrites() {
        return election.pausesWrites()
                || migrations.pausesWrites()
                || standalone.filter(Standalone::pausesWrites).isPresent();
    }

    /** SIGTERM. With {@code shutdown-on-sigterm failover}, a primary tells a replica that has all its writes to take over. */
    public void terminate() {
        if (answers()
                && !rudeClient().runsScript()
                && "failover".equals(directives().get("shutdown-on-sigterm"))) {
            network.running().stream()
                    .filter(replica -> replica.answers() && replica.inSyncWith(this) && network.reaches(this, replica))
                    .filter(replica -> replica.offset() == offset())
                    .findFirst()
                    .ifPresent(replica -> replica.election().failover(Failover.FORCE));
        }
    }

    @Override
    void end() {
        super.end();
        persistence.ifPresent(Persistence::end);
        migrations.ended();
        data.clear();
        memory.clear();
    }

    long nodeTimeoutMillis() {
        return nodeTimeoutMillis;
    }

    /** Returns how long an introduction may take, in ms. */
    long handshakeMillis() {
        return Math.max(nodeTimeoutMillis, 1000);
    }

    Table table() {
        return table;
    }

    Dataset data() {
        return data;
    }

    /** Returns how many bytes of its container the data leaves free. */
    public long freeBytes() {
        return memory().free();
    }

    Memory memory() {
        return memory;
    }

    Replication replication() {
        return replication;
    }

    Acknowledgements acknowledgements() {
        return acknowledgements;
    }

    Heartbeat heartbeat() {
        return heartbeat;
    }

    Roles roles() {
        return roles;
    }

    @Override
    SlotMigrations migrations() {
        return migrations;
    }

    @Override
    OpenSlots openSlots() {
        return openSlots;
    }

    ServingState serving() {
        return serving;
    }

    SlotClaims claims() {
        return claims;
    }

    @Override
    ClusterCommands commands() {
        return commands;
    }

    @Override
    Election election() {
        return election;
    }

    @Override
    public String toString() {
        return ip() + " (" + id().value().substring(0, 8) + ")";
    }
}
