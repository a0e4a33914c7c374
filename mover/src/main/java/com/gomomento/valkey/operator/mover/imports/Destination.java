package com.gomomento.valkey.operator.mover.imports;

import static com.gomomento.valkey.operator.mover.task.Sleep.sleep;
import static com.gomomento.valkey.operator.valkey.protocol.RespWriter.words;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.sink.Primary;
import com.gomomento.valkey.operator.mover.sink.Servers;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Connections to all servers of the operator's cluster, for emptying them, for {@code import-mode} and for checks. It never reconnects, so an
 * old mover can't disturb a newer mover that has killed its connections.
 */
final class Destination implements AutoCloseable {
    private static final Duration TIMEOUT_AT_CLOSE = Duration.ofSeconds(2);
    private static final String IMPORT_MODE = "import-mode";

    /** One server. {@code primary} is the index of its shard's primary in the list of servers. */
    private record Server(Cluster.Node node, Connection connection, int primary, boolean isPrimary) {
        Reply call(String... words) {
            return read(() -> connection.call(words));
        }

        /** Valkey 8.0 lacks the directive. */
        boolean hasImportMode() {
            return !read(() -> call("CONFIG", "GET", IMPORT_MODE).items()).isEmpty();
        }

        void leaveImportMode() {
            call("CONFIG", "SET", IMPORT_MODE, "no");
        }

        Info info(String section) {
            return read(() -> Info.read(connection, section));
        }

        long number(String section, String field) {
            return read(() -> info(section).number(field));
        }

        <T> T read(Question<T> question) {
            try {
                return question.ask();
            } catch (IOException e) {
                throw new Failure("the mover lost pod " + node.pod() + " (" + e.getMessage() + ")", e);
            }
        }
    }

    private interface Question<T> {
        T ask() throws IOException;
    }

    private final Cluster cluster;
    private final List<Server> servers;
    private final List<Server> primaries;
    private final List<Server> withImportMode;
    private final Target target;
    private final boolean lasting;
    private Optional<Long> expiredBefore = Optional.empty();
    private boolean mayBeInImportMode = true;

    private Destination(Cluster cluster, List<Server> servers, SlotSet slots, boolean lasting) {
        this.cluster = cluster;
        this.lasting = lasting;
        this.servers = servers;
        this.primaries = servers.stream().filter(Server::isPrimary).toList();
        this.withImportMode = servers.stream().filter(Server::hasImportMode).toList();
        this.target = Target.open(cluster, slots);
    }

    /** Logs in everywhere, and ends the connections of earlier movers. */
    static Destination open(Cluster cluster) {
        return open(cluster, SlotSet.ALL, false);
    }

    /**
     * The same for the shards that have these slots.
     *
     * @param lasting true if {@link #close} leaves the servers in import mode
     */
    static Destination open(Cluster cluster, SlotSet slots, boolean lasting) {
        List<Server> servers = new ArrayList<>();
        try {
            for (Cluster.Shard shard : cluster.shards()) {
                int primary = servers.size();
                servers.add(new Server(shard.primary(), Servers.logIn(cluster, shard.primary()), primary, true));
                shard.replicas()
                        .forEach(node -> servers.add(new Server(node, Servers.logIn(cluster, node), primary, false)));
            }
            servers.forEach(server -> server.call("CLIENT", "KILL", "USER", cluster.username(), "SKIPME", "yes"));
            return new Destination(cluster, servers, slots, lasting);
        } catch (RuntimeException e) {
            servers.forEach(server -> server.connection().close());
            throw e;
        }
    }

    /** Ends {@code import-mode} on one replica, and connects to no other server. */
    static void leaveImportModeOn(Cluster cluster, Cluster.Node replica) {
        try (Connection connection = Servers.logIn(cluster, replica)) {
            Server server = new Server(replica, connection, 0, false);
            if (server.hasImportMode()) {
                server.leaveImportMode();
            }
        }
    }

    /** Refuses a source that is one of these servers. The import would empty it, and then find that both sides have the same keys. */
    void refuseItself(List<Info> source) {
        Set<String> ids =
                source.stream().flatMap(info -> info.find("run_id").stream()).collect(Collectors.toSet());
        for (Server server : servers) {
            if (server.info("server").find("run_id").filter(ids::contains).isPresent()) {
                throw new Refusal(
                        "the source is pod " + server.node().pod()
                                + " of this cluster, and a cluster can't import from itself; set spec.bootstrap.import.address to the old server");
            }
        }
    }

    /** Refuses a source with a database that the servers lack. Its memory proves nothing, because Valkey may store the same data more compactly. */
    void admit(List<Info> source, Warnings warnings) {
        long dataBytes = 0;
        for (Info info : source) {
            for (int database : Keyspace.of(info).keys().keySet()) {
                target.primaries().forEach(primary -> primary.requireDatabase(database));
            }
            // This leaves out the tables of keys, which differ most between versions.
            dataBytes += info.find("used_memory_dataset")
                    .filter(text -> text.matches("\\d{1,18}"))
                    .map(Long::parseLong)
                    .orElse(0L);
        }
        double room =
                target.primaries().stream().mapToDouble(Primary::roomBytes).sum();
        if (dataBytes > room) {
            warnings.add("the source's data takes " + (dataBytes >> 20) + " MiB there, and the cluster has room for "
                    + ((long) room >> 20) + " MiB; Valkey may need less, but watch its memory");
        }
    }

