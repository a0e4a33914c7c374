package com.gomomento.valkey.operator.app;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns before the operator runs out of memory. It watches the budget for kept objects, and the heap in use after a full collection. */
final class MemoryWatch {

    /** New clusters are halted from 0.75 of the budget on. */
    private static final double WARN_FROM = 0.65;

    private static final Duration REPEAT = Duration.ofMinutes(10);
    private static final Logger LOG = LoggerFactory.getLogger("operator");

    private final DoubleSupplier budget;
    private final DoubleSupplier heap;
    private Instant warnedAt = Instant.MIN;

    /** Each supplier returns the used share, from 0 to 1. */
    MemoryWatch(DoubleSupplier budget, DoubleSupplier heap) {
        this.budget = budget;
        this.heap = heap;
    }

    /** Returns the share of the heap's largest pool that its last collection has left in use. */
    static double heapUsed() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .flatMap(pool -> Stream.ofNullable(pool.getCollectionUsage()))
                .max(Comparator.comparingLong(MemoryUsage::getMax))
                .map(usage -> usage.getUsed() / (double) Math.max(1, usage.getMax()))
                .orElse(0.0);
    }

    /** Returns the larger of the two shares. */
    double used() {
        return Math.max(budget.getAsDouble(), heap.getAsDouble());
    }

    /** Logs the warning if it is due, and returns true if it did. */
    boolean check(Instant now) {
        double used = used();
        if (used < WARN_FROM || now.isBefore(warnedAt.plus(REPEAT))) {
            return false;
        }
        warnedAt = now;
        LOG.atWarn()
                .addKeyValue("percent", Math.round(100 * used))
                .log("operator is running out of memory, raise its limit");
        return true;
    }
}
