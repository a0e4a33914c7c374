package com.gomomento.valkey.operator.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.Utilization;
import com.gomomento.valkey.operator.core.observe.Work;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A round is written as its shards. A shard is its primary, and perhaps {@code +} and a replica. A pod is CPU/memory/bandwidth. */
class ThresholdsTest {
    private static final Map<Measure, Integer> OUT =
            Map.of(Measure.CPU, 80, Measure.MEMORY, 80, Measure.BANDWIDTH, 800);
    private static final Map<Measure, Integer> IN = Map.of(Measure.CPU, 30, Measure.BANDWIDTH, 200);
    private static final int ROUNDS_OF_THE_WINDOW = 10;
    private static final String QUIET = "1/1/1 1/1/1 1/1/1";

    private final Autoscaler autoscaler = new Autoscaler();
    private Autoscaling spec = spec(IN);
    private Instant now = Instant.EPOCH;
    private Optional<Instant> lastScale = Optional.empty();

    private static Autoscaling spec(Map<Measure, Integer> scaleIn) {
        return new Autoscaling(
                2,
                4,
                Policy.Thresholds.of(OUT, scaleIn),
                Autoscaling.Timing.THRESHOLD_OUT,
                Autoscaling.Timing.THRESHOLD_IN,
                false);
    }

    private Decision decide(String shards) {
        List<ShardLoad> loads = new ArrayList<>();
        for (String shard : shards.split(" ", -1)) {
            List<PodLoad> pods = new ArrayList<>();
            for (String pod : shard.split("\\+", -1)) {
                double[] values = Stream.of(pod.split("/", -1))
                        .mapToDouble(Double::parseDouble)
                        .toArray();
                NodeName name = new NodeName("shop-" + loads.size() + "-" + pods.size());
                pods.add(new PodLoad(name, pods.isEmpty(), values[0], values[1], values[2]));
            }
            loads.add(new ShardLoad(new ShardId(loads.size()), pods, Work.NONE));
        }
        now = now.plusSeconds(30);
        return autoscaler.decide(spec, loads, lastScale, Optional.empty(), now);
    }

    private String round(String shards) {
        return switch (decide(shards)) {
            case Decision.Change change -> "to " + change.shards();
            case Decision.Hold hold -> hold.cause().name();
            case Decision.Stay _ -> "stay";
        };
    }

    private List<String> rounds(int count, String shards) {
        return Stream.generate(() -> round(shards)).limit(count).distinct().toList();
    }

    @ParameterizedTest
    @CsvSource({
        "79/79/799 79/79/799, stay",
        "80/1/1 60/1/1, to 3",
        "1/60/1 1/80/1, to 3",
        "1/1/800 1/1/600, to 3",
        "100/99/9000 100/99/9000, to 3",
        "40/1/1+100/99/9000 40/1/1+100/99/9000, stay",
        "90/1/1 90/1/1 90/1/1 90/1/1, MAX_SHARDS",
        "100/1/1 20/1/1 20/1/1, HOT_SHARD",
        "1/1/900 1/1/10, HOT_SHARD",
        "1/90/1 1/10/1 1/10/1, HOT_SHARD",
        "1/1/5000 1/1/800 1/1/800, to 4",
        "100/80/1 1/80/1, to 3"
    })
    void theNewestSampleOfAnyPrimaryAddsOneShard(String shards, String decision) {
        assertThat(round(shards)).isEqualTo(decision);
    }

    @ParameterizedTest
    @CsvSource({
        "29/1/199 29/1/199 29/1/199 29/1/199, to 3",
        "1/1/1 1/1/1 30/1/1, stay",
        "1/1/1 1/1/1 1/1/1+1/1/200, stay",
        "1/1/1 1/1/1, MIN_SHARDS",
        "1/60/1 1/60/1 1/60/1, DATA"
    })
    void aWindowInWhichEveryPodIsBelowEveryThresholdRemovesOneShard(String shards, String decision) {
        assertThat(rounds(ROUNDS_OF_THE_WINDOW, shards)).noneMatch(early -> early.startsWith("to"));
        assertThat(round(shards)).isEqualTo(decision);
    }

    @Test
    void onePeakBeginsTheWindowAnew() {
        rounds(ROUNDS_OF_THE_WINDOW, QUIET);
        round("1/1/1 1/1/1+30/1/1 1/1/1");

        assertThat(rounds(ROUNDS_OF_THE_WINDOW, QUIET)).containsExactly("STABILIZATION");
        assertThat(round(QUIET)).isEqualTo("to 2");
    }

    @Test
    void withoutScaleInTheClusterNeverShrinks() {
        spec = spec(Map.of());
        assertThat(rounds(200, QUIET)).containsExactly("stay");
    }

    @Test
    void theCooldownsAreThreeAndFifteenMinutes() {
        lastScale = Optional.of(now);
        assertThat(rounds(5, "90/1/1 90/1/1")).containsExactly("COOLDOWN");
        assertThat(round("90/1/1 90/1/1")).isEqualTo("to 3");

        lastScale = Optional.of(now);
        assertThat(rounds(29, QUIET)).containsExactly("STABILIZATION", "COOLDOWN");
        assertThat(round(QUIET)).isEqualTo("to 2");
    }

    @Test
    void aDecisionNamesThePodTheMeasureAndTheThreshold() {
        assertThat(decide("1/1/700 1/1/850"))
                .isEqualTo(new Decision.Change(
                        3, "bandwidth of pod shop-1-0 is at 850 Mbit/s with a threshold of 800 Mbit/s"));

        rounds(ROUNDS_OF_THE_WINDOW, QUIET);
        assertThat(decide("1/1/1 1/1/1+9/1/1 1/1/1"))
                .isEqualTo(new Decision.Change(
                        2, "CPU of pod shop-1-1 is at 9 % and no pod reaches the threshold of 30 %"));
    }

    @Test
    void bandwidthIsInPlusOutInMegabits() {
        Utilization sample = new Utilization(0, OptionalDouble.of(1), 1, 100, 0, 0, 1_000_000, 1_500_000, now);
        assertThat(PodLoad.of(new NodeName("shop"), true, sample).bandwidthMbps())
                .isEqualTo(20);
    }
}
