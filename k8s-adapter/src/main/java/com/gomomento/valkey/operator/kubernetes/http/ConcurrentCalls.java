package com.gomomento.valkey.operator.kubernetes.http;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Limits how many calls run at once: in all, and for each namespace, so that no namespace can take every turn. */
public final class ConcurrentCalls {

    /** A call that may be interrupted. */
    public interface Call<T> {
        T run() throws InterruptedException;
    }

    /** {@code users} hold a turn or wait for one. */
    private record Share(Semaphore turns, int users) {}

    private final Semaphore all;
    private final int perNamespace;
    private int users;
    private final Map<String, Share> shares = new HashMap<>();

    public ConcurrentCalls(int inAll, int perNamespace) {
        this.all = new Semaphore(inAll, true);
        this.perNamespace = perNamespace;
    }

    /** Runs the call when it is its turn. Empty if that takes longer than {@code patience}. */
    public <T> Optional<T> take(String namespace, Duration patience, Call<T> call) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        try {
            return within(count(namespace, 1), end, () -> within(all, end, () -> Optional.of(call.run())));
        } finally {
            count(namespace, -1);
        }
    }

    /** Returns how many calls hold a turn or wait for one. */
    public synchronized int users() {
        return users;
    }

    private static <T> Optional<T> within(Semaphore turns, long end, Call<Optional<T>> call)
            throws InterruptedException {
        if (!turns.tryAcquire(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            return Optional.empty();
        }
        try {
            return call.run();
        } finally {
            turns.release();
        }
    }

    private synchronized Semaphore count(String namespace, int change) {
        users += change;
        Share share = shares.computeIfAbsent(namespace, _ -> new Share(new Semaphore(perNamespace, true), 0));
        if (share.users() + change == 0) {
            shares.remove(namespace);
        } else {
            shares.put(namespace, new Share(share.turns(), share.users() + change));
        }
        return share.turns();
    }
}
