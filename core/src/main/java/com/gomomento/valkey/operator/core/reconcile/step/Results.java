package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Ledger.DirectivesAnswer;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the ports have answered to the actions of one plan. */
public record Results(SequencedMap<Action, ActionResult> byAction) {
    /** After a change, check at once whether it took effect. The short pause lets watches bring what others did meanwhile. */
    private static final Duration AFTER_CHANGE = Duration.ofMillis(10);

    /** An action that found nothing to do was planned on an old view. This gives the view time to catch up. */
    private static final Duration AFTER_NO_OP = Duration.ofMillis(250);

    /** Returns the ledger of the plan with these results. {@code done} is the time at which the last action ended. */
    public Ledger noteIn(Ledger ledger, Instant done) {
        return ledger.withResults(
                Refusals.next(ledger.refusals(), byKey(), done),
                pending(ledger.pending(), done),
                directives(ledger.directives()));
    }

    private SequencedMap<String, ActionResult> byKey() {
        SequencedMap<String, ActionResult> byKey = new LinkedHashMap<>();
        byAction.forEach((action, result) -> {
            if (answer(action, result).isEmpty()) {
                byKey.put(action.key(), result);
            }
        });
        return byKey;
    }

    /** Returns what servers have said to new directives, because no observation shows it. */
    private SortedMap<NodeName, DirectivesAnswer> directives(SortedMap<NodeName, DirectivesAnswer> before) {
        SortedMap<NodeName, DirectivesAnswer> answers = new TreeMap<>(before);
        byAction.forEach((action, result) ->
                answer(action, result).ifPresent(answer -> answers.put(((ValkeyAction) action).node(), answer)));
        return answers;
    }

    /** Returns the actions that were given and have not shown yet. If no answer came, the action may have been done. */
    private SortedMap<String, Instant> pending(SortedMap<String, Instant> before, Instant now) {
        SortedMap<String, Instant> pending = new TreeMap<>(before);
        pending.values().removeIf(shows -> !shows.isAfter(now));
        byAction.forEach((action, result) -> {
            if (result.perhapsApplied() && action.settles().isPositive()) {
                pending.put(action.key(), now.plus(action.settles()));
                FailoverEvents.noteIfPlanned(action, pending, now);
            }
        });
        return pending;
    }

    /** Returns when to take the next step. */
    public Duration requeue(Duration planned) {
        return requeue(byAction.values(), planned);
    }

    /** Returns when to take the next step after actions with these results. */
    public static Duration requeue(Collection<ActionResult> results, Duration planned) {
        boolean changed = results.stream()
                .anyMatch(result -> result instanceof ActionResult.Applied || result instanceof ActionResult.Told);
        boolean noOp = results.stream().anyMatch(result -> result instanceof ActionResult.AlreadyDone);
        Duration soon = changed ? AFTER_CHANGE : noOp ? AFTER_NO_OP : planned;
        return soon.compareTo(planned) < 0 ? soon : planned;
    }

    static Optional<DirectivesAnswer> answer(Action action, ActionResult result) {
        if (!(action instanceof ValkeyAction.SetDirectives set)) {
            return Optional.empty();
        }
        return switch (result) {
            case ActionResult.Told(SortedMap<String, String> words) ->
                Optional.of(DirectivesAnswer.taken(set.changes(), words));
            case ActionResult.Rejected(String words) -> DirectivesAnswer.refused(set.changes(), words);
            case ActionResult.Applied ignored -> Optional.of(DirectivesAnswer.taken(set.changes(), new TreeMap<>()));
            case ActionResult.AlreadyDone ignored -> Optional.empty();
            case ActionResult.Unknown ignored -> Optional.empty();
        };
    }
}
