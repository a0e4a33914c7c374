package com.gomomento.valkey.operator.mover.task;

import java.time.Duration;

/** Pauses the thread of a task. */
public final class Sleep {
    private Sleep() {}

    /** Sleeps, and turns an interrupt into a {@link Failure}. */
    public static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure("the mover was stopped", e);
        }
    }
}
