package com.gomomento.valkey.operator.core.plan.pods;

import com.gomomento.valkey.operator.core.objects.Leftover;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Optional;

/**
 * Gap: objects of an earlier cluster of this name turn up after this one has begun, as when a backup tool restores them last.
 *
 * <p>Action: take those that the cluster can use, and delete those that describe pods which no longer exist. A server that runs is only
 * reported. {@code LeftoverPlanner} deals with what is there before the cluster begins.
 *
 * <p>Evidence: the object has no owner, and has the name and the labels that the operator gives it. A pod must show that it is a copy.
 *
 * <p>Guard: the object has not changed since it was seen, and the API server confirms that the ValkeyCluster is not being deleted.
 *
 * <p>Invariants: S14, S31.
 */
public final class LeftoverRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        List<Leftover> leftovers = situation
                .cluster()
                .kubernetes()
                .details()
                .objects()
                .filter(view -> !view.blank() && !situation.metadata().deleting())
                .map(ObjectView::leftovers)
                .orElse(List.of());
        for (Leftover leftover : leftovers) {
            action(leftover, leftovers).ifPresent(draft::actIfAllowed);
        }
        leftovers.stream()
                .filter(leftover -> leftover.content() instanceof Leftover.Pod pod
                        && pod.phase() == Leftover.Phase.RUNNING
                        && !isUseless(pod))
                .findFirst()
                .ifPresent(
                        pod -> draft.advise(
                                "pod " + pod.object().name()
                                        + " has the labels of this cluster but does not belong to it, so clients may reach it by mistake; delete it when you no longer need its data"));
    }

    private static Optional<ObjectAction> action(Leftover leftover, List<Leftover> all) {
        ObjectRef object = leftover.object();
        Optional<ObjectAction> delete = Optional.of(new ObjectAction.Delete(object));
        return switch (leftover.content()) {
            case Leftover.Pod pod -> isUseless(pod) ? delete : Optional.empty();
            case Leftover.Node(Optional<String> podUid) -> hasUid(all, podUid) ? Optional.empty() : delete;
            case Leftover.Rotation _ -> delete;
            case Leftover.Plain _
            when object.kind() == ObjectRef.Kind.MOVER || object.kind() == ObjectRef.Kind.ENDPOINT_SLICE -> delete;
            case Leftover.Plain _, Leftover.ServerConfig _ -> Optional.of(new ObjectAction.Take(object));
        };
    }

    private static boolean hasUid(List<Leftover> all, Optional<String> uid) {
        return all.stream()
                .anyMatch(other -> uid.equals(Optional.of(other.object().uid())));
    }

    /** True if a leftover pod may be deleted. Only copies are, because somebody may have removed a pod's owner reference to keep that pod. */
    private static boolean isUseless(Leftover.Pod pod) {
        return switch (pod.phase()) {
            case RECEIVING_FILES -> false;
            case PENDING, ENDED -> pod.source() != Leftover.Source.UNKNOWN;
            case RUNNING -> pod.source() == Leftover.Source.OTHER_NAMESPACE;
        };
    }
}
