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
}
