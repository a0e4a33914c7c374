package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Asks the API server about pods, for commands that a lagging watch would make harmful. */
record FreshPods(KubernetesPort kubernetes, ClusterDeclaration cluster) {

    /** A refused question does not count against them, because clients wait for the slots that depend on the answer. */
    boolean areStillPending(List<PodView> pods) {
        return pods.stream().noneMatch(pod -> refresh(pod) instanceof ActionResult.Unknown)
                && kubernetes.observe(cluster.key()) instanceof KubernetesPort.Present now
                && pods.stream()
                        .allMatch(pod ->
                                now.view().pods().getOrDefault(pod.name(), pod).phase() == PodView.Phase.PENDING);
    }

    /** Returns why a pod may be about to end. Empty if the API server confirms that it is not being deleted. */
    Optional<String> doubt(PodView pod) {
        String unconfirmed = "the API server has not confirmed that pod " + pod.name() + " stays: ";
        return switch (refresh(pod)) {
            case ActionResult.Rejected(String reason) -> Optional.of(unconfirmed + reason);
            case ActionResult.Unknown(String reason, var _) -> Optional.of(unconfirmed + reason);
            case ActionResult.Applied _, ActionResult.AlreadyDone _, ActionResult.Told _ ->
                stays(pod) ? Optional.empty() : Optional.of("pod " + pod.name() + " is being deleted");
        };
    }

    private boolean stays(PodView pod) {
        return kubernetes.observe(cluster.key()) instanceof KubernetesPort.Present now
                && Optional.ofNullable(now.view().pods().get(pod.name()))
                        .filter(same -> same.uid().equals(pod.uid()) && !same.terminating())
                        .isPresent();
    }

    /** A mark that sets nothing writes nothing, and makes the adapter read the pod again. */
    private ActionResult refresh(PodView pod) {
        var nothing = new KubernetesAction.MarkPod(pod.name(), pod.uid(), new TreeMap<>(), new TreeMap<>());
        return kubernetes.markIfUnchanged(cluster, nothing, pod.version());
    }
}
