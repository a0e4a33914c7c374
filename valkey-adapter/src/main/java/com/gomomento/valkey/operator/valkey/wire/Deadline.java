package com.gomomento.valkey.operator.valkey.wire;

import java.time.Duration;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/**
 * Ends a wait that takes too long. Nearly every deadline is closed within a millisecond. The JDK's timers would wake their thread twice for
 * each, and this class wakes its thread only for a deadline that comes before all others.
 */
final class Deadline implements AutoCloseable {

    private static final long ORIGIN = System.nanoTime();

    /** Its lock also guards {@link #count} and {@link #wakeAt}. */
    private static final NavigableSet<Deadline> OPEN =
            new TreeSet<>(Comparator.<Deadline>comparingLong(deadline -> deadline.end)
                    .thenComparingLong(deadline -> deadline.number));

    /** A wait that ends this long after its deadline shows that the process was stopped, or that its threads wait for processors. */
    private static final Duration MISSED = Duration.ofMillis(200);

    /** The process counts as late for this long after such a delay. By then, all waits that the delay has affected have ended. */
    private static final Duration AFTERMATH = Duration.ofSeconds(2);

    private static volatile long lateUntil;
    private static long count;
    private static long wakeAt = Long.MAX_VALUE;

    /** A platform thread, so that deadlines hold while all carriers of virtual threads are busy. */
    private static final Thread WATCHER =
            Thread.ofPlatform().daemon().name("valkey-deadlines").start(Deadline::watch);

    private final long number;
    private final long end;
    private final Runnable abort;
    private volatile boolean passed;

    private Deadline(long number, long end, Runnable abort) {
        this.number = number;
        this.end = end;
        this.abort = abort;
    }

    /** Runs {@code abort} after {@code limit}, unless the deadline is closed before. {@code abort} must neither block nor throw. */
    static Deadline after(Duration limit, Runnable abort) {
        synchronized (OPEN) {
            Deadline deadline = new Deadline(count++, now() + limit.toNanos(), abort);
            OPEN.add(deadline);
            if (deadline.end < wakeAt) {
                wakeAt = deadline.end;
                LockSupport.unpark(WATCHER);
            }
            return deadline;
        }
    }

    /** True from just before the wait is aborted. */
    boolean hasPassed() {
        return passed;
    }

    /** True if this process has just missed a deadline. No server can cause that by being slow. */
    static boolean isProcessLate() {
        return now() < lateUntil;
    }

    /** The waiting thread calls this when it runs again. Closing does so, too. */
    void noteIfMissed() {
        long now = now();
        if (now - end > MISSED.toNanos()) {
            lateUntil = now + AFTERMATH.toNanos();
        }
    }

    @Override
    public void close() {
        noteIfMissed();
        synchronized (OPEN) {
            OPEN.remove(this);
        }
    }

    private static void watch() {
        while (true) {
            awaitNext().ifPresent(due -> {
                due.noteIfMissed();
                due.passed = true;
                due.abort.run();
            });
        }
    }

    /** Returns a deadline that is due, or sleeps until one may be. */
    private static Optional<Deadline> awaitNext() {
        long pause;
        synchronized (OPEN) {
            long now = now();
            long first = OPEN.isEmpty() ? Long.MAX_VALUE : OPEN.getFirst().end;
            if (first <= now) {
                return Optional.of(OPEN.removeFirst());
            }
            // The time of a closed deadline stays, so that those that follow it need not wake this thread.
            wakeAt = wakeAt > now ? Math.min(wakeAt, first) : first;
            pause = wakeAt - now;
        }
        LockSupport.parkNanos(pause);
        return Optional.empty();
    }

    private static long now() {
        return System.nanoTime() - ORIGIN;
    }
}
