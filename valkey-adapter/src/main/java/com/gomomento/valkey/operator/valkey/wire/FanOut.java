package com.gomomento.valkey.operator.valkey.wire;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Runs the same task for many subjects, each on a virtual thread, and gives up on tasks that take too long. */
public final class FanOut implements AutoCloseable {

    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("valkey-", 0).factory());
    /**
     * Runs {@code task} for all subjects at the same time.
     *
     * @param limit for all tasks together. Tasks also have limits of their own; this one is the last resort
     * @param otherwise makes the result of a task that gave none, from a sentence with the reason
     * @return one result for each subject, in the same order
     */
    public <S, R> List<R> all(
            List<S> subjects, Duration limit, Function<S, R> task, BiFunction<S, String, R> otherwise) {
        List<Future<R>> futures = new ArrayList<>();
        try {
            subjects.forEach(subject -> futures.add(threads().submit(() -> task.apply(subject))));
        } catch (RejectedExecutionException e) {
            futures.forEach(future -> future.cancel(true));
            return subjects.stream()
                    .map(subject -> otherwise.apply(subject, "the operator has closed its connections"))
                    .toList();
        }
        List<R> results = new ArrayList<>();
        try (Deadline deadline = cancelAfter(limit, futures)) {
            for (int i = 0; i < subjects.size(); i++) {
                results.add(result(subjects.get(i), futures.get(i), (subject, failure) -> {
                    deadline.noteIfMissed();
                    return otherwise.apply(subject, failure);
                }));
            }
        }
        return List.copyOf(results);
    }

    /**
     * Asks all servers at the same time, and returns the answers that came within {@code limit}. A late question runs on to its own limit,
     * because an interruption would close a connection that others use.
     */
    public <R> SortedMap<NodeName, R> byName(
            List<Target> servers, Duration limit, Function<Target, Optional<R>> question) {
        SortedMap<NodeName, Future<Optional<R>>> futures = new TreeMap<>();
        SortedMap<NodeName, R> answers = new TreeMap<>();
        try {
            servers.forEach(server ->
                    futures.put(server.name(), CompletableFuture.supplyAsync(() -> question.apply(server), threads())));
        } catch (RejectedExecutionException e) {
            return answers;
        }
        try (Deadline _ = cancelAfter(limit, futures.values())) {
            futures.forEach((name, future) ->
                    result(name, future, (_, _) -> Optional.empty()).ifPresent(answer -> answers.put(name, answer)));
        }
        return answers;
    }

    /** An interrupted caller has missed answers, so its commands may rest on a silence that never was. */
    private ExecutorService threads() {
        if (Thread.currentThread().isInterrupted()) {
            throw new RejectedExecutionException();
        }
        return threads;
    }

    private static <R> Deadline cancelAfter(Duration limit, Collection<Future<R>> futures) {
        return Deadline.after(limit, () -> futures.forEach(future -> future.cancel(true)));
    }

    private static <S, R> R result(S subject, Future<R> future, BiFunction<S, String, R> otherwise) {
        try {
            return future.get();
        } catch (CancellationException e) {
            return otherwise.apply(subject, "no result in time");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            return otherwise.apply(subject, String.valueOf(e.getCause()));
        } catch (InterruptedException e) {
            future.cancel(true);
            Thread.currentThread().interrupt();
            return otherwise.apply(subject, "interrupted");
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
