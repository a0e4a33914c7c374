package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.model.ShardId;
import java.util.Collection;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * The CPU or memory of all shards, compared with its target.
 *
 * @param target percent, 1 to 100
 * @param percents by shard; not empty
 * @param coming the average that is expected when new shards could serve, if shards are needed and a trend tells how many
 */
record TargetMetric(Measure measure, int target, SortedMap<ShardId, Double> percents, OptionalDouble coming)
        implements Metric {

    /** Load within a tenth above the target adds no shard, as with a HorizontalPodAutoscaler. */
    private static final double TOLERANCE = 1.1;

    /** A full or saturated server stays just below 100 %, so no tolerance reaches beyond this. */
    static final double FULL = 97;

    /** After a scale-in, load stays below this share of the target. So it has to grow by half before shards come back. */
    private static final double HEADROOM = 0.75;

    /** This many rounds are five minutes. Fewer rounds show no trend. */
    private static final int ROUNDS_OF_A_TREND = 10;

    /** This many rounds are four minutes, which cover the stabilization window and a resharding. */
    private static final int ROUNDS_AHEAD = 8;

    static TargetMetric of(Measure measure, int target, List<ShardLoad> loads, ToDoubleFunction<ShardLoad> percent) {
        SortedMap<ShardId, Double> percents = new TreeMap<>();
        loads.forEach(load -> percents.put(load.shard(), percent.applyAsDouble(load)));
        return new TargetMetric(measure, target, percents, OptionalDouble.empty());
    }

    /**
     * Returns the metric with a forecast. Load that has been above the target for minutes has only the tolerance left. If its rise and its scatter
     * are about to use that up, shards are needed now, because they take minutes to come.
     */
    static TargetMetric of(
            Measure measure,
            int target,
            List<ShardLoad> loads,
            ToDoubleFunction<ShardLoad> percent,
            LoadHistory history) {
        TargetMetric now = of(measure, target, loads, percent);
        if (history.size() < ROUNDS_OF_A_TREND || now.average() * TOLERANCE < target) {
            return now;
        }
        Trend trend = history.trend(round -> now.average(values(round, percent)));
        double expected = trend.after(ROUNDS_AHEAD);
        boolean soon = trend.exceeds(target) && expected + 2 * trend.scatter() > now.limit();
        // A sample that is high by chance says that shards are needed, but the trend says better how many.
        boolean explained = now.average() > now.limit() ? now.average() < trend.level() + 3 * trend.scatter() : soon;
        double coming = Math.min(expected, Math.max(now.average(), now.limit()));
        return explained ? new TargetMetric(measure, target, now.percents, OptionalDouble.of(coming)) : now;
    }

    @Override
    public int shards() {
        int now = percents.size();
        if (average() > limit() || coming.isPresent()) {
            return Math.max(now + 1, (int) Math.ceil(now * coming.orElseGet(this::average) / target));
        }
        // The busiest shard gets its part of the slots, too.
        return Math.min(now, (int) (now * Collections.max(percents.values()) / (HEADROOM * target)) + 1);
    }

    @Override
    public String memoryField() {
        return "targetMemoryPercent";
    }

    @Override
    public String sentence() {
        return measure.word() + " is at " + Math.round(average()) + " % with a target of " + target + " %"
                + (coming.isPresent() && average() <= limit()
                        ? " and is about to pass " + Math.round(limit()) + " %"
                        : "");
    }

    @Override
    public Optional<String> hotShard() {
        return HotShard.sentence(measure, percents, percent -> percent > limit());
    }

    private double average() {
        return average(values(percents.values(), Double::doubleValue));
    }

    /** Returns the average, in which a hot shard counts as the median. */
    private double average(double[] ofShards) {
        double usual = HotShard.median(ofShards);
        DoubleSummaryStatistics all = new DoubleSummaryStatistics();
        for (double percent : ofShards) {
            all.accept(isHot(percent, usual) ? usual : percent);
        }
        return all.getAverage();
    }

    private boolean isHot(double percent, double usual) {
        return percent > limit() && HotShard.isFarAbove(percent, usual);
    }

    private static <T> double[] values(Collection<T> shards, ToDoubleFunction<T> percent) {
        return shards.stream().mapToDouble(percent).toArray();
    }

    private double limit() {
        return Math.min(FULL, TOLERANCE * target);
    }
}
