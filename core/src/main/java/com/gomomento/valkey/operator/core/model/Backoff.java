package com.gomomento.valkey.operator.core.model;

import java.time.Duration;

/** Waits that double with each failure in a row. */
public final class Backoff {

    /** More doublings would exceed every limit. */
    private static final int MAX_DOUBLINGS = 20;

    private Backoff() {}

    /**
     * Returns how long to wait after this many failures in a row, 1 or more.
     *
     * @param first the wait after the first failure
     * @param most the longest wait
     */
    public static Duration after(int failures, Duration first, Duration most) {
        Duration grown = first.multipliedBy(1L << Math.min(failures - 1, MAX_DOUBLINGS));
        return grown.compareTo(most) < 0 ? grown : most;
    }
}
