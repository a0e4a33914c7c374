package com.gomomento.valkey.operator.app;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.reconcile.LoadLoop;
import com.gomomento.valkey.operator.logging.Spans;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Runs the {@link LoadLoop} of one cluster by the clock while the operator leads, until its thread is interrupted. */
record Sampler(ClusterKey key, LoadLoop loop, BooleanSupplier leads, Clock clock) implements Runnable {

    /** Rates need two samples. So the second sample is the first that is published, and it follows after this shorter interval. */
    private static final Duration FIRST_INTERVAL = LoadLoop.EVERY.dividedBy(2);

    /** Multiples of the golden ratio spread evenly over an interval, however many there are. */
    private static final double GOLDEN = 0.6180339887;

    /** So many clusters are sampled at the same moment, because the first of them has to bring the code into the processor's caches. */
    private static final int TOGETHER = 8;

    private static final AtomicLong SAMPLERS = new AtomicLong();
    private static final AtomicInteger RUNNING = new AtomicInteger();

    @Override
    public void run() {
        long every = LoadLoop.EVERY.toNanos();
        long offset = (long) (Math.floorDiv(SAMPLERS.getAndIncrement(), TOGETHER) * GOLDEN % 1 * every);
        RUNNING.incrementAndGet();
        try {
            // Each group has its own moment within the interval, whenever its clusters were created.
            Thread.sleep(Duration.ofNanos(Math.floorMod(offset - System.nanoTime(), every)));
            long due = System.nanoTime() + FIRST_INTERVAL.toNanos();
            while (true) {
                Spans.in(Fleet.span(key, "sampling utilization"), this::step);
                // After a long pause, the rounds that were missed are not made up for.
                due += Math.max(0, Math.ceilDiv(System.nanoTime() - due, every)) * every;
                sleepUntil(due);
                due += every;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            RUNNING.decrementAndGet();
        }
    }

    private static void sleepUntil(long due) throws InterruptedException {
        CatchUp.await(Duration.ofNanos(Math.max(1, due - System.nanoTime())), RUNNING::get, time -> {
            Thread.sleep(time);
            return Optional.empty();
        });
    }

    private void step() {
        try {
            if (leads.getAsBoolean()) {
                loop.step(clock.instant());
            }
        } catch (RuntimeException e) {
            Fleet.logBug(key, e);
        }
    }
}
