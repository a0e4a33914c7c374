package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.model.ShardId;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.DoublePredicate;

/** Recognizes a shard that is busy with its own keys, so that more shards would not help it. */
final class HotShard {

    /** A shard with this many times the usual load has it for its own keys, and not for the size of the cluster. */
    private static final double UNEVEN = 1.5;

    private HotShard() {}

    static boolean isFarAbove(double value, double usual) {
        return value > UNEVEN * usual;
    }

    /** Returns the usual load. Of two middle values it takes the lower, so that one of two shards can be hot. */
    static double median(double[] ofShards) {
        double[] sorted = ofShards.clone();
        Arrays.sort(sorted);
        return sorted[(sorted.length - 1) / 2];
    }

    static double median(Map<ShardId, Double> values) {
        return median(values.values().stream().mapToDouble(Double::doubleValue).toArray());
    }

    /** Names the busiest shard, if its load is too high and far above the usual one. */
    static Optional<String> sentence(Measure measure, SortedMap<ShardId, Double> values, DoublePredicate tooHigh) {
        double usual = median(values);
        return values.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .filter(shard -> tooHigh.test(shard.getValue()) && isFarAbove(shard.getValue(), usual))
                .map(shard -> measure.word() + " of shard " + shard.getKey().index() + " is at "
                        + measure.text(shard.getValue()) + " while others are at " + measure.text(usual)
                        + "; no shard is added for it, because a key or a hash tag can't be divided;"
                        + " spread its keys or raise resources");
    }
}
