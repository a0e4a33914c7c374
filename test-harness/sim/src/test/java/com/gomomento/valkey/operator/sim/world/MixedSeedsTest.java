package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds in which all features meet. A failure names its seed; {@code ./dev sim --seed S --trace} shows its history. */
class MixedSeedsTest {
    /** The seeds up to this one run in the short part of the tests. */
    private static final int LAST_OF_SHORT = 5;

    private static final int OTHERS = 120;
    private static final int FRESH = 100;

    @Test
    void noneOfTheFirstSeedsFails() {
        assertThat(failures(LongStream.rangeClosed(1, LAST_OF_SHORT))).isEmpty();
    }

    @Test
    @Tag("long")
    void noSeedThatOnceFailedFailsAgain() throws IOException {
        assertThat(failures(SeedsTest.keptSeeds("/kept-mixed-seeds.txt"))).isEmpty();
    }

    @Test
    @Tag("long")
    void noneOfTheOtherSeedsFails() {
        assertThat(Themes.run(OTHERS, seed -> Scenarios.drawMixed(seed + LAST_OF_SHORT)))
                .containsAll(Scenarios.OF_MIXED_WORLDS.stream()
                        .map(Sometimes::struck)
                        .toList())
                .contains(
                        "start from a volume",
                        "ended by a full disk",
                        "mover Restore COMPLETED",
                        "mover Import COMPLETED");
    }

    /** CI takes the first seed from the commit's hash. */
    @Test
    @Tag("fresh")
    void noFreshSeedFails() {
        long first = Long.getLong("sim.from", LAST_OF_SHORT + OTHERS + 1);
        System.out.println("repeat the fresh worlds with: ./dev sim --seeds " + FRESH + " --from " + first);

        assertThat(failures(LongStream.range(first, first + FRESH))).isEmpty();
    }

    private static List<String> failures(LongStream seeds) {
        return SeedsTest.failures(seeds, Scenarios::drawMixed);
    }
}
