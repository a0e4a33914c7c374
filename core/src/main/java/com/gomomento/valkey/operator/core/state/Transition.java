package com.gomomento.valkey.operator.core.state;

/**
 * A change of state that can happen.
 *
 * @param cause a sentence that says why it happens
 */
public record Transition<S extends Enum<S>>(S from, S to, String cause) {

    /** Refuses a transition that changes nothing. */
    public Transition {
        if (from == to) {
            throw new IllegalArgumentException("a transition must leave " + from);
        }
    }

    /** True if this is the transition between these two states. */
    public boolean leads(S before, S after) {
        return from == before && to == after;
    }
}
