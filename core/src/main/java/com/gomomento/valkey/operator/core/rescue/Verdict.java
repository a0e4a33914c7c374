package com.gomomento.valkey.operator.core.rescue;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;

/** The decision about a primary that may have ended. */
public sealed interface Verdict {

    /**
     * The process has ended, and a replica takes over.
     *
     * @param voted whether the other primaries elect it ({@code FORCE}). {@link Judge} promotes only with a vote.
     */
    record Promote(ValkeyAction.Failover failover, boolean voted) implements Verdict {}

    /** Some evidence is missing, and may arrive within milliseconds. {@code awaited} says what, as a clause. */
    record LookAgain(String awaited) implements Verdict {}

    /** Nothing is to be done now, and the clause {@code why} gives the reason. The loop and Valkey's own election go on as usual. */
    record Leave(String why) implements Verdict {}
}
