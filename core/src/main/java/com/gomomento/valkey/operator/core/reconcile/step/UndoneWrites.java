package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Slows down a write that somebody keeps undoing (S35). Two operators disagree while one has old news or reaches no server, and each write
 * wakes the other one. So they would flood the API server, and mostly during an outage.
 *
 * <p>The same write may take effect three times in a row. After that it waits for two seconds whenever it is needed again, so that each side
 * stands for the same time. All clusters of a loop share one instance.
 */
public final class UndoneWrites {

    private static final int AT_ONCE = 3;
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** A write that is not needed again for this long has lasted. That is longer than the other operator's pause. */
    private static final Duration LASTING = PAUSE.multipliedBy(2);

    private record Write(ClusterKey cluster, Object content) {}

    /** How often a write has taken effect in a row, and when it last did or began to wait. */
    private record Series(int writes, Instant at, boolean waits) {

        /** A clock that was set back ends a series, too. */
        boolean isOver(Instant now) {
            return now.isBefore(at) || now.isAfter(at.plus(LASTING));
        }
    }

    /** The message of the status that this operator has last written to a cluster. */
    private record Told(String message, Instant at) {}

    /** Stands for every status that replaces somebody else's. */
    private static final Object OVERWRITING = new Object();

    private final Map<Write, Series> series = new HashMap<>();
    private final Map<ClusterKey, Told> told = new HashMap<>();

    /** Returns what is the same when an action is repeated. Empty if it never waits, because data or a new pod may depend on it. */
    static Optional<Object> contentOf(Action action, KubernetesView view) {
        if (action instanceof KubernetesAction.ApplyDisruptionBudget(int minAvailable)) {
            // The view has no number while an earlier release, which runs on during an upgrade, writes its own policy.
            boolean closes = minAvailable >= view.minAvailable().orElse(Integer.MAX_VALUE);
            return closes ? Optional.empty() : Optional.of(action);
        }
        if (action instanceof ValkeyAction.SetDirectives set) {
            return set.changes().containsKey("cluster-announce-hostname") ? Optional.of(action) : Optional.empty();
        }
        if (action instanceof KubernetesAction.CreateMember member
                && !(member.details().volume().orElse(null) instanceof MemberVolume.Old)) {
            // Each try has another name. A start from an old volume is urgent, and counts by itself.
            return Optional.of(List.of(member.shard(), member.ordinal()));
        }
        if (action instanceof ClientAction.Write write) {
            return Optional.of(write.object());
        }
        if (action instanceof VolumeAction.Mark mark) {
            boolean mayTakeOver =
                    VolumeNotes.Standing.HEIR.name().equals(mark.annotations().get(VolumeNotes.STANDING));
            return mayTakeOver ? Optional.empty() : Optional.of(List.of(mark.key(), mark.annotations()));
        }
        if (action instanceof VolumeAction.DeleteReader) {
            return Optional.of(action.key());
        }
        return action instanceof KubernetesAction && !(action instanceof KubernetesAction.ApplyAclFile)
                ? Optional.of(action)
                : Optional.empty();
    }

    /** Does a write that is needed. Returns empty if it has to wait. */
    public Optional<ActionResult> pace(Object content, Context context, Supplier<ActionResult> write) {
        if (mustWait(content, context)) {
            return Optional.empty();
        }
        ActionResult result = write.get();
        note(content, result, context);
        return Optional.of(result);
    }

    /**
     * Like {@link #pace}, for a cluster's status. Two operators that disagree during a change have other counts and names in each
     * status, so no write would repeat an earlier one. Therefore all writes over somebody else's status count as the same.
     */
    public Optional<ActionResult> paceStatus(
            ClusterStatus status, Optional<ClusterStatus> published, Context context, Supplier<ActionResult> write) {
        Optional<ActionResult> result = pace(isOwn(published, context) ? status : OVERWRITING, context, write);
        if (result.orElse(null) instanceof ActionResult.Applied) {
            remember(status, context);
        }
        return result;
    }

    private synchronized boolean isOwn(Optional<ClusterStatus> published, Context context) {
        Told last = told.get(context.key());
        return last != null && published.map(ClusterStatus::message).equals(Optional.of(last.message()));
    }

    private synchronized void remember(ClusterStatus status, Context context) {
        Instant now = context.now();
        told.values().removeIf(last -> Duration.between(last.at(), now).abs().compareTo(LASTING) > 0);
        told.put(context.key(), new Told(status.message(), now));
    }

    /** True if a write that is needed has to wait. The first such call begins its pause. */
    synchronized boolean mustWait(Object content, Context context) {
        Instant now = context.now();
        Write write = new Write(context.key(), content);
        Series last = series.get(write);
        if (last == null || last.isOver(now) || last.writes() < AT_ONCE) {
            return false;
        }
        if (!last.waits()) {
            series.put(write, new Series(last.writes(), now, true));
            return true;
        }
        return now.isBefore(last.at().plus(PAUSE));
    }

    /** Counts a write if it has taken effect. */
    synchronized void note(Object content, ActionResult result, Context context) {
        if (result instanceof ActionResult.Applied || result instanceof ActionResult.Told) {
            Instant now = context.now();
            series.values().removeIf(last -> last.isOver(now));
            series.merge(
                    new Write(context.key(), content),
                    new Series(1, now, false),
                    (last, _) -> new Series(last.writes() + 1, now, false));
        }
    }
}
