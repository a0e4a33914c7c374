package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.task.Failure;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Threads of which the first that fails ends the import. Closing their connections and spools ends them. */
final class Workers {
    private final AtomicReference<Throwable> firstFault = new AtomicReference<>();
    private final AtomicInteger running = new AtomicInteger();

    void start(String name, Runnable work) {
        running.incrementAndGet();
        Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                firstFault.compareAndSet(null, e);
            } finally {
                running.decrementAndGet();
            }
        });
    }

    /** Throws what the first worker threw. */
    void check() {
        Throwable fault = firstFault.get();
        if (fault instanceof RuntimeException e) {
            throw e;
        }
        if (fault instanceof Error e) {
            throw e;
        }
    }

    boolean areRunning() {
        return running.get() > 0;
    }

    /** True if all have ended well. */
    boolean areDone() {
        boolean done = !areRunning();
        check();
        return done;
    }

    static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure("the mover was stopped", e);
        }
    }
}
