package com.gomomento.valkey.operator.kubernetes.http;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Limits how many calls run at once: in all, and for each namespace, so that no namespace can take every turn. */
public final class ConcurrentCalls {

    /** A call that may be interrupted. */
    public interface Call<T> {
        T run() throws InterruptedException;
    }

    /** {@code users} hold a turn or wait for one. */
    private record Share(Turns turns, int users) {}

    private final Turns all;
    private final int perNamespace;
    private int users;
    private final Map<String, Share> shares = new HashMap<>();

    public ConcurrentCalls(int inAll, int perNamespace) {
        this.all = new Turns(inAll);
        this.perNamespace = perNamespace;
    }

    /** Runs the call when it is its turn. Empty if that takes longer than {@code patience}. */
    public <T> Optional<T> take(String namespace, Duration patience, Call<T> call) throws InterruptedException {
        return take(namespace, false, patience, call);
    }

    /** Same. An urgent call passes all others that wait. */
    <T> Optional<T> take(String namespace, boolean urgent, Duration patience, Call<T> call)
            throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        try {
            return within(
                    count(namespace, 1), urgent, end, () -> within(all, urgent, end, () -> Optional.of(call.run())));
        } finally {
            count(namespace, -1);
        }
    }

    /** Returns how many calls hold a turn or wait for one. */
    public synchronized int users() {
        return users;
    }

    private static <T> Optional<T> within(Turns turns, boolean urgent, long end, Call<Optional<T>> call)
            throws InterruptedException {
        if (!turns.acquire(urgent, end - System.nanoTime())) {
            return Optional.empty();
        }
        try {
            return call.run();
        } finally {
            turns.release();
        }
    }

    private synchronized Turns count(String namespace, int change) {
        users += change;
        Share share = shares.computeIfAbsent(namespace, _ -> new Share(new Turns(perNamespace), 0));
        if (share.users() + change == 0) {
            shares.remove(namespace);
        } else {
            shares.put(namespace, new Share(share.turns(), share.users() + change));
        }
        return share.turns();
    }
}
