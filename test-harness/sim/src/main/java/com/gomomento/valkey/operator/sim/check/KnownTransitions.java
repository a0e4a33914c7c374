package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.state.ClusterStates;
import com.gomomento.valkey.operator.core.state.NodeLifecycles;
import com.gomomento.valkey.operator.core.state.Transition;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.util.List;
import java.util.Optional;

/** S41: each change of a cluster's state or a node's lifecycle that an operator writes is in the table of its state machine. */
public final class KnownTransitions extends Invariant {

    /** Checks the world that {@code truth} shows. */
    public KnownTransitions(Truth truth) {
        super("S41 Known transitions", truth);
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (before.content() instanceof Content.Cluster was && after.content() instanceof Content.Cluster is) {
            Optional<ClusterStatus> from = was.status();
            Optional<ClusterStatus> to = is.status();
            if (from.isPresent() && to.isPresent()) {
                checkChange(
                        after,
                        ClusterStates.TRANSITIONS,
                        from.get().state(),
                        to.get().state());
            }
        } else if (before.content() instanceof Content.Node was && after.content() instanceof Content.Node is) {
            checkChange(
                    after,
                    NodeLifecycles.TRANSITIONS,
                    was.status().lifecycle(),
                    is.status().lifecycle());
        }
    }

    private <S extends Enum<S>> void checkChange(Stored object, List<Transition<S>> table, S from, S to) {
        if (from != to) {
            check(
                    table.stream().anyMatch(transition -> transition.leads(from, to)),
                    () -> object.key() + " went from " + from + " to " + to
                            + ", which its state machine does not have");
        }
    }
}
