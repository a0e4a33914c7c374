package com.gomomento.valkey.operator.mover.task;

/** Ends the task as Failed: another try may work. The message is for users, and is one sentence without a full stop. */
public class Failure extends RuntimeException {
    /** Makes a failure that has no cause. */
    public Failure(String message) {
        super(message);
    }

    /** Makes a failure whose cause goes to the standard error only. */
    public Failure(String message, Throwable cause) {
        super(message, cause);
    }
}
