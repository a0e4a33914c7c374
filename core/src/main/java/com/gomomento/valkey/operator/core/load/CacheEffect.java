package com.gomomento.valkey.operator.core.load;

import java.util.List;
import java.util.Optional;

/**
 * Judges shards that were added for the memory of a full cache. They always help at first, because they divide its keys. But a cache that
 * fills whatever it gets would pass its target again after each step. A scale-out is never held back if the servers may refuse writes.
 */
final class CacheEffect {

    /** Evictions keep a cache just below {@code maxmemory}. */
    private static final double FULL = 95;

    /** This many rounds are six hours. Memory that needs longer to fill up counts as data that grows. */
    private static final int HORIZON = 720;

    private CacheEffect() {}

    /** Notes that shards are added. A step for memory is taken only without an objection, so it ends an earlier finding. */
    static Findings begin(Findings findings, List<ShardLoad> loads, boolean forMemory) {
        if (LoadHistory.work(loads).evicts() && used(loads) >= FULL) {
            return findings.withFullCacheShards(Optional.of(loads.size()));
        }
        return findings.withFullCacheShards(forMemory ? Optional.empty() : findings.fullCacheShards());
    }

    /** Says why memory adds no shard, as a clause. Empty if it may. {@code field} is the one that asks for the shard. */
    static Optional<String> objection(Findings findings, List<ShardLoad> loads, LoadHistory history, String field) {
        return findings.fullCacheShards()
                .filter(shards ->
                        shards < loads.size() && LoadHistory.work(loads).evicts() && mayFillUp(loads, history))
                .map(shards -> "this cache was full before it grew from " + shards + " to " + loads.size()
                        + " shards, and fills up again;"
                        + " no shard is added while it does, because it makes room by evicting keys;"
                        + " remove " + field + ", and choose its size with minShards");
    }

    private static boolean mayFillUp(List<ShardLoad> loads, LoadHistory history) {
        return used(loads) >= FULL
                || history.size() < LoadHistory.FEW
                || history.trend(CacheEffect::used).after(HORIZON) >= FULL;
    }

    private static double used(List<ShardLoad> loads) {
        return LoadHistory.mean(loads, ShardLoad::memoryPercent);
    }
}
