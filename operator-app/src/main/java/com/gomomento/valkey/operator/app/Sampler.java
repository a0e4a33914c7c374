package com.gomomento.valkey.operator.app;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.reconcile.LoadLoop;
import com.gomomento.valkey.operator.logging.Spans;
import java.time.Clock;
import java.util.concurrent.ThreadLocalRandom;

/** Runs the {@link LoadLoop} of one cluster by the clock, until its thread is interrupted. */
record Sampler(ClusterKey key, LoadLoop loop, Clock clock) implements Runnable {

    /** Clusters begin at different moments within this time, so that their writes don't all come at once after a restart. */
    private static final int SPREAD_MILLIS = 15_000;

    @Override
    public void run() {
        try {
            Thread.sleep(ThreadLocalRandom.current().nextInt(SPREAD_MILLIS));
            while (true) {
                long begin = System.nanoTime();
                Spans.in(Fleet.span(key, "sampling utilization"), this::step);
                Thread.sleep(Math.max(
                        1, LoadLoop.EVERY.minusNanos(System.nanoTime() - begin).toMillis()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void step() {
        try {
            loop.step(clock.instant());
        } catch (RuntimeException e) {
            Fleet.logBug(key, e);
        }
    }
}
