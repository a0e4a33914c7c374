package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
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

    /** The seeds up to this one run in the short part of the tests, too. */
    private static final long LAST_OF_SHORT = 34;

    /** Beside the tests on real parts, a third of the random seeds and of the probes run.  */
    private static final boolean SAMPLE = "sample".equals(System.getProperty("sim.extent"));

    private static final long LAST = SAMPLE ? 600 : 1_780;

    /** Every probe of a journey would take minutes; all of them are run by {@code ./dev sim --probe}. */
    private static final int STRIDE = SAMPLE ? 51 : 17;

    private static String failure(Course.Result result) {
        return result.violation()
                .map(violation -> "seed " + result.scenario().seed() + ": " + violation.getMessage())
                .orElse("");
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
    void noSeedThatOnceFailedFailsAgain() throws IOException {
        assertThat(failures(keptSeeds("/kept-seeds.txt"))).isEmpty();
    }

    @Test
    void noneOfTheFirstStandaloneAndExternalSeedsFails() {
        assertThat(failures(LongStream.rangeClosed(1, 15), Scenarios::drawStandalone))
                .isEmpty();
        assertThat(failures(LongStream.rangeClosed(1, 5), Scenarios::drawExternal))
                .isEmpty();
    }

    /** In 661, an operator promoted a second replica, because the first had answered it just before its own promotion. In 518, a server whose pod was gone was taken to have the memory of a spec that had grown since. In 618, a replica took over beside a silent sibling with more data. */
    @Test
    @Tag("long")
    void noStandaloneSeedThatOnceFailedFailsAgain() {
        assertThat(failures(LongStream.of(518, 618, 661), Scenarios::drawStandalone))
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
    void noneOfTheFirstSeedsWithBackupsFails() {
        assertThat(failures(LongStream.of(1, 5, 10, 16), Scenarios::drawBackups))
                .isEmpty();
    }

    /**
     * In the first two, the user gave up a refill, and an open server got the slots while the status still had the refill. In 990200096,
     * a replica took over with too low an epoch, and a new pod in its shard held up the cure.
     */
    @Test
    @Tag("long")
    void noSeedWithBackupsThatOnceFailedFailsAgain() {
        assertThat(failures(LongStream.of(880000032, 880000088, 990200096), Scenarios::drawBackups))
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
    void noneOfTheFirstSeedsWithVolumesFails() {
        assertThat(failures(LongStream.rangeClosed(1, 4), Scenarios::drawVolumes))
                .isEmpty();
    }

    /** In 378 a shard was formed empty beside a usable volume, and in 551 retention deleted a backup that was newer than the volume. In 71 a shard started from a volume with another shard's data. In 408 two operators left a pod whose claim did not exist. In 880000054 a primary handed over while the other shard was not back yet. In 25 two operators overwrote the note of a claim. */
    @Test
    @Tag("long")
    void noSeedWithVolumesThatOnceFailedFailsAgain() {
        assertThat(failures(LongStream.of(25, 71, 351, 378, 408, 551, 880_000_054), Scenarios::drawVolumes))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void noneOfTheOtherSeedsWithVolumesFails() {
        assertThat(Themes.run(120, seed -> Scenarios.drawVolumes(seed + 4)))
                .contains("start from a volume", "start with open slots", "read a torn end", "read BLANK");
    }

    @Test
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

    static LongStream keptSeeds(String resource) throws IOException {
        try (InputStream file = Objects.requireNonNull(SeedsTest.class.getResourceAsStream(resource))) {
            List<String> seeds = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.replaceAll("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .toList();
            return Turns.ofThisShare(seeds).mapToLong(Long::parseLong);
        }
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
