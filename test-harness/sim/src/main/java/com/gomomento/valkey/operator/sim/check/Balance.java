package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Collection;
import java.util.LongSummaryStatistics;
import java.util.function.ToLongFunction;

/** Tells whether the slots of a cluster are shared out evenly: by their number or, if there is much data, by that data. */
final class Balance {
    private static final long MUCH_DATA = 16 << 20;

    /** What an operator counts for a slot beside its data. */
    private static final long SLOT_BYTES = 256;

    private Balance() {}

    static boolean isEven(Collection<Roster.Instance> primaries) {
        LongSummaryStatistics slots = of(primaries, server -> server.ownSlots().size());
        long spread = slots.getMax() - slots.getMin();
        if (spread <= 1) {
            return true;
        }
        LongSummaryStatistics used =
                of(primaries, server -> server.report().memory().usedBytes());
        boolean byMemory = used.getMin() >= MUCH_DATA
                && used.getMax() <= used.getAverage() * 1.2
                && used.getMin() >= used.getAverage() * 0.8;
        if (byMemory || used.getSum() < MUCH_DATA) {
            // One shard may have had all the data when the operator began to weigh it, so the sum counts.
            return byMemory;
        }
        // An operator weighs what servers report of each slot. That has only the keys of the simulator's clients, and
        // not the workload.
        long reported = of(primaries, server -> server.slotSizes().bytes(server.ownSlots()))
                .getSum();
        return spread <= 1 + reported / SLOT_BYTES;
    }

    private static LongSummaryStatistics of(Collection<Roster.Instance> primaries, ToLongFunction<Server> figure) {
        return primaries.stream().map(Roster.Instance::server).mapToLong(figure).summaryStatistics();
    }
}
