package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.Work;

/**
 * How busy one shard is.
 *
 * @param shard the shard's index
 * @param cpuPercent of its busiest node, because clients may read from replicas; 0 or more
 * @param memoryPercent of its primary; 0 or more
 * @param work of all its nodes together, per second
 */
public record ShardLoad(ShardId shard, double cpuPercent, double memoryPercent, Work work) {}
