package com.gomomento.valkey.operator.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.check.Violation;
import com.gomomento.valkey.operator.sim.world.Course;
import com.gomomento.valkey.operator.sim.world.Scenario;
import com.gomomento.valkey.operator.sim.world.Scenarios;
import com.gomomento.valkey.operator.sim.world.Trace;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ShrinkerTest {

    @Test
    void onlyWhatTheSameInvariantNeedsStays() {
        Scenario large = Scenarios.read("""
                seed=5 heal=60000 operators=2 machines=4 NOTES TRIALS
                cluster=cache version=8.1.1 shards=4 replicas=2 volumes network backups=WAIT every=12 bootstrap=import
                cluster=queue version=8.1.1 standalone volumes
                WISH_USERS@0/1 WISH_TEMPLATE@15000/2 KILL_SERVER@16000/3 POWER_CUT@17000/4 KILL_SERVER@18000/5""");

        Course.Result small = Shrinker.shrink(run(large), ShrinkerTest::run);

        assertThat(Scenarios.write(small.scenario()))
                .isEqualTo("seed=5 heal=60000 NOTES cluster=cache shards=2 volumes POWER_CUT@17000/4");
    }

    /** A power cut breaks one invariant if the world has what the bug needs, and another one if not. */
    private static Course.Result run(Scenario world) {
        String words = Scenarios.write(world);
        Scenario.ClusterPlan first = world.clusters().getFirst();
        boolean hasTheBug = words.contains("NOTES")
                && first.shards() >= 2
                && first.data().storage().isPresent();
        Optional<Violation> violation = words.contains("POWER_CUT")
                ? Optional.of(new Violation(hasTheBug ? "This" : "Another", "is broken"))
                : Optional.empty();
        return new Course.Result(world, violation, 0, 0, new Trace(new Timeline(), false), Map.of(), new TreeMap<>());
    }
}
