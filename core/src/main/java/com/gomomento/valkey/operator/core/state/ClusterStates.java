package com.gomomento.valkey.operator.core.state;

import static com.gomomento.valkey.operator.core.model.ClusterState.ACTIVE;
import static com.gomomento.valkey.operator.core.model.ClusterState.CREATING;
import static com.gomomento.valkey.operator.core.model.ClusterState.FAILED;
import static com.gomomento.valkey.operator.core.model.ClusterState.INVALID;
import static com.gomomento.valkey.operator.core.model.ClusterState.UPDATING;

import com.gomomento.valkey.operator.core.model.ClusterState;
import java.util.List;
import java.util.Optional;

/** The state machine of a cluster. The state follows from what each step observes, so a restart of the operator loses nothing. */
public final class ClusterStates {

    /** Every change of {@code status.state} that can happen. The first status may have any state. */
    public static final List<Transition<ClusterState>> TRANSITIONS = List.of(
            new Transition<>(
                    CREATING, ACTIVE, "All slots are served, and the cluster matches its spec for the first time."),
            new Transition<>(
                    CREATING,
                    UPDATING,
                    "The cluster takes over servers or volumes of an earlier cluster that has served."),
            new Transition<>(CREATING, INVALID, "The spec, or an object that it refers to, can't be used."),
            new Transition<>(
                    CREATING, FAILED, "The servers crash each time they start, or the restore or import is refused."),
            new Transition<>(ACTIVE, UPDATING, "The spec changes, or something needs a repair."),
            new Transition<>(ACTIVE, INVALID, "The spec, or an object that it refers to, can't be used any more."),
            new Transition<>(UPDATING, ACTIVE, "The change or the repair is done."),
            new Transition<>(UPDATING, INVALID, "The spec, or an object that it refers to, can't be used any more."),
            new Transition<>(INVALID, CREATING, "The input is corrected, and the cluster has no data to serve yet."),
            new Transition<>(INVALID, ACTIVE, "The input is corrected, and the cluster matches it."),
            new Transition<>(INVALID, UPDATING, "The input is corrected, and a change or a repair is left to do."),
            new Transition<>(INVALID, FAILED, "The input is corrected, but the new cluster still can't start."),
            new Transition<>(FAILED, CREATING, "The input that made it fail changes, so the operator tries again."),
            new Transition<>(
                    FAILED, ACTIVE, "The failed bootstrap is removed from the spec, and the servers match the rest."),
            new Transition<>(
                    FAILED,
                    UPDATING,
                    "The failed bootstrap is removed from the spec, and a change or a repair is left to do."),
            new Transition<>(FAILED, INVALID, "The spec, or an object that it refers to, can't be used."));

    private ClusterStates() {}

    /**
     * What one step has found out about a cluster.
     *
     * @param hasInvalidInput the spec, or an object that it refers to, can't be used
     * @param cannotStart the cluster has never served, and can't with this input
     * @param matchesSpec all slots are served, and no rule has anything left to do
     * @param hasServed the cluster has had all its slots, and its restore or import, if it has one, is over
     */
    public record Facts(boolean hasInvalidInput, boolean cannotStart, boolean matchesSpec, boolean hasServed) {}

    /**
     * Returns the state of a cluster.
     *
     * @param before the published state, or empty before the first status
     */
    public static ClusterState next(Optional<ClusterState> before, Facts facts) {
        if (facts.hasInvalidInput()) {
            return INVALID;
        }
        if (facts.cannotStart()) {
            return FAILED;
        }
        if (facts.matchesSpec()) {
            return ACTIVE;
        }
        // A new cluster serves before its replicas have joined, and stays Creating until they have.
        return facts.hasServed() && !before.equals(Optional.of(CREATING)) ? UPDATING : CREATING;
    }
}
