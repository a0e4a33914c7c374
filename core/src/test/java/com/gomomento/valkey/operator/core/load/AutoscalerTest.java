package com.gomomento.valkey.operator.core.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.Work;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AutoscalerTest {
    private static final Autoscaling.Timing AT_ONCE = new Autoscaling.Timing(Duration.ZERO, Duration.ZERO);
    private final Autoscaler autoscaler = new Autoscaler();
    private Autoscaling spec = spec(AT_ONCE, false);
    private Instant now = Instant.EPOCH;
    private Optional<Instant> lastScale = Optional.empty();

    private static Autoscaling spec(Autoscaling.Timing timing, boolean disabled) {
        return new Autoscaling(2, 6, Policy.Targets.of(Map.of(Measure.CPU, 60)), timing, timing, disabled);
    }

    private String round(String cpus, double memory) {
        List<ShardLoad> loads = new ArrayList<>();
        Stream.of(cpus.split(" "))
                .forEach(cpu -> loads.add(Loads.shard(loads.size(), Double.parseDouble(cpu), memory, Work.NONE)));
        now = now.plusSeconds(30);
        return switch (autoscaler.decide(spec, loads, lastScale, Optional.empty(), now)) {
            case Decision.Change change -> "to " + change.shards();
            case Decision.Hold hold -> hold.cause().name();
            case Decision.Stay _ -> "stay";
        };
    }

    @ParameterizedTest
    @CsvSource({
        "65 65 65, 10, stay",
        "67 67 67, 10, to 4",
        "100 100 100, 10, to 5",
        "99 99 99 99 99, 10, to 6",
        "99 99 99 99 99 99, 10, MAX_SHARDS",
        "30 30 30, 10, stay",
        "29 29 29, 10, to 2",
        "1 1 40, 10, stay",
        "1 1, 10, MIN_SHARDS",
        "1 1 1, 50, DATA",
        "1 1 1 1 1 1, 40, to 4",
        "100 40, 10, HOT_SHARD",
        "100 1 1 1, 10, HOT_SHARD"
    })
    void tracksATargetOfSixty(String cpus, double memory, String decision) {
        assertThat(round(cpus, memory)).isEqualTo(decision);
    }

    @Test
    void aHighTargetIsNotHiddenByTheTolerance() {
        spec = new Autoscaling(
                1, 6, Policy.Targets.of(Map.of(Measure.CPU, 60, Measure.MEMORY, 95)), AT_ONCE, AT_ONCE, false);
        assertThat(round("0 0", 99)).isEqualTo("to 3");
    }

    @Test
    void neverScalesInIfDisabled() {
        spec = spec(AT_ONCE, true);
        assertThat(round("1 1 1", 1)).isEqualTo("DISABLED");
    }

    @Test
    void takesTheSmallestStepThatTheWholeWindowAskedFor() {
        spec = spec(Autoscaling.Timing.OUT, false);
        assertThat(Stream.of("99 99", "99 99", "60 60", "99 99", "70 70", "99 99")
                        .map(cpus -> round(cpus, 1)))
                .containsExactly("STABILIZATION", "STABILIZATION", "stay", "STABILIZATION", "STABILIZATION", "to 3");
    }

    @ParameterizedTest
    @ValueSource(ints = {3600, -3600})
    void timeWithoutSamplesDoesNotCount(int jump) {
        spec = spec(Autoscaling.Timing.OUT, false);
        round("99 99", 1);
        round("99 99", 1);
        now = now.plusSeconds(jump);
        assertThat(round("99 99", 1)).isEqualTo("STABILIZATION");
    }

    @Test
    void waitsForTheCooldown() {
        spec = spec(new Autoscaling.Timing(Duration.ZERO, Duration.ofSeconds(60)), false);
        lastScale = Optional.of(now);
        assertThat(List.of(round("99 99", 1), round("99 99", 1))).containsExactly("COOLDOWN", "to 4");
    }
}
