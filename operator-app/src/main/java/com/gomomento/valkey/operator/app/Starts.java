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
final class Starts {

    private static final int AT_ONCE = 8;
    private static final int CROWD = 50;

    /** A step that takes longer waits for a silent server, and uses no processor. */
    private static final Duration LONGEST = Duration.ofMillis(250);

    private final SequencedSet<Supplier<CompletableFuture<Void>>> waiting = new LinkedHashSet<>();
    private int running;
    private int failovers;

    /** Runs a start when its turn comes. What it returns completes when its first step has ended. */
    synchronized void add(Supplier<CompletableFuture<Void>> start) {
        waiting.add(start);
        next();
    }

    /** Lets a start that still waits come next, because something has happened to its cluster. */
    synchronized void hurry(Supplier<CompletableFuture<Void>> start) {
        if (waiting.contains(start)) {
            waiting.addFirst(start);
        }
    }

    /** True if so many wait that the last of them would be without a fast failover for long. */
    synchronized boolean isCrowded() {
        return waiting.size() > CROWD;
    }

    /**
     * Runs a failover, and meanwhile only one start at a time. More would fill the processors, and the failover's evidence would be too old
     * each time that it is complete. One goes on, so that a server that keeps ending connections can't hold up other clusters for ever.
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

    /** Forgets all that wait. */
    synchronized void clear() {
        waiting.clear();
    }

    private synchronized void next() {
        while (running < (failovers == 0 ? AT_ONCE : 1) && !waiting.isEmpty()) {
            running++;
            var _ = waiting.removeFirst()
                    .get()
                    // A task whose own future timed out before it began would never run.
                    .copy()
                    .completeOnTimeout(null, LONGEST.toMillis(), TimeUnit.MILLISECONDS)
                    .thenRunAsync(this::ended, Thread::startVirtualThread);
        }
    }

    private synchronized void ended() {
        running--;
        next();
    }
}
