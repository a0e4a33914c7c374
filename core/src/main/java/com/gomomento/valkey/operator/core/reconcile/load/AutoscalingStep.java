package com.gomomento.valkey.operator.core.reconcile.load;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.load.Autoscaler;
import com.gomomento.valkey.operator.core.load.Decision;
import com.gomomento.valkey.operator.core.load.Findings;
import com.gomomento.valkey.operator.core.load.PodLoad;
import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.load.ShardLoad;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.Utilization;
import com.gomomento.valkey.operator.core.observe.Work;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.LoadPort;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gives the {@link Autoscaler} the samples that it may rely on, stores its decision, and tells it. */
public final class AutoscalingStep {

    private static final String TARGET = "operator.controller.autoscaling";

    /** Kubernetes deletes an Event after an hour, so a reason that lasts is told again before. */
    private static final Duration REMINDER = Duration.ofMinutes(45);

    private static final Set<Decision.Cause> NEED_A_PERSON =
            Set.of(Decision.Cause.MAX_SHARDS, Decision.Cause.HOT_SHARD, Decision.Cause.NO_EFFECT);

    private final LoadPort kubernetes;
    private final Journal journal;
    private final Autoscaler autoscaler = new Autoscaler();
    private final Map<Decision.Cause, Instant> toldAt = new EnumMap<>(Decision.Cause.class);
    private Optional<LoadPort.Cluster> previous = Optional.empty();

    public AutoscalingStep(LoadPort kubernetes, Journal journal) {
        this.kubernetes = kubernetes;
        this.journal = journal;
    }

    public void run(
            LoadPort.Cluster cluster,
            SortedMap<NodeName, Utilization> utilization,
            Map<NodeName, Work> work,
            Instant now) {
        previous = previous.filter(earlier ->
                declaration(earlier).uid().equals(declaration(cluster).uid()));
        if (!previous.flatMap(LoadPort.Cluster::autoscaling).equals(cluster.autoscaling())) {
            autoscaler.interrupt();
            toldAt.clear();
        }
        if (cluster.autoscaling().isPresent()) {
            tellEdit(cluster);
            Autoscaler.Outcome outcome = decide(cluster, utilization, work, now);
            switch (outcome.decision()) {
                case Decision.Change change -> change(cluster, change, outcome.findings(), now);
                case Decision.Hold hold -> {
                    note(cluster, outcome.findings());
                    // A sample spans two rounds. The load of a cluster that is forming says nothing about its size.
                    if (!isForming(cluster)
                            && previous.filter(AutoscalingStep::isForming).isEmpty()) {
                        tell(cluster, hold, now);
                    }
                }
                case Decision.Stay _ -> note(cluster, outcome.findings());
            }
        } else if (cluster.scale().isPresent()) {
            store(cluster, Optional.empty());
        }
        previous = Optional.of(cluster);
    }

    private Autoscaler.Outcome decide(
            LoadPort.Cluster cluster,
            SortedMap<NodeName, Utilization> utilization,
            Map<NodeName, Work> work,
            Instant now) {
        int shards = declaration(cluster).shards();
        if (cluster.scale().filter(scale -> scale.shards() == shards).isEmpty()) {
            // Forget what the last CPU scaling did. Keep the findings on memory: a cache fills any size.
            Findings kept =
                    cluster.scale().map(Scale::findings).orElse(Findings.NONE).withBefore(Optional.empty());
            return new Autoscaler.Outcome(new Decision.Change(shards, "minShards and maxShards ask for it"), kept);
        }
        Scale stored = cluster.scale().orElseThrow();
        List<ClusterStatus.Node> nodes = nodes(cluster);
        boolean steady = previous.filter(earlier ->
                        unsettled(earlier).isEmpty() && nodes(earlier).equals(nodes))
                .isPresent();
        Optional<String> unsettled = unsettled(cluster)
                .or(() -> steady ? Optional.empty() : Optional.of("the cluster has changed since the last sample"));
        Optional<NodeName> missing = nodes.stream()
                .map(ClusterStatus.Node::name)
                .filter(name -> !utilization.containsKey(name))
                .findFirst();
        if (missing.isPresent() && unsettled.isEmpty()) {
            autoscaler.interrupt();
            String why = "the size stays because pod " + missing.get() + " has no new sample";
            return new Autoscaler.Outcome(new Decision.Hold(Decision.Cause.NO_SAMPLE, why), stored.findings());
        }
        List<ShardLoad> loads = loads(nodes, utilization, work);
        if (loads.isEmpty()) {
            autoscaler.interrupt();
            return new Autoscaler.Outcome(new Decision.Stay(), stored.findings());
        }
        return autoscaler.round(cluster.autoscaling().orElseThrow(), loads, stored, unsettled, now);
    }

