package com.gomomento.valkey.operator.core.reconcile.adoption;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.AdoptionPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.step.FinalCheck;
import com.gomomento.valkey.operator.core.reconcile.step.Observations;
import com.gomomento.valkey.operator.core.reconcile.step.ServerTargets;
import com.gomomento.valkey.operator.core.reconcile.step.V06Users;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Gives an adopted cluster back to v0.6, if its user asks before a member is replaced. Each call does the first thing that is left:
 *
 * <ol>
 *   <li>Mark the cluster, which stops the planner, and wait until its last commands have shown.
 *   <li>Remove the new members, and let the old ones forget them.
 *   <li>Let the old servers log in to each other as before, and restore the objects.
 * </ol>
 */
record AdoptionUndo(AdoptionPort.Undo port, KubernetesPort kubernetes, ValkeyPort valkey) {
    /** A failover that was asked for just before has ended by then: servers give one up after 5 s. */
    private static final Duration QUIET = Duration.ofSeconds(10);

    /** Returns the results of what was done; empty if the cluster is not on its way back. */
    Optional<List<ActionResult>> step(AdoptionPort.Cluster old, Instant now) {
        ClusterDeclaration cluster = old.declaration();
        boolean asked = cluster.requests().containsKey(Markers.UNDO_ADOPTION);
        Optional<Instant> since = Optional.ofNullable(cluster.requests().get(Markers.GOING_BACK))
                .filter(text -> text.matches("\\d{1,12}"))
                .map(text -> Instant.ofEpochSecond(Long.parseLong(text)));
        if (!old.adopted()) {
            return asked && since.isPresent() ? Optional.of(List.of(port.restore(cluster))) : Optional.empty();
        }
        if (asked && kubernetes.observe(cluster.key()) instanceof KubernetesPort.Present present) {
            SortedMap<NodeName, Target> targets = ServerTargets.of(present, now);
            Observation seen = new Observation(present.view(), valkey.observe(List.copyOf(targets.values())));
            if (isPossible(seen) && !needsThisOperator(present)) {
                if (since.isEmpty()) {
                    return Optional.of(List.of(port.mark(cluster, Optional.of(now))));
                }
                return Optional.of(since.get().plus(QUIET).isAfter(now) ? List.of() : goBack(cluster, seen, targets));
            }
        }
        return since.map(_ -> List.of(port.mark(cluster, Optional.empty())));
    }

    /** True if all old servers answer and own all slots, none is on its way to a new member, and none of these has replaced an old one. */
    static boolean isPossible(Observation seen) {
        Set<NodeName> old = oldMembers(seen);
        List<SlotSet> slots = new ArrayList<>();
        for (PodView pod : seen.kubernetes().pods().values()) {
            boolean isOld = old.contains(pod.name());
            if (seen.report(pod.name()) instanceof Reachable server) {
                boolean needed = !isOld
                        && (!server.self().slots().isEmpty()
                                || !server.migrations().isEmpty()
                                || hasReplaced(pod.name(), old, seen));
                if (needed || !server.self().openSlots().isEmpty()) {
                    return false;
                }
                slots.add(server.self().slots());
            } else if (isOld) {
                return false;
            }
        }
        return SlotSet.union(slots).size() == SlotSet.COUNT;
    }

    /** True if v0.6 would get servers that are half filled, or that send clients to a Service which it does not keep. */
    private static boolean needsThisOperator(KubernetesPort.Present cluster) {
        return cluster.published().flatMap(ClusterStatus::unfinishedFill).isPresent()
                || cluster.view().clientObjects().service(ServiceName.EXTERNAL).isPresent()
                || !cluster.view().clientObjects().addresses().isEmpty();
    }

    private static boolean hasReplaced(NodeName name, Set<NodeName> old, Observation seen) {
        NodeRecord member = seen.kubernetes().records().get(name);
        return member == null
                || (member.replaces().isPresent()
                        && seen.kubernetes().records().values().stream()
                                .noneMatch(other -> old.contains(other.name())
                                        && other.shard().equals(member.shard())
                                        && other.ordinal() == member.ordinal()));
    }

    private static Set<NodeName> oldMembers(Observation seen) {
        return seen.kubernetes().pods().values().stream()
                .filter(pod -> pod.annotations().containsKey(Markers.ADOPTED))
                .map(PodView::name)
                .collect(Collectors.toSet());
    }

    private List<ActionResult> goBack(
            ClusterDeclaration cluster, Observation seen, SortedMap<NodeName, Target> targets) {
        Set<NodeName> old = oldMembers(seen);
        List<PodView> pods = seen.kubernetes().pods().values().stream()
                .filter(pod -> !old.contains(pod.name()))
                .toList();
        if (!pods.isEmpty()) {
            FinalCheck finalCheck = new FinalCheck(seen, targets, valkey);
            return pods.stream()
                    .filter(pod -> !pod.terminating())
                    .map(pod -> new KubernetesAction.DeletePod(pod.name(), pod.uid(), pod.version(), 1))
                    .map(deletion -> finalCheck
                            .refusal(deletion)
                            .orElseGet(() -> kubernetes
                                    .execute(cluster, List.of(deletion))
                                    .getFirst()))
                    .toList();
        }
        List<KubernetesAction> records = seen.kubernetes().records().values().stream()
                .filter(record -> !old.contains(record.name()))
                .<KubernetesAction>map(record -> new KubernetesAction.DeleteRecord(record.name(), record.uid()))
                .toList();
        if (!records.isEmpty()) {
            return kubernetes.execute(cluster, records);
        }
        List<ValkeyAction> forgets = forgets(seen);
        if (!forgets.isEmpty()) {
            return valkey.execute(targets, forgets);
        }
        List<ActionResult> logins = port.replicationPassword(cluster)
                .map(password -> List.copyOf(valkey.users()
                        .orElseThrow()
                        .replicateAs(V06Users.REPLICATION, password, List.copyOf(targets.values()))
                        .values()))
                .orElse(List.of(new ActionResult.Rejected(AdoptionMessages.NO_PASSWORD)));
        return Collections.frequency(logins, new ActionResult.Applied()) == old.size()
                ? List.of(port.restore(cluster))
                : logins;
    }

    /**
     * Returns a {@code CLUSTER FORGET} for each removed member that a server still lists. The guard rejects it while that server still
     * considers the member healthy.
     */
    private static List<ValkeyAction> forgets(Observation seen) {
        SortedMap<NodeName, Reachable> servers = Observations.answering(seen.reports());
        Set<NodeId> staying = servers.values().stream().map(Reachable::id).collect(Collectors.toSet());
        List<ValkeyAction> forgets = new ArrayList<>();
        servers.forEach((name, server) -> server.view().byId().keySet().stream()
                .filter(id -> !staying.contains(id))
                .forEach(id -> forgets.add(new ValkeyAction.Forget(name, server.id(), id, Optional.empty(), false))));
        return forgets;
    }
}
