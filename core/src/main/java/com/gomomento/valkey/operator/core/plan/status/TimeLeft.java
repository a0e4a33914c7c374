package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.Ledger.Setback;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Estimates how long a full sync or a resharding will last, from its speed so far. Times are rounded, so that the status changes rarely. */
public final class TimeLeft {
    private static final String RESHARDING = "resharding/";
    private static final int SECONDS_A_STEP = 5;
    private static final int MINUTE = 60;
    private static final int HOUR = 3600;

    private TimeLeft() {}

    /** Returns words such as {@code (45 %, about 20 s left)}, after a space. */
    static String ofSync(NodeReport.Fork fork) {
        boolean measured = fork.percent() > 0 && fork.seconds() > 0;
        return " (" + fork.percent() + " %"
                + (measured ? ", " + words(1.0 * fork.seconds() * (100 - fork.percent()) / fork.percent()) : "") + ")";
    }

    /** Returns words such as {@code (about 3 min left)}, after a space. Returns nothing until the first slots have arrived. */
    static String ofResharding(Situation situation, Draft draft) {
        int left = draft.resharding().slotsLeft().orElse(0);
        return Optional.ofNullable(situation.ledger().setbacks().get(key(situation)))
                .filter(begun -> begun.count() > left && begun.noticedAt().isBefore(situation.now()))
                .map(begun ->
                        Duration.between(begun.noticedAt(), situation.now()).toMillis()
                                / 1000.0
                                * left
                                / (begun.count() - left))
                .map(seconds -> " (" + words(seconds) + ")")
                .orElse("");
    }

    /** Returns when slots began to move, and how many were left then. The count begins anew after a problem has stopped them. */
    public static SortedMap<String, Setback> remember(Situation situation, Draft draft) {
        SortedMap<String, Setback> next = new TreeMap<>();
        boolean flowing = draft.resharding().progress().isPresent();
        if (draft.resharding().slotsLeft().isPresent()
                && (flowing || draft.reasons().stream().allMatch(reason -> reason.kind() == Reason.Kind.PROGRESS))) {
            int left = draft.resharding().slotsLeft().getAsInt();
            Optional.ofNullable(situation.ledger().setbacks().get(key(situation)))
                    .filter(begun -> begun.count() >= left)
                    .or(() -> Optional.of(new Setback(left, situation.now())).filter(_ -> flowing))
                    .ifPresent(begun -> next.put(key(situation), begun));
        }
        return next;
    }

    private static String key(Situation situation) {
        return RESHARDING + situation.spec().shards();
    }

    private static String words(double seconds) {
        String time;
        if (seconds <= 90) {
            time = SECONDS_A_STEP * Math.max(1, Math.round(seconds / SECONDS_A_STEP)) + " s";
        } else if (seconds <= 90 * MINUTE) {
            time = Math.round(seconds / MINUTE) + " min";
        } else {
            time = Math.round(seconds / HOUR) + " h";
        }
        return "about " + time + " left";
    }
}
