package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Worlds in which all features meet. A failure names its seed; {@code ./dev sim --worlds mixed --seed S --trace} shows its history. */
class MixedSeedsTest {
    private static final int FIRST = 5;

    private static final int OTHERS = 120;

    @Test
    @Tag("long")
    void noneOfTheFirstSeedsFails() {
        assertThat(failures(LongStream.rangeClosed(1, FIRST))).isEmpty();
    }

    @Test
    @Tag("long")
    void noneOfTheOtherSeedsFails() {
        assertThat(Themes.run(OTHERS, seed -> Scenarios.drawMixed(seed + FIRST)))
                .containsAll(Scenarios.OF_MIXED_WORLDS.stream()
                        .map(Sometimes::struck)
                        .toList())
                .contains(
                        "start from a volume",
                        "ended by a full disk",
                        "mover Restore COMPLETED",
                        "mover Import COMPLETED");
    }

    private static List<String> failures(LongStream seeds) {
        return SeedsTest.failures(seeds, Scenarios::drawMixed);
    }
}
