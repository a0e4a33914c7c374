package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.SlowSyncs;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Calls for a person if the operator has waited for the same things for long. Many waits have no next step that is safe, and their
 * messages read like ordinary progress.
 */
public final class LongWait {

    /** Kubernetes has given up a lost node by then, and the longest pause between two tries is over. */
    private static final Duration LIMIT = Duration.ofMinutes(15);

    /** By the texts of the reasons. */
    public static final Memory<List<String>, Instant> WAITS = Memory.preventingRest("waits-without-progress");

    private LongWait() {}

    /** Advises users if the reasons of this plan have not changed for too long. */
    public static void tell(Situation situation, Draft draft) {
        Predicate<Instant> longAgo = since -> !since.plus(LIMIT).isAfter(situation.now());
        if (situation.recall(WAITS).values().stream().noneMatch(longAgo)) {
            return;
        }
        waits(situation, draft).values().stream()
                .filter(longAgo)
                .forEach(since -> draft.advise("the operator has made no progress since "
                        + since.truncatedTo(ChronoUnit.SECONDS) + "; status.message says what it is waiting for"));
    }

    /** Returns since when the reasons are unchanged. Empty if the cluster is paused, Invalid or ready for a cut-over: its user knows of that wait. */
    public static Map<List<String>, Instant> waits(Situation situation, Draft draft) {
        List<Reason> reasons = counted(situation, draft.reasons());
        boolean follows =
                draft.fill().next().filter(fill -> fill.state().hasFirstCopy()).isPresent();
        if (!follows
                && !reasons.isEmpty()
                && reasons.stream()
                        .noneMatch(
                                reason -> reason.kind() == Reason.Kind.PAUSED || reason.kind() == Reason.Kind.INPUT)) {
            List<String> texts = reasons.stream().map(Reason::text).toList();
            return Map.of(texts, situation.recall(WAITS, texts).orElse(situation.now()));
        }
        return Map.of();
    }

    /** A full sync is progress that the reasons don't show, and other steps wait for it. Trouble and a pause still count. */
    private static List<Reason> counted(Situation situation, List<Reason> reasons) {
        return reasons.isEmpty() || !SlowSyncs.anyLoadsInTime(situation)
                ? reasons
                : reasons.stream()
                        .filter(reason -> reason.kind().isTrouble() || reason.kind() == Reason.Kind.PAUSED)
                        .toList();
    }
}
