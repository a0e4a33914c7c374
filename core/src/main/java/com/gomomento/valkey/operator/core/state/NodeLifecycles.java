package com.gomomento.valkey.operator.core.state;

import static com.gomomento.valkey.operator.core.model.Lifecycle.ACTIVE;
import static com.gomomento.valkey.operator.core.model.Lifecycle.JOINING;
import static com.gomomento.valkey.operator.core.model.Lifecycle.LEAVING;

import com.gomomento.valkey.operator.core.model.Lifecycle;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The state machine of a ValkeyNode. */
public final class NodeLifecycles {

    /** Every change of {@code status.lifecycle} that can happen. A new ValkeyNode is Joining. */
    public static final List<Transition<Lifecycle>> TRANSITIONS = List.of(
            new Transition<>(JOINING, ACTIVE, "Every other member sees it in its role."),
            new Transition<>(JOINING, LEAVING, "It is lost, replaced or no longer wanted before it has joined."),
            new Transition<>(
                    ACTIVE, LEAVING, "Its pod is lost, a successor replaces it, or its shard is being removed."),
            new Transition<>(
                    LEAVING,
                    ACTIVE,
                    "It is wanted again, such as when a scale-in is taken back, and the other members still see it in its role."),
            new Transition<>(LEAVING, JOINING, "It is wanted again, but some member does not see it in its role."));

    private NodeLifecycles() {}

    /**
     * Returns the lifecycle of a node.
     *
     * @param before what its ValkeyNode says
     * @param leaves it is lost or replaced, or its shard is no longer wanted
     * @param isSeenByAll every other member sees it in its role. That compares the views of all members, so it is asked only if it matters.
     */
    public static Lifecycle next(Lifecycle before, boolean leaves, BooleanSupplier isSeenByAll) {
        if (leaves) {
            return LEAVING;
        }
        // A member that does not answer for a moment has not begun to join again.
        return before == ACTIVE || isSeenByAll.getAsBoolean() ? ACTIVE : JOINING;
    }
}
