package com.gomomento.valkey.operator.mover.task;

/** Ends the task as Refused: another try won't work. The message is for users, and is one sentence without a full stop. */
public class Refusal extends RuntimeException {
    /** Makes a refusal that has no cause. */
    public Refusal(String message) {
        super(message);
    }

    /** Makes a refusal whose cause goes to the standard error only. */
    public Refusal(String message, Throwable cause) {
        super(message, cause);
    }
}
