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
        try {
            while (!areDone()) {
                wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure("the mover was stopped", e);
        }
    }

    /** Asks all servers at once, so that a pause does not grow by a round trip for each. It returns or throws when all have answered or timed out. */
    public static <S, T> List<T> askAll(List<S> servers, Function<S, T> question) {
        List<CompletableFuture<T>> answers = servers.stream()
                .map(server -> CompletableFuture.supplyAsync(() -> question.apply(server), Thread::startVirtualThread))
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
