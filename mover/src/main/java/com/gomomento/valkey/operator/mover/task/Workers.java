package com.gomomento.valkey.operator.mover.task;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** The threads of a task. The first failure in any of them ends the task. Closing their connections and files ends the threads. */
public final class Workers {

    private Optional<Throwable> firstFault = Optional.empty();
    private int running;

    /** Does some work on a thread of its own. */
    public synchronized void start(String name, Runnable work) {
        running++;
        Thread.ofPlatform().daemon().name(name).start(() -> {
            try {
                work.run();
                end(Optional.empty());
            } catch (RuntimeException | Error e) {
                end(Optional.of(e));
            }
        });
    }

    private synchronized void end(Optional<Throwable> fault) {
        firstFault = firstFault.or(() -> fault);
        running--;
        notifyAll();
    }

    /** Throws what the first worker threw. */
    public synchronized void check() {
        firstFault.ifPresent(fault -> {
            if (fault instanceof Error e) {
                throw e;
            }
            throw (RuntimeException) fault;
        });
    }

    /** True if all workers have ended. Throws if a worker has failed. */
    public synchronized boolean areDone() {
        check();
        return running == 0;
    }

    /** Returns when all workers have ended, and throws as soon as one has failed. */
    public synchronized void await() {
        Sleep.waitWhile(this, () -> !areDone());
    }

    /** Asks all servers at once, so that a pause does not grow by a round trip for each. It returns or throws when all have answered or timed out. */
    public static <S, T> List<T> askAll(List<S> servers, Function<S, T> question) {
        List<CompletableFuture<T>> answers = servers.stream()
                .map(server -> CompletableFuture.supplyAsync(() -> question.apply(server), Thread::startVirtualThread))
                .toList();
        resultOf(CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)));
        return answers.stream().map(CompletableFuture::join).toList();
    }

    /** Waits for some work, and throws what it has thrown. */
    public static <T> T resultOf(CompletableFuture<T> work) {
        try {
            return work.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
