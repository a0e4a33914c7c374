package com.gomomento.valkey.operator.app;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Lets the first steps of clusters begin a few at a time, in the order in which they were woken. After a restart, thousands of connections
 * opened at once would run into their time limits, and healthy servers would look silent.
 */
final class FirstSteps {

    private static final int AT_ONCE = 8;
    private static final int CROWD = 50;

    /** The longest turn. A step that takes longer is waiting for a silent server, and uses no processor. */
    private static final Duration LONGEST = Duration.ofMillis(250);

    /** A dead Kubernetes node breaks hundreds of clusters. Their steps must not leave all others without a fast failover. */
    private static final int REPAIRS_BESIDE_FIRST_TURNS = 2;

    private final SequencedSet<Supplier<CompletableFuture<Void>>> firstTurns = new LinkedHashSet<>();
    private final SequencedSet<Supplier<CompletableFuture<Void>>> repairs = new LinkedHashSet<>();
    private final SequencedSet<Supplier<CompletableFuture<Void>>> others = new LinkedHashSet<>();
    private int running;
    private int repairing;
    private int failovers;

    /** Queues the start of a cluster. The future that {@code start} returns completes when its turn has ended. */
    synchronized void add(Supplier<CompletableFuture<Void>> start) {
        firstTurns.add(start);
        next();
    }

    /** Queues a second turn for a cluster whose first turn only protected its primaries. A healthy cluster comes after all others. */
    synchronized void addProtected(Supplier<CompletableFuture<Void>> start, boolean healthy) {
        (healthy ? others : repairs).add(start);
        next();
    }

    /** Moves a waiting start to the front, because something has happened to its cluster. */
    synchronized void hurry(Supplier<CompletableFuture<Void>> start) {
        if (firstTurns.contains(start)) {
            firstTurns.addFirst(start);
        } else if (others.remove(start) || repairs.contains(start)) {
            repairs.addFirst(start);
        }
    }

    /** True if so many clusters wait that the last of them would be without a fast failover for long. */
    synchronized boolean isCrowded() {
        return waiting() > CROWD;
    }

    private int waiting() {
        return firstTurns.size() + repairs.size() + others.size();
    }

    /**
     * Runs a failover, and meanwhile allows only one start at a time. More starts would fill the processors, and the failover's evidence would
     * be too old each time that it is complete. One start goes on, so that a server that keeps ending connections can't hold up other clusters
     * for ever.
     */
    void giveWayTo(Runnable failover) {
        countFailovers(1);
        try {
            failover.run();
        } finally {
            countFailovers(-1);
        }
    }

    private synchronized void countFailovers(int more) {
        failovers += more;
        next();
    }

    /** Drops all waiting starts. */
    synchronized void clear() {
        firstTurns.clear();
        repairs.clear();
        others.clear();
    }

    private synchronized void next() {
        while (running < (failovers == 0 ? AT_ONCE : 1) && waiting() > 0) {
            running++;
            boolean repair = !repairs.isEmpty() && (firstTurns.isEmpty() || repairing < REPAIRS_BESIDE_FIRST_TURNS);
            repairing += repair ? 1 : 0;
            var queue = repair ? repairs : firstTurns.isEmpty() ? others : firstTurns;
            var _ = queue.removeFirst()
                    .get()
                    // A task whose own future timed out before it began would never run.
                    .copy()
                    .completeOnTimeout(null, LONGEST.toMillis(), TimeUnit.MILLISECONDS)
                    .thenRunAsync(() -> ended(repair), Thread::startVirtualThread);
        }
    }

    private synchronized void ended(boolean repair) {
        repairing -= repair ? 1 : 0;
        running--;
        next();
    }
}
