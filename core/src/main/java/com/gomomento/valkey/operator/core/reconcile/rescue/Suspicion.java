package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.step.Observations;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One cluster's part in the inquiry into a Kubernetes node.
 *
 * @param machine the Kubernetes node on which a primary has fallen silent
 * @param primary that primary's pod
 * @param pods all running pods of the cluster there
 * @param witnesses a pod on each other Kubernetes node that has a replica of a primary there
 * @param mayElect false for a standalone cluster, whose steps have nothing to do before a takeover
 */
record Suspicion(
        ClusterKey cluster,
        FailoverPolicy policy,
        String machine,
        PodView primary,
        List<Target> pods,
        SortedMap<String, NodeName> witnesses,
        boolean mayElect) {

    /** Returns the suspicion about a silent primary; empty if no replica runs elsewhere. {@code like} is any server of the cluster. */
    static Optional<Suspicion> of(
            ClusterKey cluster, FailoverPolicy policy, KubernetesView view, NodeName silent, Target like) {
        PodView primary = view.pods().get(silent);
        if (primary == null || !runs(primary)) {
            return Optional.empty();
        }
        String machine = primary.machine().orElseThrow();
        List<PodView> running =
                view.pods().values().stream().filter(Suspicion::runs).toList();
        List<PodView> there = running.stream()
                .filter(pod -> pod.machine().equals(primary.machine()))
                .toList();
        Set<ShardId> shards = there.stream()
                .filter(pod -> pod.name().equals(silent) || Observations.isRecordedPrimary(view, pod.name()))
                .map(PodView::shard)
                .collect(Collectors.toSet());
        SortedMap<String, NodeName> witnesses = new TreeMap<>();
        running.stream()
                .filter(pod -> shards.contains(pod.shard()) && !pod.terminating())
                .forEach(pod -> witnesses.putIfAbsent(pod.machine().orElseThrow(), pod.name()));
        witnesses.remove(machine);
        List<Target> pods = there.stream()
                .map(pod -> like.at(pod.name(), pod.ip().orElseThrow()))
                .toList();
        return witnesses.isEmpty()
                ? Optional.empty()
                : Optional.of(new Suspicion(
                        cluster, policy, machine, primary, pods, witnesses, like.mode() != ClusterMode.STANDALONE));
    }

    private static boolean runs(PodView pod) {
        return pod.phase() == PodView.Phase.RUNNING
                && pod.ip().isPresent()
                && pod.machine().isPresent();
    }

    /** False once the primary's pod has ended or is gone. Its address may then be another pod's. */
    boolean holdsIn(KubernetesView view) {
        PodView now = view.pods().get(primary.name());
        return now != null && runs(now) && now.uid().equals(primary.uid());
    }

    boolean covers(NodeName name, String ip) {
        return pods.stream().anyMatch(pod -> pod.name().equals(name) && pod.ip().equals(ip));
    }
}
