package com.gomomento.valkey.operator.mover.task;

import java.time.Duration;

/** A moment on the monotonic clock. */
public record Deadline(long nanos) {
    /** Returns the time that is this far ahead. */
    public static Deadline in(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    /** True from that time on. */
    public boolean hasPassed() {
        return System.nanoTime() - nanos >= 0;
    }

    /** Returns how far ahead it is; zero once it has passed. */
    public Duration left() {
        return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
    }
}
