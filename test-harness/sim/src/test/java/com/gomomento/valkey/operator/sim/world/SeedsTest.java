package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Worlds full of faults. A failure names its seed; {@code ./dev sim --worlds KIND --seed S --trace} shows its history. The kind is
 * {@code sharded} unless the name of the test says otherwise. */
class SeedsTest {

    /** The seeds up to this one run in the short part of the tests. */
    private static final long LAST_OF_SHORT = 3;

    /** Beside the tests on real parts, a third of the random seeds and of the probes run.  */
    private static final boolean SAMPLE = "sample".equals(System.getProperty("sim.extent"));

    private static final long LAST = SAMPLE ? 600 : 1_780;

    /** Every probe of a journey would take minutes; all of them are run by {@code ./dev sim --probe}. */
    private static final int STRIDE = SAMPLE ? 51 : 17;

    static String failure(Course.Result result) {
        return result.violation()
                .map(violation -> "seed " + result.scenario().seed() + " in " + result.tier() + ": "
                        + violation.getMessage()
                        + (result.scenario().probe().isPresent()
                                ? ""
                                : "\n  shrink it: ./dev sim --world '" + Scenarios.write(result.scenario()) + "'"))
                .orElse("");
    }

    /** Runs the worlds, asserts that none fails, and returns the names of all that they have counted. */
    static List<String> countedWithoutFailure(Stream<Scenario> worlds) {
        List<Course.Result> results = worlds.toList().parallelStream()
                .map(world -> Course.run(world, false))
                .toList();
        assertThat(results.stream().map(SeedsTest::failure)).containsOnly("");
        return results.stream()
                .flatMap(result -> result.counters().keySet().stream())
                .toList();
    }

    private static List<String> failures(LongStream seeds) {
        return failures(seeds, Scenarios::draw);
    }

    static List<String> failures(LongStream seeds, LongFunction<Scenario> worlds) {
        return seeds.parallel()
                .mapToObj(seed -> failure(Course.run(worlds.apply(seed), false)))
                .filter(failure -> !failure.isEmpty())
                .toList();
    }

    @Test
    void noneOfTheFirstSeedsFails() {
        assertThat(failures(LongStream.rangeClosed(1, LAST_OF_SHORT))).isEmpty();
    }

    @Test
    @Tag("long")
    void noneOfTheOtherSeedsFails() {
        assertThat(failures(LongStream.rangeClosed(LAST_OF_SHORT + 1, LAST))).isEmpty();
    }

    @Test
    @Tag("long")
    void noneOfTheFirstStandaloneAndExternalSeedsFails() {
        assertThat(failures(LongStream.rangeClosed(1, 15), Scenarios::drawStandalone))
                .isEmpty();
        assertThat(failures(LongStream.rangeClosed(1, 5), Scenarios::drawExternal))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void noneOfTheOtherStandaloneAndExternalSeedsFails() {
        assertThat(failures(LongStream.rangeClosed(500, 700), Scenarios::drawStandalone))
                .isEmpty();
        assertThat(failures(LongStream.rangeClosed(6, 60), Scenarios::drawExternal))
                .isEmpty();
    }

    /** In 10 and 16, an operator opened a server to clients during a restore, because the server had outlived its pod. 5 broke S4. */
    @Test
    @Tag("long")
    void noneOfTheFirstSeedsWithBackupsFails() {
        assertThat(failures(LongStream.of(1, 5, 10, 16), Scenarios::drawBackups))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void noneOfTheOtherSeedsWithBackupsFails() {
        assertThat(Themes.run(120, seed -> Scenarios.drawBackups(seed + 20)))
                .containsAll(Stream.of("Take", "Delete", "Restore", "Refill", "Import")
                        .flatMap(job -> Stream.of("mover " + job + " COMPLETED", "mover " + job + " FAILED"))
                        .toList());
    }

    @Test
    @Tag("long")
    void noneOfTheSeedsWithJournalsFails() {
        assertThat(Themes.run(80, seed -> Scenarios.drawBackups(seed + 11_400_000)))
                .contains("mover Standby COMPLETED", "mover RefillFromJournal COMPLETED", "mover Journal FAILED");
    }

    @Test
    @Tag("long")
    void noneOfTheFirstSeedsWithVolumesFails() {
        assertThat(failures(LongStream.rangeClosed(1, 4), Scenarios::drawVolumes))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void noneOfTheOtherSeedsWithVolumesFails() {
        assertThat(Themes.run(120, seed -> Scenarios.drawVolumes(seed + 4)))
                .contains("start from a volume", "start with open slots", "read a torn end", "read BLANK");
    }

    @Test
    @Tag("long")
    void noneOfTheFirstSeedsWithRolloutsFails() {
        assertThat(failures(LongStream.rangeClosed(1, 4), Scenarios::drawRollouts))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void noneOfTheOtherSeedsWithRolloutsFails() {
        assertThat(failures(LongStream.rangeClosed(5, 40), Scenarios::drawRollouts))
                .isEmpty();
    }

    static Stream<String> journeys() {
        return Journeys.all().keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("journeys")
    @Tag("long")
    void noProbeAtAnyStepOfAJourneyDoesHarm(String name) {
        Scenario journey = Objects.requireNonNull(Journeys.all().get(name));
        for (Probe.Kind kind : Probe.Kind.values()) {
            long step = 1;
            boolean reached = true;
            while (reached) {
                Course.Result result = Course.run(journey.with(new Probe(kind, step)), false);
                assertThat(failure(result)).as(kind + " at step " + step).isEmpty();
                reached = result.counters().containsKey("probed " + kind);
                step += STRIDE;
            }
            assertThat(step).as("steps of " + name).isGreaterThan(2L * STRIDE);
        }
    }
}
