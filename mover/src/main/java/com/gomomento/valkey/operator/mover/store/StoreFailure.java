package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.mover.task.Failure;

/** A call that the store refused, or didn't answer. */
public final class StoreFailure extends Failure {
    private final boolean perhapsApplied;

    StoreFailure(String message, Throwable cause, boolean perhapsApplied) {
        super(message, cause);
        this.perhapsApplied = perhapsApplied;
    }

    /** Tells whether the store may still carry the call out. */
    public boolean perhapsApplied() {
        return perhapsApplied;
    }
}
