package com.gomomento.valkey.operator.mover.imports;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/** The threads of an import. The first failure in any of them ends the import. Closing their connections and spools ends the threads. */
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

    /** True if all workers have ended. Throws if a worker has failed. */
    boolean areDone() {
        boolean done = running.get() == 0;
        check();
        return done;
    }

    /**
     * Asks all primaries of the source at once, so that the pause does not grow by a round trip for each primary. It returns or
     * throws when all have answered or timed out.
     */
    static <T> List<T> askAll(List<SourceShard> shards, Function<SourceShard, T> question) {
        List<CompletableFuture<T>> answers = shards.stream()
                .map(shard -> CompletableFuture.supplyAsync(() -> question.apply(shard), Thread::startVirtualThread))
                .toList();
        try {
            CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        return answers.stream().map(CompletableFuture::join).toList();
    }
}
