package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/** The result of asking a server that runs with {@code cluster-enabled no}. */
public sealed interface StandaloneReport {
    /** The server gave no usable answer. It may still be alive. */
    record Silence(NodeReport.Unreachable why) implements StandaloneReport {}

    /**
     * The server answered.
     *
     * @param id its {@code run_id}
     * @param version {@code valkey_version}
     * @param link its link to a primary; empty if it takes writes. A link on which nothing has come for 5 s counts as down.
     * @param offset how many bytes of changes are in its data
     * @param stream {@code master_replid}, which a replica takes over from its primary
     * @param replicas addresses of the replicas that it has heard from in the last 5 s, or sends a full sync to
     * @param note what the operator has written into the server at its last change of role; empty at first
     * @param stopping true once it has begun to shut down. It takes no writes any more, and waits for its replicas.
     * @param memory memory in use and its limit
     * @param directives current values of the directives that it was asked for
     * @param load what clients have sent lately
     */
    record Answer(
            NodeId id,
            String version,
            Optional<NodeReport.ReplicaLink> link,
            ReplicationOffset offset,
            String stream,
            Set<String> replicas,
            String note,
            boolean stopping,
            NodeReport.MemoryUse memory,
            SortedMap<String, String> directives,
            NodeReport.Load load)
            implements StandaloneReport {
        /** After this long without any data, the link between two servers counts as down. */
        public static final Duration OUT_OF_TOUCH = Duration.ofSeconds(5);

        /** Copies the collections. */
        public Answer {
            replicas = Set.copyOf(replicas);
            directives = Check.sortedCopy(directives);
        }
    }
}
