package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.Role;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;

/** The result of asking one member's valkey-server. */
public sealed interface NodeReport {

    /** True if the server's Kubernetes node accepted the connection, but the server did not answer. */
    default boolean hung() {
        return this instanceof Unreachable(Unreachable.Reason reason, String _) && reason == Unreachable.Reason.HUNG;
    }

    /** True if the server answers that a script or a function blocks it. */
    default boolean runsScript() {
        return this instanceof Unreachable(Unreachable.Reason reason, String detail)
                && reason == Unreachable.Reason.COMPLAINS
                && detail.startsWith("BUSY");
    }

    /** The server was not asked, because it has no address yet or its process has ended. */
    record NotAsked() implements NodeReport {}

    /** The server was asked, but gave no usable answer. It may still be alive (invariant S5). */
    record Unreachable(Reason reason, String detail) implements NodeReport {

        /** The time for the answer ran out while the operator itself was stopped or waited for a processor. The server may be well. */
        public static final Unreachable OPERATOR_LATE =
                new Unreachable(Reason.TIMEOUT, "the operator was too slow to read the answer");

        /** The thread that asked was interrupted, because the operator is ending. That says nothing about the server. */
        public static final Unreachable INTERRUPTED =
                new Unreachable(Reason.OTHER, "the operator was interrupted before the answer");

        /** The server runs a script, and has just refused to end it. That is so once a script has written. */
        public static final Unreachable UNKILLABLE =
                new Unreachable(Reason.COMPLAINS, "BUSY with a script that can't be killed");

        /** Why there was no usable answer. The operator probes the socket to find out. */
        public enum Reason {
            /** The connection was refused, because nothing listens on the port. */
            REFUSED,
            /** Nothing answered in time, not even to open a connection. */
            TIMEOUT,
            /** The connection was accepted, but no answer came in time. The network works, and the process hangs. */
            HUNG,
            /** The server answers, but refuses the operator's login. */
            AUTHENTICATION,
            /** The server answers, but is still loading its data set. */
            LOADING,
            /**
             * The server answers with an error, for instance because a script runs without end or too many clients are
             * connected.
             */
            COMPLAINS,
            /** Any other reason. The detail says more. */
            OTHER
        }
    }

    /**
     * The server answered.
     *
     * @param id node id of the server
     * @param version {@code valkey_version} of INFO
     * @param role role of the server ({@code INFO replication})
     * @param replication the link to its primary; empty on a primary
     * @param offset the server's own replication offset
     * @param clusterOk true if it reports {@code cluster_state:ok}
     * @param currentEpoch {@code cluster_current_epoch}
     * @param view its {@code CLUSTER NODES}, with a line about itself
     * @param migrations atomic slot migrations that the server takes part in or took part in; empty before Valkey 9.0
     * @param memory memory in use and its limit
     * @param directives current values of the directives that the server was asked for, by name, as the server writes
     *     them
     * @param load what clients have sent lately
     */
    record Reachable(
            NodeId id,
            String version,
            Role role,
            Optional<ReplicaLink> replication,
            ReplicationOffset offset,
            boolean clusterOk,
            long currentEpoch,
            Beliefs view,
            List<SlotMigration> migrations,
            MemoryUse memory,
            SortedMap<String, String> directives,
            Load load)
            implements NodeReport {

        /** Creates the report of a server that does not report its load. */
        public Reachable(
                NodeId id,
                String version,
                Role role,
                Optional<ReplicaLink> replication,
                ReplicationOffset offset,
                boolean clusterOk,
                long currentEpoch,
                Beliefs view,
                List<SlotMigration> migrations,
                MemoryUse memory,
                SortedMap<String, String> directives) {
            this(
                    id,
                    version,
                    role,
                    replication,
                    offset,
                    clusterOk,
                    currentEpoch,
                    view,
                    migrations,
                    memory,
                    directives,
                    Load.NONE);
        }

        /** Refuses a view without a line about the server itself. */
        public Reachable {
            migrations = List.copyOf(migrations);
            directives = Check.sortedCopy(directives);
            if (!view.lists(id)) {
                throw new IllegalArgumentException("node " + id + " is not in its own view");
            }
        }

        /** Returns the server's line about itself. */
        public MemberBelief self() {
            return view.of(id).orElseThrow();
        }
    }

