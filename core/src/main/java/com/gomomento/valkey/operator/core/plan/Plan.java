package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.util.List;

/**
 * The next step for one cluster.
 *
 * @param actions what to do. The planner lists them in an order that is safe to run one by one; {@link #batches} says which may run at
 *     the same time.
 * @param status what to tell users
 * @param requeueAfter when to look again, if nothing wakes the loop before
 * @param reasons everything that is wrong, worst first
 * @param events log entries for the journal
 * @param ledger what to remember
 * @param nextSteps for people: what the rules ask for or wait for, also while the cluster is paused. Empty if nothing is wrong.
 */
public record Plan(
        List<Action> actions,
        ClusterStatus status,
        Duration requeueAfter,
        List<Reason> reasons,
        List<Journal.Entry> events,
        Ledger ledger,
        List<String> nextSteps) {

    /** Copies its lists. */
    public Plan {
        actions = List.copyOf(actions);
        reasons = List.copyOf(reasons);
        events = List.copyOf(events);
        nextSteps = List.copyOf(nextSteps);
    }

    /** Creates a plan without {@code nextSteps}. */
    public Plan(
            List<Action> actions,
            ClusterStatus status,
            Duration requeueAfter,
            List<Reason> reasons,
            List<Journal.Entry> events,
            Ledger ledger) {
        this(actions, status, requeueAfter, reasons, events, ledger, List.of());
    }

    /**
     * Returns the actions in batches, none of them empty. Finish each batch before you begin the next. The actions of one batch may run
     * in any order, or at the same time.
     */
    public List<List<Action>> batches() {
        return Batches.of(actions);
    }
}
