package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.Backoff;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.MoveHarm;
import com.gomomento.valkey.operator.core.port.ActionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Decides when a refused action may be tried again. A refusal costs the other side work, so it is not repeated in a hot loop. */
public final class Refusals {

    /**
     * If no answer came, a new observation soon tells whether the action was done. Each further try waits twice as long. The
     * command itself may keep the server from answering, for example if it moves a key of gigabytes.
     */
    private static final Duration RETRY_UNKNOWN = Duration.ofSeconds(2);

    private static final Duration LONGEST_RETRY_UNKNOWN = Duration.ofSeconds(32);

    /**
     * A refusal is kept for this long after its retry was due. So a server that a command has blocked does not get the same again
     * before it answers.
     */
    private static final Duration KEPT = Duration.ofMinutes(1);

    private Refusals() {}

    /** Returns a ledger whose refusals follow from these results of actions, by their keys. */
    public static Ledger noteIn(Ledger ledger, Map<String, ActionResult> results, Instant now) {
        return ledger.withRefusals(next(ledger.refusals(), results, now));
    }

    static SortedMap<String, Ledger.Refusal> next(
            Map<String, Ledger.Refusal> before, Map<String, ActionResult> results, Instant now) {
        SortedMap<String, Ledger.Refusal> next = new TreeMap<>(before);
        // If an action was due and was not asked for again for a while, its cause is gone.
        next.values().removeIf(refusal -> !refusal.retryAt().plus(KEPT).isAfter(now));
        results.forEach((key, result) -> {
            boolean definite = result instanceof ActionResult.Rejected;
            int times = 1
                    + Optional.ofNullable(before.get(key))
                            .filter(last -> last.definite() == definite)
                            .map(Ledger.Refusal::times)
                            .orElse(0);
            switch (result) {
                case ActionResult.Applied ignored -> next.remove(key);
                case ActionResult.Told ignored -> next.remove(key);
                case ActionResult.AlreadyDone ignored -> next.remove(key);
                case ActionResult.Rejected(String reason) ->
                    next.put(key, new Ledger.Refusal(reason, true, times, now.plus(Ledger.Refusal.pauseAfter(times))));
                case ActionResult.Unknown(String reason, Optional<MoveHarm> harm) ->
                    next.put(
                            key,
                            new Ledger.Refusal(
                                    reason,
                                    false,
                                    times,
                                    now.plus(Backoff.after(times, RETRY_UNKNOWN, LONGEST_RETRY_UNKNOWN)),
                                    harm));
            }
        });
        return next;
    }
}
