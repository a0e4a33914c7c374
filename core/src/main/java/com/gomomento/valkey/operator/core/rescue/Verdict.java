package com.gomomento.valkey.operator.core.rescue;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;

/** What the evidence of a primary's end comes to. */
public sealed interface Verdict {

    /**
     * The process has ended, and a replica takes over.
     *
     * @param voted whether the other primaries elect it ({@code FORCE}). {@link Judge} promotes only with a vote.
     */
    record Promote(ValkeyAction.Failover failover, boolean voted) implements Verdict {}

    /** Something is missing that may show within milliseconds. {@code awaited} says what, as a clause. */
    record LookAgain(String awaited) implements Verdict {}

    /** Nothing is to be done now: {@code why} is a clause. The loop and Valkey's own election go on as ever. */
    record Leave(String why) implements Verdict {}
}
