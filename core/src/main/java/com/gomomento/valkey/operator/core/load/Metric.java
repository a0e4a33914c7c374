package com.gomomento.valkey.operator.core.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One measure of all shards in one round, as a {@link Policy} judges it. */
sealed interface Metric permits TargetMetric, ThresholdMetric {

    /** Returns the metrics that the policy has something to say about. */
    static List<Metric> of(Policy policy, List<ShardLoad> loads, LoadHistory history) {
        List<Metric> metrics = new ArrayList<>();
        switch (policy) {
            case Policy.Targets targets ->
                targets.scaleOut()
                        .forEach((measure, target) -> metrics.add(TargetMetric.of(
                                measure,
                                target,
                                loads,
                                measure == Measure.CPU ? ShardLoad::cpuPercent : ShardLoad::memoryPercent,
                                history)));
            case Policy.Thresholds thresholds -> {
                for (Measure measure : Measure.values()) {
                    ThresholdMetric.of(measure, thresholds, loads).ifPresent(metrics::add);
                }
            }
        }
        return metrics;
    }

    Measure measure();

    /** Returns how many shards this metric asks for, 1 or more. */
    int shards();

    /** Returns the field of {@code spec.autoscaling} with which this metric's policy adds shards for memory. */
    String memoryField();

    /** Says how high the load is. */
    String sentence();

    /** Names the hottest shard, if one is far busier than the others, and too busy. */
    Optional<String> hotShard();
}
