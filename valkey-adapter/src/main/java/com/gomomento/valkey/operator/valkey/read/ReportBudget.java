package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/**
 * Limits the memory that the reports of one observation keep. Servers agree on most lines of their views, so each report adds little to
 * those before it. Reports that add more than {@link #OWN_BYTES} share one reserve. Sizes are estimates.
 */
public final class ReportBudget {

    private static final int OWN_BYTES = 64 << 10;

    /** This is enough for a server whose slots are all being migrated. */
    private static final int RESERVE_BYTES = 4 << 20;

    private static final int RESERVE_BYTES_PER_MEMBER = 8 << 10;
    private static final int LINE_BYTES = 500;
    private static final int ENTRY_BYTES = 120;

    private final NodesTable.Known known = new NodesTable.Known();
    private final Set<MemberBelief> counted = Collections.newSetFromMap(new IdentityHashMap<>());
    private long reserveBytes;

    public ReportBudget(int members) {
        this.reserveBytes = RESERVE_BYTES + (long) RESERVE_BYTES_PER_MEMBER * members;
    }

    /** Returns the cache in which views share their lines. The cache keeps lines in memory, so it is not used once the reserve is used up. */
    public synchronized NodesTable.Known known() {
        return reserveBytes < 0 ? new NodesTable.Known() : known;
    }

    /** Returns the report, or why it is not kept. */
    public synchronized NodeReport admit(Reachable server) {
        List<MemberBelief> fresh = server.view().all().stream()
                .filter(line -> !counted.contains(line))
                .toList();
        long bytes = fresh.stream().mapToLong(ReportBudget::bytes).sum() + bytesBesideView(server);
        if (bytes > OWN_BYTES) {
            reserveBytes -= bytes;
            if (reserveBytes < 0) {
                return new Unreachable(
                        Unreachable.Reason.COMPLAINS,
                        "its replies exceed what the operator keeps for a cluster of this size; it lists "
                                + server.view().size() + " nodes");
            }
        }
        counted.addAll(fresh);
        return server;
    }

    private static long bytes(MemberBelief line) {
        return LINE_BYTES
                + line.ip().orElse("").length()
                + line.hostname().orElse("").length()
                + bytes(line.slots())
                + (long) ENTRY_BYTES * line.openSlots().size();
    }

    /** A set has one bit for each slot from its first to its last. */
    private static long bytes(SlotSet slots) {
        List<SlotRange> ranges = slots.ranges();
        return ranges.isEmpty()
                ? 0
                : (ranges.getLast().last() - ranges.getFirst().first()) / Byte.SIZE;
    }

    private static long bytesBesideView(Reachable server) {
        return server.version().length()
                + server.replication().map(link -> link.primaryHost().length()).orElse(0)
                + server.directives().entrySet().stream()
                        .mapToLong(entry -> (long) ENTRY_BYTES
                                + entry.getKey().length()
                                + entry.getValue().length())
                        .sum()
                + server.migrations().stream()
                        .mapToLong(job -> 2L * ENTRY_BYTES
                                + bytes(job.slots())
                                + job.state().length()
                                + job.message().length())
                        .sum();
    }
}
