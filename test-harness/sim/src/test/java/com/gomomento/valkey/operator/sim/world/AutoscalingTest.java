package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.load.Measure;
import com.gomomento.valkey.operator.core.load.Policy;
import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.check.ScalesByTheRules;
import com.gomomento.valkey.operator.sim.check.Violation;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener.Verb;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both policies of autoscaling run beside all other features. */
class AutoscalingTest {

    @Test
    @Tag("long")
    void bothPoliciesGrowAndShrinkClustersAmongFaults() {
        Stream<Scenario> worlds = LongStream.iterate(11_000_000, seed -> seed + 1)
                .mapToObj(seed -> seed % 4 == 0 ? Scenarios.drawMixed(seed) : Scenarios.drawInAnyTier(seed))
                .filter(world -> world.has(Trait.AUTOSCALING)
                        && !world.clusters().getFirst().reach().isStandalone())
                .limit(40);

        assertThat(SeedsTest.countedWithoutFailure(worlds))
                .contains(
                        "scaled out by Targets",
                        "scaled in by Targets",
                        "scaled out by Thresholds",
                        "scaled in by Thresholds");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5 | 6 | false | beyond its bounds
            2 | 4 | false | in one step
            3 | 2 | false | without scaleIn
            2 | 3 | true  | while it is paused
            2 | 3 | false | inside a cooldown
            """)
    void aChangeAgainstTheRulesIsNoticed(int from, int to, boolean paused, String sentence) {
        World world = new World(Scenarios.read("seed=1 heal=0 AUTOSCALING cluster=cache"), false);
        ScalesByTheRules rules = world.loads().orElseThrow().rules();
        rules.wrote(Verb.UPDATE, cluster(from - 1, false), cluster(from, false));

        assertThatThrownBy(() -> rules.wrote(Verb.UPDATE, cluster(from, paused), cluster(to, paused)))
                .isInstanceOf(Violation.class)
                .hasMessageContaining(sentence);
    }

    private static Stored cluster(int shards, boolean paused) {
        Autoscaling autoscaling = new Autoscaling(
                1,
                5,
                Policy.Thresholds.of(Map.of(Measure.CPU, 80), Map.of()),
                Autoscaling.Timing.THRESHOLD_OUT,
                Autoscaling.Timing.THRESHOLD_IN,
                false);
        Content.Cluster content = new Content.Cluster(
                new Content.Spec("config", 1, 0, new TreeMap<>(), paused).sized(1, Optional.of(autoscaling)),
                1,
                Optional.of(Timeline.BEGINNING),
                Optional.empty(),
                Optional.of(new Scale(shards, Optional.empty())));
        return new Stored(
                ObjectKey.cluster(new ClusterKey("shop", "cache")),
                "uid",
                1,
                Optional.empty(),
                Timeline.BEGINNING,
                Optional.empty(),
                content);
    }
}
