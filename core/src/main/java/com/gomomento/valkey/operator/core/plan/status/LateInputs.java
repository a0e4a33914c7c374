package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Holds back the condition Stalled while another controller may still deliver or update an object that the spec needs. Helm uninstalls
 * a new release as soon as it sees that condition. Nearly every fault can end that way, because a new ValkeyConfig or ValkeyImage may
 * allow what the old one rules out. The start of the wait is in the status, so a restart of the operator does not move it.
 *
 * @param published the present status, if any
 * @param now the time
 */
public record LateInputs(Optional<ClusterStatus> published, Instant now) {

    /** Helm and Flux wait five minutes by default. The failure comes before that, so that they show its message. */
    private static final Duration LIMIT = Duration.ofMinutes(4);

    /** Returns the status with Stalled set to false if the wait is not over, and otherwise the status as it is. */
    public ClusterStatus await(ClusterStatus status, Draft draft) {
        if (status.state() != ClusterState.INVALID) {
            return status;
        }
        return start(status)
                .filter(since -> now.isBefore(since.plus(LIMIT)))
                .map(since -> awaiting(status, since, draft))
                .orElse(status);
    }

    /** Returns when the wait began, or nothing if it has ended. Each new spec gets a wait of its own. */
    private Optional<Instant> start(ClusterStatus status) {
        Instant fresh = now.truncatedTo(ChronoUnit.SECONDS);
        return published
                .filter(before -> before.state() == ClusterState.INVALID
                        && before.observedGeneration() == status.observedGeneration())
                // The clock may have been set back. A smaller difference may be that between two operators.
                .map(before -> before.awaitingSince().map(since -> since.isAfter(now.plus(LIMIT)) ? fresh : since))
                .orElse(Optional.of(fresh));
    }

    private static ClusterStatus awaiting(ClusterStatus status, Instant since, Draft draft) {
        Instant end = since.plus(LIMIT);
        draft.wakeBy(end);
        Condition waiting = new Condition(
                ClusterStatus.STALLED,
                false,
                "AwaitingInput",
                "another controller may still deliver what the spec needs, so the operator waits until " + end
                        + " before it reports a failure");
        return status.with()
                .conditions(status.conditions().stream()
                        .map(condition -> condition.type().equals(ClusterStatus.STALLED) ? waiting : condition)
                        .toList())
                .awaitingSince(Optional.of(since))
                .build();
    }
}
