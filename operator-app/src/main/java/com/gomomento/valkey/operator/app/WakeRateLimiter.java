package com.gomomento.valkey.operator.app;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Limits how many steps the changes in one namespace cause: 1,000 at once, and then 50 a second. Steps that a cluster's own timer
 * asks for are never delayed, and neither are fast failovers. So a flood of changes slows down only the namespace's reactions.
 */
final class WakeRateLimiter {

    private static final long INTERVAL = Duration.ofMillis(20).toNanos();
    private static final long BURST = 1000 * INTERVAL;

    /** When each namespace would have used up its steps if it took them one interval apart. */
    private final Map<String, Long> paidUntil = new HashMap<>();

    /**
     * Returns how long a step must wait.
     *
     * @param now in {@link System#nanoTime}
     * @param timer when the step is due anyway
     */
    synchronized Duration delay(String namespace, long now, Duration timer) {
        if (!paidUntil.containsKey(namespace)) {
            paidUntil.values().removeIf(until -> until - now < 0);
        }
        long debt = Math.max(0, paidUntil.getOrDefault(namespace, now) - now) + INTERVAL;
        Duration delay = Duration.ofNanos(Math.max(0, debt - BURST));
        if (delay.compareTo(timer) > 0) {
            return timer;
        }
        paidUntil.put(namespace, now + debt);
        return delay;
    }
}
