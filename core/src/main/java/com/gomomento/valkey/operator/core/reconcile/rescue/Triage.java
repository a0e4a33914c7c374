package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.reconcile.step.Observations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Cuts a plan down to its failover while many clusters lose their primaries with one Kubernetes node. Each failover needs two calls to the
 * API server. They would wait for seconds behind the statuses, labels and budgets that all these clusters write at the same time.
 *
 * <p>An action that is left out is like one that has failed, and the next plan has it again.
 */
final class Triage {
    /** The evidence is complete this long after {@code silenceSeconds}, or the fast path does not apply. */
    private static final Duration GATHERING = Duration.ofSeconds(2);

    /** The steps of many clusters delay each other's evidence. A whole plan would then wait behind all their failovers, and its own with it. */
    private static final Duration FOR_EACH_OTHER = Duration.ofMillis(100);

    /** If a failover has not succeeded this long after {@code silenceSeconds}, users need the status more than others need the API server. */
    private static final Duration LONGEST = Duration.ofSeconds(20);

    /** The inquiry wakes the cluster. Only a replica that misses its primary late needs another look. */
    private static final Duration POLL = Duration.ofMillis(500);

    /** The looks of a hundred clusters must leave the operator time for their failovers. */
    private static final Duration POLL_FOR_EACH_OTHER = Duration.ofMillis(20);

    /** Fewer failovers hardly wait for the repairs of other clusters. */
    private static final int CROWD = 3;

    private Triage() {}

    /** Returns the part of the plan to run now; empty if the whole plan runs. */
    static Optional<Plan> of(Plan plan, Observation seen, Inquiries.Part part) {
        Suspicion suspicion = part.suspicion();
        List<Reachable> heirs = Observations.answering(seen.reports()).entrySet().stream()
                .filter(server -> isOfShard(server.getKey(), suspicion, seen))
                .map(Map.Entry::getValue)
                .toList();
        if (heirs.isEmpty()
                || heirs.stream().anyMatch(server -> !server.self().slots().isEmpty())) {
            return Optional.empty();
        }
        boolean failsOver = plan.actions().stream().anyMatch(action -> isFailover(action, suspicion));
        Duration gathering =
                Collections.min(List.of(LONGEST, GATHERING.plus(FOR_EACH_OTHER.multipliedBy(part.others() - 1L))));
        if (part.silence().compareTo(suspicion.policy().beforeTakeover().plus(failsOver ? LONGEST : gathering)) >= 0) {
            return Optional.empty();
        }
        return Optional.of(cut(
                plan, part.untilDue().isPositive() ? part.others() - 1 : 0, action -> isFailover(action, suspicion)));
    }

    /** False while a long {@code silenceSeconds} runs. Other clusters need not give way then. */
    static boolean isNear(Inquiries.Part part) {
        return part.untilDue().compareTo(FailoverPolicy.DEFAULT.beforeTakeover()) <= 0;
    }

    /** Like {@link #of}, for a cluster that has lost a pod and serves. Its new pod alone would take a dozen calls. */
    static Optional<Plan> behind(Inquiries.Queue queue, Plan plan) {
        boolean givesWay = queue.waiting() >= CROWD
                && queue.silence().compareTo(LONGEST) < 0
                && plan.reasons().stream().noneMatch(reason -> reason.kind() == Reason.Kind.UNSERVED);
        return givesWay
                ? Optional.of(cut(plan, queue.waiting(), action -> protectsClients(action, queue)))
                : Optional.empty();
    }

    /** A silent replica still gets readers, and counts as Ready for an eviction of its primary. */
    private static boolean protectsClients(Action action, Inquiries.Queue queue) {
        if (action instanceof ClientAction write && write.object() instanceof ClientObject.EndpointSlice slice) {
            return slice.service() != ServiceName.REPLICAS || !queue.hadPrimary();
        }
        return action instanceof KubernetesAction.ApplyDisruptionBudget && !queue.hadPrimary();
    }

    private static Plan cut(Plan plan, int others, Predicate<Action> isUrgent) {
        // Commands cost the API server nothing, and volumes must note an heir before it is promoted.
        List<Action> urgent = plan.actions().stream()
                .filter(isUrgent.or(action -> action instanceof ValkeyAction || action instanceof VolumeAction))
                .toList();
        Duration again = Collections.min(List.of(POLL, plan.requeueAfter()))
                .plus(POLL_FOR_EACH_OTHER.multipliedBy(urgent.isEmpty() ? others : 0));
        return new Plan(urgent, plan.status(), again, plan.reasons(), plan.events(), plan.ledger(), plan.nextSteps());
    }

    private static boolean isOfShard(NodeName name, Suspicion suspicion, Observation seen) {
        PodView pod = seen.kubernetes().pods().get(name);
        return pod != null && pod.shard().equals(suspicion.primary().shard());
    }

    private static boolean isFailover(Action action, Suspicion suspicion) {
        return action instanceof ValkeyAction.Failover
                || (action instanceof KubernetesAction.DeletePod deletion
                        && suspicion.pods().stream().anyMatch(pod -> pod.name().equals(deletion.name())));
    }
}
