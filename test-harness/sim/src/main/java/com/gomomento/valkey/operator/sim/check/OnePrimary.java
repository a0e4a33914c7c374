package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.util.Optional;

/**
 * S22: the Service of a standalone cluster leads to one promoted server at most, and never back to an earlier term. It leaves a primary
 * only if that takes no writes any more, or its pod is deleted, so that its kubelet ends it as soon as it can.
 */
final class OnePrimary extends Invariant {
    OnePrimary(Truth truth) {
        super("S22 One primary", truth);
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        Optional<ClientObject.EndpointSlice> now = primarySlice(after);
        if (now.isEmpty()) {
            return;
        }
        Term term = now.get().term().orElseThrow();
        Term earlier =
                primarySlice(before).flatMap(ClientObject.EndpointSlice::term).orElseThrow();
        Roster.Instance primary = truth().roster().find(term.primary()).orElseThrow();
        check(
                now.get().pods().values().stream().allMatch(primary.server().ip()::equals)
                        && primary.server().configEpoch() >= term.number(),
                "the Service leads to " + now.get().pods() + ", which has not begun " + term);
        check(
                term.equals(earlier) || term.number() > earlier.number(),
                "the Service goes back from " + earlier + " to " + term);
        if (!term.primary().equals(earlier.primary()) || now.get().pods().isEmpty()) {
            Roster.Instance left = truth().roster().find(earlier.primary()).orElseThrow();
            check(
                    !left.exists() || left.server().standalone().orElseThrow().isStopping() || !truth().podStays(left),
                    "the Service leaves " + left + ", whose clients can go on writing");
        }
    }

    private static Optional<ClientObject.EndpointSlice> primarySlice(Stored stored) {
        return stored.content() instanceof Content.ForClients(ClientObject.EndpointSlice slice, Optional<String> _)
                        && slice.service() == ServiceName.PRIMARY
                ? Optional.of(slice)
                : Optional.empty();
    }
}
