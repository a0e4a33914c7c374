package com.gomomento.valkey.operator.app;

import java.time.Duration;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * Spreads the work that fell due while the operator stood still. All of it at once would make the operator late again, and the heartbeats
 * of all clusters would come together from then on.
 */
final class CatchUp {

    /** A timer that is this late was held up together with many others. */
    private static final Duration OVERSLEPT = Duration.ofMillis(500);

    private static final Duration FOR_EACH_CLUSTER = Duration.ofMillis(15);
    private static final int MOST_CLUSTERS = 1_000;

    /** An operator that is always late must still look at its clusters. */
    private static final Duration LATEST = Duration.ofMinutes(1);

    private CatchUp() {}

    /** Waits for at most the given time. Returns the reason if the wait ends earlier. */
    interface Wait {
        Optional<String> atMost(Duration time) throws InterruptedException;
    }

    /** Waits for a timer, and for its {@link #delay} if it comes late. Returns the reason if the wait ends earlier. */
    static Optional<String> await(Duration timer, IntSupplier clusters, Wait wait) throws InterruptedException {
        long due = System.nanoTime() + timer.toNanos();
        for (Optional<Duration> time = Optional.of(timer); time.isPresent(); ) {
            long end = System.nanoTime() + time.get().toNanos();
            Optional<String> reason = wait.atMost(time.get());
            if (reason.isPresent()) {
                return reason;
            }
            long now = System.nanoTime();
            time = delay(Duration.ofNanos(now - end), Duration.ofNanos(now - due), clusters.getAsInt(), Math.random());
        }
        return Optional.empty();
    }

    /**
     * Returns how much longer timed work waits; empty if it runs now.
     *
     * @param overslept by how much the last wait was too long
     * @param overdue the time since the work was due
     * @param chance a random number from 0 to 1
     */
    static Optional<Duration> delay(Duration overslept, Duration overdue, int clusters, double chance) {
        if (overslept.compareTo(OVERSLEPT) < 0 || overdue.minus(overslept).compareTo(LATEST) > 0) {
            return Optional.empty();
        }
        return Optional.of(FOR_EACH_CLUSTER.multipliedBy(Math.round(chance * Math.min(clusters, MOST_CLUSTERS))));
    }
}
