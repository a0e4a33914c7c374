package com.gomomento.valkey.operator.core.load;

import com.gomomento.valkey.operator.core.model.ShardId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One measure of all pods, compared with its thresholds. It asks for one shard more or less.
 *
 * @param sentence names the pod that decides
 */
record ThresholdMetric(Measure measure, int shards, String sentence, Optional<String> hotShard) implements Metric {

    /** Returns empty if the measure neither reaches its threshold of {@code scaleOut} nor has one of {@code scaleIn}. */
    static Optional<Metric> of(Measure measure, Policy.Thresholds thresholds, List<ShardLoad> loads) {
        return Optional.ofNullable(thresholds.scaleOut().get(measure))
                .flatMap(threshold -> scaleOut(measure, threshold, loads))
                .or(() -> Optional.ofNullable(thresholds.scaleIn().get(measure))
                        .map(threshold -> scaleIn(measure, threshold, loads)));
    }

    private static Optional<Metric> scaleOut(Measure measure, int threshold, List<ShardLoad> loads) {
        SortedMap<ShardId, Double> primaries = new TreeMap<>();
        loads.forEach(load -> primaries.put(load.shard(), load.ofPrimary(measure)));
        double usual = HotShard.median(primaries);
        List<PodLoad> reached = pods(loads)
                .filter(pod -> pod.primary() && pod.value(measure) >= threshold)
                .sorted(by(measure).reversed())
                .toList();
        if (reached.isEmpty()) {
            return Optional.empty();
        }
        Optional<PodLoad> divisible = reached.stream()
                .filter(pod -> !HotShard.isFarAbove(pod.value(measure), usual))
                .findFirst();
        return Optional.of(new ThresholdMetric(
                measure,
                loads.size() + (divisible.isPresent() ? 1 : 0),
                load(measure, divisible.orElse(reached.getFirst())) + " with a threshold of " + measure.text(threshold),
                HotShard.sentence(measure, primaries, value -> value >= threshold)));
    }

    private static Metric scaleIn(Measure measure, int threshold, List<ShardLoad> loads) {
        PodLoad busiest = pods(loads).max(by(measure)).orElseThrow();
        return new ThresholdMetric(
                measure,
                busiest.value(measure) < threshold ? Math.max(1, loads.size() - 1) : loads.size(),
                load(measure, busiest) + " and no pod reaches the threshold of " + measure.text(threshold),
                Optional.empty());
    }

    @Override
    public String memoryField() {
        return "scaleOut.memoryPercent";
    }

    private static Stream<PodLoad> pods(List<ShardLoad> loads) {
        return loads.stream().flatMap(load -> load.pods().stream());
    }

    private static Comparator<PodLoad> by(Measure measure) {
        return Comparator.comparingDouble(pod -> pod.value(measure));
    }

    private static String load(Measure measure, PodLoad pod) {
        return measure.word() + " of pod " + pod.name() + " is at " + measure.text(pod.value(measure));
    }
}
