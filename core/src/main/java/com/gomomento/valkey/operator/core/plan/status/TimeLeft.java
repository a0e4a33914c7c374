package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Estimates how long a full sync or a resharding will last, from its speed so far. Times are rounded, so that the status changes rarely. */
public final class TimeLeft {

    /** By the number of shards in the spec. */
    public static final Memory<Integer, Beginning> RESHARDING = Memory.preventingRest("the-speed-of-a-resharding");

    private static final int SECONDS_A_STEP = 5;
    private static final int MINUTE = 60;
    private static final int HOUR = 3600;

    /** When slots began to move, and how many were left then. */
    public record Beginning(int slotsLeft, Instant at) {}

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
        return beginning(situation)
                .filter(begun -> begun.slotsLeft() > left && begun.at().isBefore(situation.now()))
                .map(begun -> Duration.between(begun.at(), situation.now()).toMillis()
                        / 1000.0
                        * left
                        / (begun.slotsLeft() - left))
                .map(seconds -> " (" + words(seconds) + ")")
                .orElse("");
    }

    /** Returns the beginning of the resharding that is under way. It begins anew after a problem has stopped the slots. */
    public static Map<Integer, Beginning> resharding(Situation situation, Draft draft) {
        boolean moving = draft.resharding().progress().isPresent();
        boolean troubled =
                !moving && draft.reasons().stream().anyMatch(reason -> reason.kind() != Reason.Kind.PROGRESS);
        if (draft.resharding().slotsLeft().isEmpty() || troubled) {
            return Map.of();
        }
        int left = draft.resharding().slotsLeft().getAsInt();
        Optional<Beginning> begun = beginning(situation).filter(earlier -> earlier.slotsLeft() >= left);
        if (begun.isEmpty() && !moving) {
            return Map.of();
        }
        return Map.of(situation.spec().shards(), begun.orElseGet(() -> new Beginning(left, situation.now())));
    }

    private static Optional<Beginning> beginning(Situation situation) {
        return situation.recall(RESHARDING, situation.spec().shards());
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
