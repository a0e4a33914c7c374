package com.gomomento.valkey.operator.core.model;

/**
 * The period in which one server is the primary of a standalone cluster. Each promotion begins a term with a higher number.
 *
 * @param number 1 or more
 * @param primary the server's {@code run_id}
 */
public record Term(long number, NodeId primary) {
    /** Refuses a number below 1. */
    public Term {
        Check.atLeast("term", 1, number);
    }
}
