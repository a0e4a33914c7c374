package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.Work;
import java.util.List;

/** Shards without replicas and without traffic. */
final class Loads {
    private Loads() {}

    static ShardLoad shard(int index, double cpuPercent, double memoryPercent, Work work) {
        PodLoad primary = new PodLoad(new NodeName("pod-" + index), true, cpuPercent, memoryPercent, 0);
        return new ShardLoad(new ShardId(index), List.of(primary), work);
    }
}
