package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds in which primaries end, or seem to, much more often than in those of {@link SeedsTest}. */
@Tag("long")
class DeadPrimariesTest {
    @Test
    void replicasArePromotedInEveryWayAndNoInvariantBreaks() {
        assertThat(Themes.run(
                        80,
                        Happening.Kind.KILL_SERVER,
                        Happening.Kind.KILL_SERVER,
                        Happening.Kind.KILL_MAJORITY,
                        Happening.Kind.DELETE_POD,
                        Happening.Kind.FALSE_ALARM,
                        Happening.Kind.CRASH_IN_WRITE,
                        Happening.Kind.COMMAND_LOSSES))
                .contains(
                        "said primary has ended, issued FAILOVER FORCE on replica",
                        "said no quorum — issued TAKEOVER on replica",
                        "said pod of primary is being deleted, failover to replica");
    }

    /** Four clusters stand for a large fleet, whose first steps wait for 10 s. */
    @Test
    void primariesAreProtectedBeforeTheFirstStepsAfterARestart() {
        List<Scenario.ClusterPlan> clusters = IntStream.range(0, RolloutScenarios.LEAST_CLUSTERS)
                .mapToObj(i -> new Scenario.ClusterPlan(new ClusterKey("shop", "cache" + i), "9.1.2", 3, 1))
                .toList();
        Set<String> counted = new HashSet<>();
        for (long seed = 1; seed <= 3; seed++) {
            List<Happening> happenings = List.of(
                    new Happening(30_500, Happening.Kind.KILL_SERVER, seed + 100),
                    new Happening(34_000, Happening.Kind.FALSE_ALARM, seed),
                    new Happening(35_000, Happening.Kind.KILL_SERVER, seed),
                    new Happening(36_000, Happening.Kind.KILL_SERVER, -seed));
            World world = new World(new Scenario(seed, 1, 3, clusters, happenings, 40_000), false);
            world.timeline().after(30_000, () -> world.operators().getFirst().crash(2_000));

            Course.Result result = Course.run(world);

            assertThat(result.violation()).isEmpty();
            counted.addAll(result.counters().keySet());
        }
        assertThat(counted)
                .contains(
                        "said connection to primary ended, nothing more to do",
                        "said primary has ended, issued FAILOVER FORCE on replica");
    }

    @Test
    void falseAlarmsPromoteNobody() {
        assertThat(Themes.run(30, Happening.Kind.FALSE_ALARM))
                .contains("said connection to primary ended, nothing more to do")
                .doesNotContain(
                        "said primary has ended, issued FAILOVER FORCE on replica",
                        "said no quorum — issued TAKEOVER on replica");
    }
}
