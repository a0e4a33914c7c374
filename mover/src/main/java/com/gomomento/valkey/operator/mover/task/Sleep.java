package com.gomomento.valkey.operator.mover.task;

import java.time.Duration;
import java.util.function.BooleanSupplier;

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

    /** Waits on a monitor that the caller holds, and turns an interrupt into a {@link Failure}. */
    public static void waitWhile(Object monitor, BooleanSupplier condition) {
        try {
            while (condition.getAsBoolean()) {
                monitor.wait();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure("the mover was stopped", e);
        }
    }
}
