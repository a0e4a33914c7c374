package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.plan.situation.Situation;

/**
 * Closes one kind of gap between spec and observation. A rule reads the situation, adds actions and reasons to a draft, and has no state.
 * Each rule is a {@link Repair} or a {@link Change}.
 */
public sealed interface Rule {

    /** Adds the actions and reasons of this rule for this step. */
    void apply(Situation situation, Draft draft);

    /** Keeps a cluster serving. It also runs while the written spec is Invalid, with the spec in force. */
    non-sealed interface Repair extends Rule {}

    /**
     * Alters pods, servers or objects that work. It does not run while the written spec is Invalid (invariant S16). The
     * one exception is RebalanceRule, which finishes the resharding of the spec in force.
     */
    non-sealed interface Change extends Rule {}
}
