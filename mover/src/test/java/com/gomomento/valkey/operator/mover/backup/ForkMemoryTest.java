package com.gomomento.valkey.operator.mover.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ForkMemoryTest {
    private static final long MB = 1_000_000;
    private final ForkMemory memory = new ForkMemory(sample(0, 0, 0, 0));

    private static ForkMemory.Sample sample(long millis, long copied, long report, long writes) {
        return new ForkMemory.Sample(millis * 1_000_000, 500 * MB, copied, report, writes, 0);
    }

    /** Otherwise a busy counter would fail every backup. */
    @Test
    void writesToFewKeysCostNothing() {
        assertThat(memory.estimate(sample(900, 0, 0, 90_000))).isEqualTo(500 * MB);
        assertThat(memory.estimate(sample(1000, MB, 1, 100_000))).isEqualTo(501 * MB);
        assertThat(memory.estimate(sample(1900, MB, 1, 200_000))).isEqualTo(502 * MB);
    }

    @Test
    void scatteredWritesAreCountedBeforeTheForkReportsThem() {
        assertThat(memory.estimate(sample(1000, 40 * MB, 1, 10_000))).isEqualTo(540 * MB);
        assertThat(memory.estimate(sample(1500, 40 * MB, 1, 15_000))).isEqualTo(560 * MB);
    }

    @Test
    void aSilentForkIsGuessedToGrowWithWritesButNotBeyondACopyOfEverything() {
        assertThat(memory.estimate(sample(30_000, 0, 0, 0))).isEqualTo(500 * MB);
        assertThat(memory.estimate(sample(31_000, 0, 0, 10_000))).isBetween(546 * MB, 600 * MB);
        assertThat(memory.estimate(sample(32_000, 0, 0, 9_000_000))).isEqualTo(1000 * MB);
    }
}
