package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.List;
import java.util.OptionalLong;

/**
 * Where a server's stream of changes comes from. A promoted replica begins a stream of its own, and remembers where it has left the
 * stream of its primary. Offsets count bytes.
 *
 * @param id {@code master_replid}
 * @param previousId {@code master_replid2}; empty if the server knows no earlier stream
 * @param branchOffset the last offset that it has of the earlier stream ({@code second_repl_offset} less 1); 0 without one
 * @param backlogHasBranch true if its backlog still has everything after {@code branchOffset}
 * @param awaitsStream true for a replica whose link is up, and to which its primary may not be sending changes yet. After a full sync, a
 *     primary holds them back for up to a second.
 * @param refusedSyncs how many partial syncs it has refused since its start ({@code sync_partial_err}), 0 or more
 * @param refusalsInLog how many of those refusals the operator has found in the server's log; 0 if it has not read the log
 * @param divergences what the operator has learnt from that log, or from former primaries that have no report of their own
 */
public record ReplicationHistory(
        String id,
        String previousId,
        long branchOffset,
        boolean backlogHasBranch,
        boolean awaitsStream,
        long refusedSyncs,
        int refusalsInLog,
        List<Divergence> divergences) {

    /** Refuses negative numbers, and copies the list. */
    public ReplicationHistory {
        Check.atLeast("branch offset", 0, branchOffset);
        Check.atLeast("refused syncs", 0, refusedSyncs);
        divergences = List.copyOf(divergences);
    }

    /** Creates the history as the server itself reports it. */
    public ReplicationHistory(
            String id,
            String previousId,
            long branchOffset,
            boolean backlogHasBranch,
            boolean awaitsStream,
            long refusedSyncs) {
        this(id, previousId, branchOffset, backlogHasBranch, awaitsStream, refusedSyncs, 0, List.of());
    }

    /**
     * Another server has gone on from an offset without this server.
     *
     * @param offset the last offset that both servers have
     * @param bytes how far the other server has gone beyond it; empty if that is not known
     */
    public record Divergence(long offset, OptionalLong bytes) {}
}
