package com.gomomento.valkey.operator.core.model;

/** Position of a shard in the cluster's spec, from 0. */
public record ShardId(int index) implements Comparable<ShardId> {

    /** Refuses a negative index. */
    public ShardId {
        Check.atLeast("shard index", 0, index);
    }

    @Override
    public int compareTo(ShardId other) {
        return Integer.compare(index, other.index);
    }
}
