package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.RestoreNames;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.rollout.Turn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the changes of a status that a person looks for in {@code kubectl describe}. */
public final class TurningPoints {

    private TurningPoints() {}

    public static List<ClusterEvent> between(Optional<ClusterStatus> before, Plan plan) {
        ClusterStatus after = plan.status();
        List<ClusterEvent> events = new ArrayList<>();
        before.ifPresent(last -> {
            events.addAll(
                    FailoverEvents.between(last, after, plan.ledger().pending().keySet()));
            ofAvailability(last, after).ifPresent(events::add);
            events.addAll(FailoverEvents.briefOutages(last, after, plan.ledger()));
            ofRestore(last, after).ifPresent(events::add);
        });
        ofRestoreRequest(before.flatMap(last -> last.restoreRequest()), after).ifPresent(events::add);
        List<ClusterStatus.Condition> known =
                before.map(ClusterStatus::conditions).orElse(List.of());
        after.conditions().stream()
                .filter(condition -> condition.holds() && !known.contains(condition))
                .filter(condition -> !Set.of(
                                "Ready", ClusterStatus.AVAILABLE, ClusterStatus.PROGRESSING, ClusterStatus.STALLED)
                        .contains(condition.type()))
                .forEach(condition ->
                        events.add(new ClusterEvent(isWarning(condition), condition.type(), condition.message())));

        String said = before.map(ClusterStatus::message).orElse("");
        plan.reasons().stream()
                .filter(reason -> reason.kind().isBlocking())
                .map(Reason::text)
                .findFirst()
                .filter(text -> after.message().contains(text) && !said.contains(text))
                .ifPresent(text -> events.add(new ClusterEvent(true, "Blocked", text)));

        ofState(before.map(ClusterStatus::state).orElse(ClusterState.CREATING), after)
                .ifPresent(events::add);
        return events;
    }

    private static boolean isWarning(ClusterStatus.Condition condition) {
        return switch (condition.type()) {
            case ClusterStatus.ROLLOUT_PENDING -> condition.reason().equals(Turn.STOPPED);
            case ClusterStatus.HIBERNATING -> false;
            default -> true;
        };
    }

    /** A new cluster has the Event Formed instead. */
    private static Optional<ClusterEvent> ofAvailability(ClusterStatus before, ClusterStatus after) {
        if (before.state() == ClusterState.CREATING || before.creating()) {
            return Optional.empty();
        }
        return before.condition(ClusterStatus.AVAILABLE)
                .flatMap(was -> after.condition(ClusterStatus.AVAILABLE).filter(now -> now.holds() != was.holds()))
                .filter(now -> !now.reason().equals(ClusterStatus.HIBERNATING))
                .map(now -> now.holds()
                        ? new ClusterEvent(false, ClusterStatus.AVAILABLE, "clients are served again")
                        : new ClusterEvent(
                                true, "Unavailable", after.message().isEmpty() ? now.message() : after.message()));
    }

    /** Tells the end of a new cluster's restore, or of a refill. */
    private static Optional<ClusterEvent> ofRestore(ClusterStatus before, ClusterStatus after) {
        if (before.fill().filter(Fill::isUnfinished).isEmpty()) {
            return Optional.empty();
        }
        return after.fill()
                .filter(now -> now.user() == MoverUser.RESTORE && now.inPlace().isEmpty() && !now.isUnfinished())
                .map(now -> new ClusterEvent(
                        false,
                        "Restored",
                        "the restore"
                                + now.backup()
                                        .map(name -> " of " + RestoreNames.words(name))
                                        .orElse("") + " has ended"
                                + (now.message().isEmpty() ? "" : ": " + now.message())));
    }

    private static Optional<ClusterEvent> ofRestoreRequest(Optional<RestoreRequest> before, ClusterStatus after) {
        return after.restoreRequest()
                .filter(now -> before.filter(was -> was.text().equals(now.text()) && was.state() == now.state())
                        .isEmpty())
                .flatMap(now -> switch (now.state()) {
                    case CHECKING, BACKING_UP -> Optional.empty();
                    case RESTORING -> Optional.of(new ClusterEvent(false, "Restoring", now.message()));
                    case COMPLETED -> Optional.of(new ClusterEvent(false, "Restored", now.message()));
                    case FAILED -> Optional.of(new ClusterEvent(true, "RestoreRefused", now.message()));
                });
    }

    private static Optional<ClusterEvent> ofState(ClusterState before, ClusterStatus after) {
        if (before == after.state()
                || (after.state() == ClusterState.ACTIVE
                        && after.condition(ClusterStatus.HIBERNATING).isPresent())) {
            return Optional.empty();
        }
        return switch (after.state()) {
            case INVALID, FAILED ->
                Optional.of(new ClusterEvent(true, after.state().word(), after.message()));
            case ACTIVE ->
                Optional.of(
                        before == ClusterState.CREATING
                                ? new ClusterEvent(false, "Formed", "the cluster serves at " + after.endpoint())
                                : new ClusterEvent(false, "Healed", "the cluster is Active again"));
            case CREATING, UPDATING -> Optional.empty();
        };
    }
}
