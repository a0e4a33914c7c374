package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.model.ShardId;

/**
 * How busy one shard is.
 *
 * @param shard which one
 * @param cpuPercent of its busiest node, because clients may read from replicas; 0 or more
 * @param memoryPercent of its primary; 0 or more
 */
public record ShardLoad(ShardId shard, double cpuPercent, double memoryPercent) {}
