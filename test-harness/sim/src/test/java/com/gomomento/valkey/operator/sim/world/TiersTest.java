package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.sim.check.Invariant;
import com.gomomento.valkey.operator.sim.check.Tier;
import com.gomomento.valkey.operator.sim.check.Violation;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tier that is too high would switch checks off, and one that is too low would ask for what no operator can do. */
class TiersTest {
    private static final String SMALL = "seed=1 heal=60000 cluster=cache replicas=1 standalone ";
    private static final int WORLDS = 100;
    private static final int FRESH = 100;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WISH_TEMPLATE@15000/1 KILL_PRIMARY@16000/1                                      | ONE   | 1
            KILL_PRIMARY@15000/1 KILL_PRIMARY@40000/1                                       | ONE   | 2
            WISH_INVALID@14000/2 CRASH_OPERATOR@15000/1 KILL_PRIMARY@30000/1                | ONE   | 2
            KILL_PRIMARY@15000/1 KILL_SERVER@15500/1                                        | TWO   | 2
            TAINT_MACHINES@15000/1 KILL_PRIMARY@19000/1                                     | TWO   | 2
            KILL_PRIMARY@15000/1 CRASH_OPERATOR@15100/1 KILL_SERVER@15200/1                 | THREE | 3
            BY_HAND@15000/1                                                                 | THREE | 1
            KILL_PRIMARY@15000/1 WISH_DELETE@15100/1                                        | THREE | 1
            AT_MOST_TIER_1 KILL_PRIMARY@15000/1 KILL_SERVER@15100/1 WISH_DELETE@15200/1     | ONE   | 2
            AT_MOST_TIER_2 KILL_PRIMARY@15000/1 CRASH_OPERATOR@15100/1 KILL_SERVER@15200/1  | TWO   | 3
            """)
    void theTierCountsTheFaultsThatOverlap(String happenings, Tier tier, int faults) {
        Course.Result result = Course.run(Scenarios.read(SMALL + happenings), false);

        assertThat(result.violation()).isEmpty();
        assertThat(result.tier()).isEqualTo(tier);
        assertThat(result.faults()).isEqualTo(faults);
    }

    @Test
    void anInvariantIsCheckedUpToItsTier() {
        Scenario two = Scenarios.read(SMALL + "KILL_PRIMARY@15000/1 KILL_SERVER@15500/1");

        assertThat(brokenAfter20Seconds(two, Tier.ONE)).isEmpty();
        assertThat(brokenAfter20Seconds(two, Tier.TWO)).isPresent();
    }

    private static Optional<Violation> brokenAfter20Seconds(Scenario scenario, Tier promisedUpTo) {
        return new Experiment(scenario)
                .invariant(models -> new Invariant("Time stands still", models, promisedUpTo) {
                    @Override
                    public void moment() {
                        check(truth().timeline().nowMillis() < 20_000, "time has passed");
                    }
                })
                .run()
                .violation();
    }

    @Test
    @Tag("long")
    void onlyFromTier2OnAClusterMayWaitForTheCommandInItsStatus() {
        Course.Result two = withoutTheOnlyVolume(2);

        assertThat(two.violation()).isEmpty();
        assertThat(two.counters()).containsKey("waited for the command in the status");
        assertThat(withoutTheOnlyVolume(1).violation().map(Violation::invariant))
                .contains("L1 Convergence");
    }

    /** The Kubernetes node stays away for longer than the time limit of L1. */
    private static Course.Result withoutTheOnlyVolume(int faults) {
        World world =
                new World(Scenarios.read("seed=1 heal=20000 SLOW_WHEN_IDLE cluster=cache standalone volumes"), false);
        world.timeline().after(15_000, () -> {
            for (int i = 0; i < faults; i++) {
                world.truth().faults().strike();
            }
            String machine = world.machines().containers().getFirst().machine();
            world.invariants().faultAhead();
            world.machines().cutPower(machine);
            world.timeline()
                    .after(Course.BOUND_MILLIS + 60_000, () -> world.machines().reconnect(machine));
        });
        return Course.run(world);
    }

    @Test
    void manyWorldsOfTier1HitAPrimaryWithAVolume() {
        assertThat(LongStream.rangeClosed(1, 1_000)
                        .mapToObj(seed -> Scenarios.drawInTier(seed, Tier.ONE))
                        .filter(world ->
                                world.clusters().getFirst().data().storage().isPresent())
                        .filter(world -> PrimaryFaults.KINDS.stream().anyMatch(world::has)))
                .hasSizeGreaterThan(150);
    }

    @Test
    void noneOfTheFirstWorldsFails() {
        assertThat(SeedsTest.failures(LongStream.rangeClosed(1, 10), Scenarios::drawInAnyTier))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void mostWorldsHaveOneOrTwoFaultsInAChangeAndNoneFails() {
        List<Course.Result> results = LongStream.rangeClosed(1, WORLDS)
                .parallel()
                .mapToObj(seed -> Course.run(Scenarios.drawInAnyTier(seed), false))
                .toList();

        assertThat(results.stream().map(SeedsTest::failure)).containsOnly("");
        assertThat(results)
                .filteredOn(result -> result.faults() == 1 || result.faults() == 2)
                .hasSizeGreaterThan(WORLDS / 2);
        assertThat(times(results, "fault in a change")).isGreaterThan(times(results, "fault in a calm"));
        assertThat(results).extracting(Course.Result::tier).contains(Tier.values());
    }

    private static long times(List<Course.Result> results, String what) {
        return results.stream()
                .mapToLong(result -> result.counters().getOrDefault(what, 0L))
                .sum();
    }

    /** CI takes the first seed from the commit's hash. Fresh worlds of tier 3 run nightly. */
    @ParameterizedTest
    @CsvSource({"ONE", "TWO"})
    @Tag("fresh")
    void noFreshWorldFails(Tier tier) {
        long first = Long.getLong("sim.from", WORLDS + 1);
        System.out.println("repeat the fresh worlds with: ./dev sim --tier " + tier.number() + " --seeds " + FRESH / 2
                + " --from " + first);

        assertThat(SeedsTest.failures(
                        LongStream.range(first, first + FRESH / 2), seed -> Scenarios.drawInTier(seed, tier)))
                .isEmpty();
    }
}
