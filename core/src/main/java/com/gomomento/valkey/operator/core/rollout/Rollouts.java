package com.gomomento.valkey.operator.core.rollout;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.RolloutLimits;
import com.gomomento.valkey.operator.core.declare.RolloutOrder;
import com.gomomento.valkey.operator.core.declare.SharedConfig;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Which waiting clusters may begin, and what each ValkeyConfig reports.
 *
 * <p>Nothing is stored but the statuses of the clusters, and there is no lock. All operators sort the clusters alike, and a cluster counts
 * all that come before it and are not done. An operator with a stale cache sees fewer that are done, so it lets fewer begin (invariant S32).
 *
 * @param turns for each cluster that waits
 * @param reports by the name of the ValkeyConfig
 */
public record Rollouts(SortedMap<ClusterKey, Turn> turns, SortedMap<String, Report> reports) {

    /** Copies the maps. */
    public Rollouts {
        turns = Check.sortedCopy(turns);
        reports = Check.sortedCopy(reports);
    }

    /**
     * A ValkeyCluster.
     *
     * @param declaration as its user wrote it
     * @param status as it is published
     */
    public record Cluster(ClusterDeclaration declaration, Optional<ClusterStatus> status) {}

    /** Decides for all clusters of an operator, with the catalog as it is today. */
    public static Rollouts of(Collection<Cluster> clusters, Catalog catalog) {
        Map<String, Optional<SharedConfig>> wanted = new HashMap<>();
        List<Participant> all = clusters.stream()
                .filter(cluster -> !cluster.declaration.deleting())
                .map(cluster -> Participant.of(
                        cluster.declaration,
                        cluster.status,
                        wanted.computeIfAbsent(
                                cluster.declaration.configRef(), name -> SharedConfig.of(name, catalog))))
                .sorted(Participant.IN_TURN)
                .toList();
        return new Rollouts(turns(all, catalog), Report.all(all, catalog));
    }

    private static SortedMap<ClusterKey, Turn> turns(List<Participant> all, Catalog catalog) {
        Map<String, Queue> queues = new HashMap<>();
        Function<String, Queue> queue = source -> queues.computeIfAbsent(source, Queue::new);
        for (Participant cluster : all) {
            cluster.wanted()
                    .ifPresent(config -> config.sources()
                            .keySet()
                            .forEach(source -> queue.apply(source).addUser()));
            cluster.places().map(queue).forEach(its -> {
                switch (cluster.applied().orElseThrow().phase()) {
                    case STARTING, UPDATING -> its.addAhead(cluster);
                    case FAILED -> its.addFailed();
                    case SKIPPED, DONE -> {
                        // No other cluster waits for this one.
                    }
                }
            });
        }
        SortedMap<ClusterKey, Turn> turns = new TreeMap<>();
        Map<String, RolloutLimits> limits = new HashMap<>();
        for (Participant cluster : all) {
            if (cluster.waits()) {
                RolloutLimits its = limits.computeIfAbsent(
                        cluster.cluster().configRef(), _ -> RolloutLimits.of(cluster.cluster(), catalog));
                List<Queue> itsQueues = cluster.changes().stream().map(queue).toList();
                turns.put(cluster.key(), new Turn(cluster.wanted().orElseThrow(), enqueue(cluster, itsQueues, its)));
            }
        }
        return turns;
    }

    /** Puts a cluster at the end of its queues, and returns what it waits for. A cluster that can't go on is not queued. */
    private static Optional<Condition> enqueue(Participant cluster, List<Queue> queues, RolloutLimits limits) {
        if (!cluster.canBegin()) {
            return Queue.pending(
                    "NotNow",
                    "a change of its ValkeyConfig or ValkeyImage waits while the cluster is "
                            + (cluster.cluster().paused()
                                    ? "paused"
                                    : cluster.cluster().hibernate() ? "hibernating" : "Invalid"));
        }
        List<Queue> binding = cluster.order() == RolloutOrder.IMMEDIATE ? List.of() : queues;
        Optional<Condition> stop =
                binding.stream().flatMap(queue -> queue.stop(limits).stream()).findFirst();
        if (stop.isPresent()) {
            return stop;
        }
        Optional<Condition> delay = binding.stream()
                .flatMap(queue -> queue.delay(cluster, limits).stream())
                .findFirst();
        queues.forEach(queue -> queue.addAhead(cluster));
        return delay;
    }
}
