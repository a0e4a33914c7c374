package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.plan.rule.Rule;
import java.util.List;

/** Makes planners of other rules than the product's. Only tests may do so, which is why the planner hides it. */
public final class OtherPlanner {

    private OtherPlanner() {}

    /** Returns the product's rules, in the order in which they speak. */
    public static List<Rule> productRules() {
        return Rules.ALL;
    }

    /** Returns a planner that asks these rules in this order. */
    public static Planning of(List<Rule> rules) {
        return Planner.of(rules);
    }
}
