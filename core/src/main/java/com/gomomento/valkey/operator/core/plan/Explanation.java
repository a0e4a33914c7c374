package com.gomomento.valkey.operator.core.plan;

import java.util.List;

/**
 * A plan, with what each rule asked for, reported, and waits for. {@link Planner#explain} makes it.
 *
 * @param plan the plan that is explained
 * @param parts what each rule added, in the order in which the rules ran. Rules that found nothing to do are left out
 */
public record Explanation(Plan plan, List<Part> parts) {

    /** Copies its list. */
    public Explanation {
        parts = List.copyOf(parts);
    }

    /**
     * What one rule added to a plan.
     *
     * @param rule the rule's class, such as {@code RollRule}; docs/dev/RULES.md describes each. It may also be another part of the
     *     planner, such as {@code Planner} for an input that can't be used
     * @param actions what it asked for. A paused cluster's plan has none of them
     * @param reasons what it told users
     * @param waits why it holds back: each completes a sentence that begins with "waits until", such as {@code most primaries
     *     answer}
     */
    public record Part(String rule, List<Action> actions, List<Reason> reasons, List<String> waits) {

        /** Copies its lists. */
        public Part {
            actions = List.copyOf(actions);
            reasons = List.copyOf(reasons);
            waits = List.copyOf(waits);
        }
    }
}
