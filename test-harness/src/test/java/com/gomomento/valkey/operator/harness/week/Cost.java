package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** What the fault of one day may cost one cluster, by the promises of docs/user/FAILURES.md and VOLUMES.md. */
final class Cost {

    /** A replica may lack a second after a full sync, and a disk another with {@code EverySecond}. The third is for two busy cores. */
    static final Duration LAG = Duration.ofSeconds(3);

    /** A primary that was away takes writes until it hears of its successor, or misses the majority. */
    private static final Duration RETURN = Duration.ofSeconds(8);

    private final Day day;
    private final Set<String> pods = new HashSet<>();
    private final Set<String> nodes = new HashSet<>();
    private final Set<String> addresses = new HashSet<>();
    private final Set<Integer> lostShards = new HashSet<>();
    private Instant from = Instant.MAX;
    private Instant until = Instant.MAX;

    Cost(Day day) {
        this.day = day;
    }

    /** The fault is about to hit these servers, which live on. */
    void disturbs(List<Pod> victims) {
        if (from.equals(Instant.MAX)) {
            from = Instant.now().minus(LAG);
        }
        // A pod that is just starting has no address, and has acknowledged nothing.
        victims.stream()
                .map(pod -> pod.getStatus().getPodIP())
                .filter(Objects::nonNull)
                .forEach(addresses::add);
    }

    /** The fault may make this server exit. */
    void mayEnd(Pod victim) {
        pods.add(victim.getMetadata().getName());
    }

    /** The fault is about to end these servers of a cluster. */
    void ends(List<Pod> victims, ValkeyClusterHandle cluster) {
        disturbs(victims);
        victims.forEach(this::mayEnd);
        // The ValkeyNode of a surplus replica is still Active for a moment after its pod was deleted.
        List<String> staying = cluster.livePods().stream()
                .map(pod -> pod.getMetadata().getName())
                .filter(name -> !pods.contains(name))
                .toList();
        Set<Integer> kept = cluster.find().stream()
                .flatMap(view -> view.nodes().stream())
                .filter(node -> node.lifecycle().equals("Active") && staying.contains(node.name()))
                .map(ClusterView.Node::shard)
                .collect(Collectors.toSet());
        // The operator may be removing the last replica in the same moment.
        boolean replicated = day.after().replicas() > 0;
        victims.stream()
                .map(ValkeyClusterHandle::shardOf)
                .filter(shard -> !hasVolumes() && !(replicated && kept.contains(shard)))
                .forEach(lostShards::add);
    }

    /** The fault is about to end whatever runs or starts on these Kubernetes nodes. */
    void endsAllOn(List<String> struck, List<ValkeyClusterHandle> clusters) {
        nodes.addAll(struck);
        for (ValkeyClusterHandle cluster : clusters) {
            ends(cluster.pods().stream().filter(this::explainsExitOf).toList(), cluster);
        }
    }

    /** The fault is about to cut a Kubernetes node off. The operator may delete its pods, but no shard loses its last copy. */
    void cutsOff(String node, List<ValkeyClusterHandle> clusters) {
        nodes.add(node);
        clusters.forEach(cluster ->
                disturbs(cluster.pods().stream().filter(this::explainsExitOf).toList()));
    }

    void isOver() {
        until = Instant.now().plus(RETURN);
    }

    boolean explainsExitOf(Pod pod) {
        return pods.contains(pod.getMetadata().getName())
                || nodes.contains(pod.getSpec().getNodeName());
    }

    boolean mayLoseAShard() {
        return !lostShards.isEmpty();
    }

    /** Returns the writes that may be gone although no shard was lost. */
    List<Ledger.Excuse> lastMoments() {
        boolean allOnDisk = day.has(Fault.POWER_CUT)
                && day.before().has(Feature.FSYNC_ALWAYS)
                && day.after().has(Feature.FSYNC_ALWAYS);
        return allOnDisk ? List.of() : List.of(new Ledger.Excuse.LastMoments(Set.copyOf(addresses), from, until));
    }

    boolean hasDisturbedServers() {
        return !addresses.isEmpty();
    }

    /** Returns the slots that may be lost. {@code shards} has the shard of each slot at the start of the day. */
    IntPredicate lostSlots(Map<Integer, Integer> shards) {
        boolean slotsMove =
                day.before().shards() != day.after().shards() || day.operation().movesData();
        return slot -> slotsMove || lostShards.contains(shards.get(slot));
    }

    private boolean hasVolumes() {
        return day.before().has(Feature.VOLUMES) && day.after().has(Feature.VOLUMES);
    }
}
