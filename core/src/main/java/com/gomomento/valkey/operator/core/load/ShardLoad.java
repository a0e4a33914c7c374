package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.Work;
import java.util.List;

/**
 * How busy one shard is.
 *
 * @param shard the shard's index
 * @param pods those that have a sample
 * @param work of all its pods together, per second
 */
public record ShardLoad(ShardId shard, List<PodLoad> pods, Work work) {

    /** Copies the list. */
    public ShardLoad {
        pods = List.copyOf(pods);
    }

    /** Returns the CPU of the busiest pod, because clients may read from replicas. */
    double cpuPercent() {
        return highest(Measure.CPU, true);
    }

    double memoryPercent() {
        return ofPrimary(Measure.MEMORY);
    }

    /** Returns 0 while no primary has a sample. */
    double ofPrimary(Measure measure) {
        return highest(measure, false);
    }

    private double highest(Measure measure, boolean withReplicas) {
        double highest = 0;
        for (PodLoad pod : pods) {
            if (withReplicas || pod.primary()) {
                highest = Math.max(highest, pod.value(measure));
            }
        }
        return highest;
    }
}