    private static Optional<String> unsettled(LoadPort.Cluster cluster) {
        ClusterDeclaration declared = declaration(cluster);
        if (!ChangeGate.isOpen(declared)) {
            return Optional.of("spec.paused is true");
        }
        boolean active = cluster.present()
                .published()
                .filter(status -> status.state() == ClusterState.ACTIVE
                        && status.observedGeneration() == declared.generation()
                        && status.shards() == declared.shards())
                .isPresent();
        return active && !declared.deleting() ? Optional.empty() : Optional.of("the cluster is not Active");
    }

    private static boolean isForming(LoadPort.Cluster cluster) {
        return declaration(cluster).formedAt().isEmpty()
                || cluster.present()
                        .published()
                        .filter(status -> status.state() == ClusterState.CREATING)
                        .isPresent();
    }

    private static List<ShardLoad> loads(
            List<ClusterStatus.Node> nodes, SortedMap<NodeName, Utilization> utilization, Map<NodeName, Work> work) {
        SortedMap<ShardId, List<PodLoad>> pods = new TreeMap<>();
        Map<ShardId, Work> ofShards = new HashMap<>();
        for (ClusterStatus.Node node : nodes) {
            Utilization sample = utilization.get(node.name());
            if (sample != null) {
                pods.computeIfAbsent(node.shard(), _ -> new ArrayList<>())
                        .add(PodLoad.of(node.name(), node.role().equals(Optional.of(Role.PRIMARY)), sample));
                ofShards.merge(node.shard(), work.getOrDefault(node.name(), Work.NONE), Work::plus);
            }
        }
        return pods.entrySet().stream()
                .map(shard -> new ShardLoad(
                        shard.getKey(), shard.getValue(), ofShards.getOrDefault(shard.getKey(), Work.NONE)))
                .toList();
    }

    /** Stores what was learnt while the size stays. It also completes a status of another release. */
    private void note(LoadPort.Cluster cluster, Findings findings) {
        cluster.scale()
                .filter(scale -> cluster.scaleIncomplete() || !scale.findings().equals(findings))
                .ifPresent(scale ->
                        store(cluster, Optional.of(new Scale(scale.shards(), scale.lastScaleTime(), findings))));
    }

    private void change(LoadPort.Cluster cluster, Decision.Change change, Findings findings, Instant now) {
        int from = cluster.scale().map(Scale::shards).orElse(cluster.specShards());
        int to = change.shards();
        Optional<Instant> changedAt = to == from ? Optional.empty() : Optional.of(now);
        if (store(cluster, Optional.of(new Scale(to, changedAt, findings))) && to != from) {
            toldAt.clear();
            String reason = to > from ? "ScaleOut" : "ScaleIn";
            String sentence = "shards go from " + from + " to " + to + " because " + change.why();
            tell(cluster, "autoscaling changes the number of shards", new ClusterEvent(false, reason, sentence));
        }
    }

    private boolean store(LoadPort.Cluster cluster, Optional<Scale> scale) {
        ActionResult result = kubernetes.scale(cluster, scale);
        ActionJournal.failure(declaration(cluster).key(), "write status.autoscaling", result)
                .ifPresent(journal::record);
        return result instanceof ActionResult.Applied;
    }

    private void tellEdit(LoadPort.Cluster cluster) {
        int shards = declaration(cluster).shards();
        if (cluster.specShards() != shards
                && previous.filter(earlier -> earlier.specShards() != cluster.specShards())
                        .isPresent()) {
            String sentence = "spec.shards is " + cluster.specShards() + ", but autoscaling keeps " + shards
                    + "; change minShards or maxShards, or remove spec.autoscaling";
            tell(cluster, "autoscaling ignores spec.shards", new ClusterEvent(true, "ShardsIgnored", sentence));
        }
    }

    private void tell(LoadPort.Cluster cluster, Decision.Hold hold, Instant now) {
        if (toldAt.getOrDefault(hold.cause(), Instant.MIN).plus(REMINDER).isBefore(now)) {
            toldAt.put(hold.cause(), now);
            String reason = hold.cause() == Decision.Cause.HOT_SHARD ? "HotShard" : "ScalingHeld";
            tell(
                    cluster,
                    "autoscaling keeps the number of shards",
                    new ClusterEvent(NEED_A_PERSON.contains(hold.cause()), reason, hold.sentence()));
        }
    }

    private void tell(LoadPort.Cluster cluster, String message, ClusterEvent event) {
        Journal.Level level = event.warning() ? Journal.Level.WARN : Journal.Level.INFO;
        journal.record(ActionJournal.of(level, declaration(cluster).key(), TARGET, message, "reason", event.message()));
        kubernetes.announce(declaration(cluster), event);
    }

    private static ClusterDeclaration declaration(LoadPort.Cluster cluster) {
        return cluster.present().declaration();
    }

    private static List<ClusterStatus.Node> nodes(LoadPort.Cluster cluster) {
        return cluster.present().published().map(ClusterStatus::nodes).orElse(List.of());
    }
}
