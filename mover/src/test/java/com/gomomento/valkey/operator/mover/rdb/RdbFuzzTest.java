package com.gomomento.valkey.operator.mover.rdb;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever the bytes, the reader ends, allocates little, and throws nothing but its own exception. */
class RdbFuzzTest {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** Bytes that begin long lengths, compressed strings, rare types and opcodes. */
    private static final int[] TELLING = {0x80, 0x81, 0xC3, 0x7F, 0xFF, 0, 3, 7, 24, 25, 27, 0xF0, 0xF3, 0xF7, 0xFE};

    private static boolean passes(byte[] file, String which) throws IOException {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        try {
            Samples.payloads(Samples.reader(file));
            return true;
        } catch (RdbException e) {
            return false;
        } catch (RuntimeException e) {
            throw new AssertionError(which, e);
        } finally {
            assertThat(THREADS.getCurrentThreadAllocatedBytes() - before)
                    .as(which)
                    .isLessThan(8 << 20);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-8.8.0", "valkey-9.1.0"})
    void noChangedBitAndNoCutPasses(String release) throws IOException {
        byte[] file = Samples.load(release + ".rdb");
        assertThat(passes(file, "unchanged")).isTrue();
        Random random = new Random(1);
        for (int at = 0; at < file.length; at += 1 + random.nextInt(8)) {
            byte[] changed = file.clone();
            changed[at] ^= (byte) (1 << random.nextInt(8));
            assertThat(passes(changed, "byte " + at)).as("byte %d changed", at).isFalse();
            assertThat(passes(Arrays.copyOf(file, at), "cut " + at))
                    .as("cut at %d", at)
                    .isFalse();
        }
    }

    /** The checksum is made right, as in a file that is wrong on purpose. */
    @ParameterizedTest
    @ValueSource(strings = {"redis-6.2.6", "redis-8.8.0", "valkey-9.1.0", "redis-vector-set"})
    void anyBytesAreReadOrRefused(String release) throws IOException {
        byte[] file = Samples.load(release + ".rdb");
        int seeds = Integer.getInteger("fuzz.seeds", 3000);
        int passed = 0;
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            byte[] changed = file.clone();
            for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
                int at = 9 + random.nextInt(file.length - 25);
                switch (random.nextInt(3)) {
                    case 0 -> changed[at] = (byte) random.nextInt();
                    case 1 -> changed[at] = (byte) TELLING[random.nextInt(TELLING.length)];
                    default ->
                        System.arraycopy(file, random.nextInt(file.length - 16), changed, at, 1 + random.nextInt(16));
                }
            }
            passed += passes(Samples.sealed(changed), "seed " + seed) ? 1 : 0;
        }
        assertThat(passed).as("both outcomes are tried").isBetween(seeds / 100, seeds - seeds / 100);
    }
}
