package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.world.Scenario.ClusterPlan;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Machines lose their kubelets, and at times the way to them, too: Kubernetes tells pods to end whose servers go on serving. Drawn
 * worlds meet that seldom, so that these meet it nearly always.
 */
@Tag("long")
class StuckKubeletTest {

    private static final int WORLDS = 100;
    private static final long HEAL_MILLIS = 110_000;

    @Test
    void whatLivesIsNeitherGivenUpNorReplacedByNothing() {
        List<String> failures = LongStream.range(0, WORLDS)
                .parallel()
                .mapToObj(seed -> Course.run(scenario(seed), false))
                .flatMap(result -> result.violation().stream()
                        .map(violation -> "world " + result.scenario().seed() + ": " + violation.getMessage()))
                .toList();
        assertThat(failures).isEmpty();
    }

    private static Scenario scenario(long seed) {
        Dice dice = new Dice(seed);
        ClusterPlan cluster =
                new ClusterPlan(new ClusterKey("shop", "cache"), "9.1.2", 1 + dice.below(3), dice.below(2));
        List<Happening> happenings = List.of(
                new Happening(15_000, Happening.Kind.CUT_MACHINE, dice.next()),
                new Happening(16_000, Happening.Kind.CUT_MACHINE, dice.next()),
                new Happening(dice.between(45_000, 65_000), Happening.Kind.KILL_SERVER, dice.next()));
        return new Scenario(seed, 1, 4, List.of(cluster), happenings, HEAL_MILLIS);
    }
}
