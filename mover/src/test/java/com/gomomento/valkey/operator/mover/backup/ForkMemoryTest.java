package com.gomomento.valkey.operator.mover.backup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ForkMemoryTest {
    private static final long MB = 1_000_000;
    private final ForkMemory memory = new ForkMemory(new ForkMemory.Sample(0, 500 * MB, 0, 0, 0, 0, 0));

    /** Returns the estimate for a server of 500 MB. All sizes are in MB. */
    private long at(long millis, long copied, long ageSeconds, long keys, long writes) {
        return memory.estimate(
                        new ForkMemory.Sample(millis * 1_000_000, 500 * MB, copied * MB, ageSeconds, keys, writes, 0))
                / MB;
    }

    /** Otherwise a busy counter would fail every backup. */
    @Test
    void writesToFewKeysCostNextToNothing() {
        assertThat(at(900, 0, 0, 1, 90_000)).isEqualTo(500);
        assertThat(at(1000, 1, 0, 2, 100_000)).isEqualTo(501);
        assertThat(at(2600, 1, 0, 3, 260_000)).isEqualTo(501);
        assertThat(at(9000, 1, 6, 4, 900_000)).isEqualTo(501);
    }

    @Test
    void scatteredWritesAreCountedBeforeTheForkReportsThem() {
        assertThat(at(1000, 40, 0, 1, 10_000)).isEqualTo(540);
        assertThat(at(1500, 40, 0, 1, 15_000)).isEqualTo(560);
    }

    /** As a real server showed it. Taking the count of keys for a report let the server pass its limit unnoticed. */
    @Test
    void aForkThatCountsKeysButNoPagesIsNotBelieved() {
        assertThat(at(6000, 0, 6, 15_000, 3000)).isBetween(517L, 530L);
        assertThat(at(13_000, 0, 13, 67_000, 7000)).isBetween(539L, 560L);
        assertThat(at(13_300, 40, 0, 74_000, 7200)).isEqualTo(540);
        assertThat(at(13_900, 40, 0, 74_000, 7600)).isEqualTo(542);
    }

    @Test
    void aStalledForkGrowsWithWritesButNotBeyondACopyOfEverything() {
        assertThat(at(1000, 1, 0, 1, 100_000)).isEqualTo(501);
        assertThat(at(30_000, 1, 29, 1, 100_000)).isEqualTo(501);
        assertThat(at(31_000, 1, 30, 1, 110_000)).isBetween(556L, 590L);
        assertThat(at(32_000, 1, 31, 1, 9_000_000)).isEqualTo(1000);
    }
}