    /** Refuses to follow keys with a TTL on servers that could expire a key before the source's extension of its TTL arrives. */
    void admitTtls(long keysWithTtl) {
        if (keysWithTtl > 0 && !hasImportMode()) {
            throw new Refusal("the source has keys with a TTL, and Valkey 8.0 may lose those while it follows;"
                    + " use Valkey 8.1 or newer, or set spec.bootstrap.import.method to Scan");
        }
    }

    /** The same for the keys that the servers have now. A large key has a TTL while its pieces arrive, so call it only after the first copy. */
    void admitTtls() {
        if (!hasImportMode()) {
            admitTtls(keyspace().withTtl());
        }
    }

    boolean isCluster() {
        return cluster.mode() == ClusterMode.CLUSTER;
    }

    boolean hasImportMode() {
        return withImportMode.containsAll(primaries);
    }

    synchronized CommandTable commands() {
        Server server = primaries.getFirst();
        return server.read(() -> CommandTable.of(server.call("COMMAND")));
    }

    synchronized Settings settings() {
        Server server = primaries.getFirst();
        return server.read(() -> Settings.of(server.call("CONFIG", "GET", "*")));
    }

    /** Asks one primary, and returns an error as a reply. */
    synchronized Reply ask(String... words) {
        Server server = primaries.getFirst();
        return server.read(() -> server.connection().ask(words));
    }

    /** Removes what an earlier try has left. */
    synchronized void empty() {
        leaveImportMode();
        target.flushKeys("FLUSHALL", 0);
        target.flushFunctions();
        target.await();
    }

    /** From now on keys expire only when the source says so, and a full server refuses writes where it would evict. */
    synchronized void enterImportMode() {
        if (hasImportMode()) {
            mayBeInImportMode = true;
            primaries.forEach(server -> server.call("CONFIG", "SET", IMPORT_MODE, "yes"));
        }
        expiredBefore = Optional.of(expired());
    }

    /** Lets {@link #check} pass over the evictions from before {@link #enterImportMode}. */
    void allowEarlierEvictions() {
        target.allowEvictions();
    }

    /** Replicas are included, since one may have been a primary when an earlier mover was killed. */
    synchronized void leaveImportMode() {
        expiredBefore = Optional.empty();
        withImportMode.forEach(Server::leaveImportMode);
        mayBeInImportMode = false;
    }

    /** Returns new connections to the primaries, which see keys whose TTL has passed in import mode. */
    Target connect() {
        Target writer = Target.open(cluster);
        if (hasImportMode() && isFollowing()) {
            writer.sendToAll(0, words("CLIENT", "IMPORT-SOURCE", "ON"));
        }
        return writer;
    }

    private synchronized boolean isFollowing() {
        return expiredBefore.isPresent();
    }

    /** Fails unless all servers are there, in their roles and with their slots, and have dropped no key on their own. */
    synchronized void check() {
        target.verify();
        servers.stream().filter(server -> !server.isPrimary()).forEach(server -> server.call("PING"));
        if (expiredBefore.isEmpty()) {
            return;
        }
        long expired = expired() - expiredBefore.get();
        admitTtls(expired);
        if (expired != 0) {
            throw new Failure("keys have expired in the cluster that the source may have prolonged;"
                    + " import-mode must stay on until the cut-over");
        }
    }

    private long expired() {
        return primaries.stream()
                .mapToLong(server -> server.read(() -> server.info("stats").droppedKeys()))
                .sum();
    }

    synchronized Keyspace keyspace() {
        return Keyspace.sum(
                primaries.stream().map(server -> server.info("keyspace")).toList());
    }

    /** Returns true as soon as each replica has what its primary has now, or false at the deadline. */
    synchronized boolean awaitReplicas(Deadline deadline) {
        for (Server replica : servers) {
            if (replica.isPrimary()) {
                continue;
            }
            long goal = servers.get(replica.primary()).number("replication", "master_repl_offset");
            while (!hasReached(replica, goal)) {
                if (deadline.hasPassed()) {
                    return false;
                }
                sleep(Duration.ofMillis(1));
            }
        }
        return true;
    }

    private static boolean hasReached(Server replica, long offset) {
        Info info = replica.info("replication");
        return info.is("master_link_status", "up") && replica.read(() -> info.number("slave_repl_offset")) >= offset;
    }

    /** Leaves import mode where that is still possible, in case there will be no other try. */
    @Override
    public synchronized void close() {
        for (Server server : mayBeInImportMode && !lasting ? withImportMode : List.<Server>of()) {
            try {
                server.connection().timeout(TIMEOUT_AT_CLOSE);
                server.connection().ask("CONFIG", "SET", IMPORT_MODE, "no");
            } catch (IOException e) {
                // The next mover does it.
            }
        }
        mayBeInImportMode = false;
        servers.forEach(server -> server.connection().close());
        target.close();
    }
}
