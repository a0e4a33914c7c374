package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps a status from being written anew for each word of its message. A count that grows is written twice a second, which is as
 * fast as people read. What programs act on (state, conditions, nodes) is written at once.
 *
 * @param status the status to write, or the present one if there is nothing to write yet
 * @param at when the status was last written only because its words had changed
 */
public record StatusPace(ClusterStatus status, Instant at) {

    private static final Duration PACE = Duration.ofMillis(500);

    /** Decides whether {@code wanted} is written now. If not, {@code draft} wakes up when it is due. */
    public static StatusPace of(
            ClusterStatus wanted, Optional<ClusterStatus> published, Draft draft, Ledger ledger, Instant now) {
        boolean wordsAlone = published
                .filter(there -> !there.equals(wanted) && forPrograms(there).equals(forPrograms(wanted)))
                .isPresent();
        if (!wordsAlone) {
            return new StatusPace(wanted, ledger.wordedAt());
        }
        Instant due = ledger.wordedAt().plus(PACE);
        // After the clock was set back, the last time is in the future.
        if (now.isBefore(due) && !now.isBefore(ledger.wordedAt())) {
            draft.wakeBy(due);
            return new StatusPace(published.orElseThrow(), ledger.wordedAt());
        }
        return new StatusPace(wanted, now);
    }

    /** Returns the status without what only people read: its message, its advice, the slots of each pod, and a mover's progress. */
    private static ClusterStatus forPrograms(ClusterStatus status) {
        return status.with()
                .message("")
                .conditions(status.withMessage("").conditions().stream()
                        .map(condition -> condition.type().equals(ClusterStatus.NEEDS_ATTENTION)
                                ? new ClusterStatus.Condition(
                                        condition.type(), condition.holds(), condition.reason(), "")
                                : condition)
                        .toList())
                .nodes(status.nodes().stream()
                        .map(node -> new ClusterStatus.Node(
                                node.name(), node.shard(), node.role(), node.lifecycle(), node.ready()))
                        .toList())
                .fill(status.fill().map(StatusPace::withoutProgress))
                .restoreRequest(status.restoreRequest().map(request -> request.in(request.state(), "")))
                .build();
    }

    /** Returns the fill without its progress. */
    private static Fill withoutProgress(Fill fill) {
        return fill.in(fill.state().hasFirstCopy() ? Fill.State.RUNNING : fill.state(), "")
                .with(MoverReport.Progress.NONE);
    }
}