    /**
     * The link of a replica to its primary.
     *
     * @param up true if {@code master_link_status} is {@code up}: the first sync is done and changes arrive
     * @param syncing true while a full sync is running
     * @param downSeconds seconds since the link went down, 0 or more; empty while the link is up, and on a replica that
     *     was never in sync with any primary ({@code master_link_down_since_seconds} is -1)
     * @param primaryHost address of the primary that it replicates from
     * @param emptied true if it has no place in the stream of any primary, and no key of its primary's slots. Its full sync broke off, or it
     *     has followed another shard until now.
     */
    record ReplicaLink(boolean up, boolean syncing, OptionalLong downSeconds, String primaryHost, boolean emptied) {
        /** Creates the link of a replica that has kept its data. */
        public ReplicaLink(boolean up, boolean syncing, OptionalLong downSeconds, String primaryHost) {
            this(up, syncing, downSeconds, primaryHost, false);
        }

        /**
         * True if the replica was ever in sync, with this primary or an earlier one. The offset can't tell: a replica
         * that never was in sync has offset 1, and one that copied an empty primary has 0.
         */
        public boolean copied() {
            return up || (downSeconds.isPresent() && !emptied);
        }
    }

    /**
     * What clients send to a server. Rates are averages over the last 1.6 s.
     *
     * @param changes how many keys have changed so far ({@code rdb_changes_since_last_save}), 0 or more. Two reports tell how many
     *     change in a second.
     * @param commandsPerSecond {@code instantaneous_ops_per_sec}, reads and writes, 0 or more
     * @param bytesPerSecond {@code instantaneous_input_kbps} in bytes, 0 or more
     * @param fork how far the server's child process is, for example with a full sync; empty without one
     * @param details further facts
     */
    record Load(long changes, long commandsPerSecond, long bytesPerSecond, Optional<Fork> fork, LoadDetails details) {

        /** Creates the load of a server without an append-only file. */
        public Load(long changes, long commandsPerSecond, long bytesPerSecond, Optional<Fork> fork) {
            this(changes, commandsPerSecond, bytesPerSecond, fork, LoadDetails.NONE);
        }

        /** Creates the load of a server without a child process. */
        public Load(long changes, long commandsPerSecond, long bytesPerSecond) {
            this(changes, commandsPerSecond, bytesPerSecond, Optional.empty());
        }

        /** The load of a server that nobody uses. */
        public static final Load NONE = new Load(0, 0, 0);

        /** Refuses negative numbers. */
        public Load {
            Check.atLeast("changes", 0, changes);
            Check.atLeast("commands a second", 0, commandsPerSecond);
            Check.atLeast("bytes a second", 0, bytesPerSecond);
        }
    }

    /**
     * The progress of the child process that sends a server's data.
     *
     * @param percent share of the keys that it has sent, 0 to 100 ({@code current_fork_perc}). The server updates it once a second.
     * @param seconds for how long it has run, 0 or more ({@code rdb_current_bgsave_time_sec})
     */
    record Fork(int percent, long seconds) {}

    /**
     * The memory of a server.
     *
     * @param usedBytes memory that counts towards {@code maxmemory}, 0 or more
     * @param maxBytes {@code maxmemory}, or 0 for no limit
     * @param residentBytes what the process takes up of its container ({@code used_memory_rss}), 0 or more
     */
    record MemoryUse(long usedBytes, long maxBytes, long residentBytes) {

        /** Creates the memory of a server that takes up no more than what counts towards its limit. */
        public MemoryUse(long usedBytes, long maxBytes) {
            this(usedBytes, maxBytes, usedBytes);
        }

        /** Refuses negative sizes. */
        public MemoryUse {
            Check.atLeast("memory in use", 0, usedBytes);
            Check.atLeast("maxmemory", 0, maxBytes);
            Check.atLeast("resident memory", 0, residentBytes);
        }
    }
}
