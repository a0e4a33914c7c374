package com.gomomento.valkey.operator.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Damages real samples by a seed, and checks that a parser throws nothing and works in proportion to its input. A longer search is
 * {@code -Dfuzz.times=100}.
 */
public final class Mutations {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int TIMES = Integer.getInteger("fuzz.times", 1);

    /** At this length, quadratic work takes billions of steps, and linear work some milliseconds. */
    private static final int LONG = 256 << 10;

    /** Time of the CPU, so that a busy machine does not count. */
    private static final Duration MOST_WORK = Duration.ofSeconds(3);

    /** What may be allocated, garbage included: this much for each character, and a fixed amount for loading classes. */
    private static final long BYTES_A_CHARACTER = 600;

    private static final long BYTES_ANYWAY = 64 << 20;

    private static final List<String> ODD = List.of(
            "",
            " ",
            "\n",
            "\r\n",
            "\t",
            "\0",
            ":",
            ",",
            "-",
            "=",
            "#",
            "@",
            "[",
            "\"",
            "'",
            "\\",
            "\\x",
            "\\n",
            "$",
            "{",
            "%",
            "é",
            "\u2028",
            "\ud800",
            "٣",
            "0",
            "-1",
            "16383",
            "16384",
            "99999",
            "2147483648",
            "9223372036854775807",
            "9223372036854775808",
            "-9223372036854775808",
            "1e308",
            "1e999",
            "NaN",
            "0x1p3",
            "0\u0080",
            "\u0084\u007f\u00ff");

    private Mutations() {}

    /** Returns a file of {@code src/test/resources/samples}. */
    public static String sample(String name) {
        try (InputStream file = Objects.requireNonNull(Mutations.class.getResourceAsStream("/samples/" + name), name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Gives the parser one input for each of so many seeds. */
    public static void fuzz(int seeds, Function<Random, String> input, Consumer<String> parser) {
        for (int seed = 0; seed < seeds * TIMES; seed++) {
            // Neighbouring seeds give Random nearly the same first number.
            String text = input.apply(new Random(seed * 0x9E3779B97F4A7C15L));
            try {
                bounded(text.length(), () -> parser.accept(text));
            } catch (RuntimeException | StackOverflowError | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + text.substring(0, Math.min(300, text.length())), e);
            }
        }
    }

    /** Fails if the work on an input of this length is out of proportion. */
    public static void bounded(int length, Runnable work) {
        long nanos = THREADS.getCurrentThreadCpuTime();
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        work.run();
        assertThat(THREADS.getCurrentThreadAllocatedBytes() - bytes)
                .as("bytes allocated for %d characters", length)
                .isLessThan(BYTES_ANYWAY + BYTES_A_CHARACTER * length);
        assertThat(Duration.ofNanos(THREADS.getCurrentThreadCpuTime() - nanos))
                .as("CPU time for %d characters", length)
                .isLessThan(MOST_WORK);
    }

    /** Returns the sample with one to three small changes. */
    public static String damaged(String sample, Random random) {
        StringBuilder text = new StringBuilder(sample);
        for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
            int from = random.nextInt(text.length() + 1);
            int to = Math.min(text.length(), from + random.nextInt(12));
            switch (random.nextInt(7)) {
                case 0 -> text.delete(from, to);
                case 1 -> text.insert(random.nextInt(text.length() + 1), text.substring(from, to));
                case 2 -> text.insert(from, odd(random));
                case 3 -> text.replace(from, to, odd(random));
                case 4, 5 -> text.replace(from, from + 1, String.valueOf((char) random.nextInt(256)));
                default -> replaceNumber(text, from, odd(random));
            }
        }
        return text.toString();
    }

    /** Returns the sample with a piece of it, or an odd word, repeated until it is long. */
    public static String stretched(String sample, Random random) {
        return stretched(sample, random, LONG);
    }

    public static String stretched(String sample, Random random, int length) {
        int from = random.nextInt(sample.length() + 1);
        int to = Math.min(sample.length(), from + 1 + random.nextInt(random.nextBoolean() ? 4 : 200));
        String piece = random.nextInt(4) == 0 ? odd(random) : sample.substring(from, to);
        return sample.substring(0, from) + piece.repeat(length / Math.max(1, piece.length())) + sample.substring(from);
    }

    static String odd(Random random) {
        return one(ODD, random);
    }

    public static <T> T one(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static void replaceNumber(StringBuilder text, int after, String other) {
        int from = after;
        while (from < text.length() && !Character.isDigit(text.charAt(from))) {
            from++;
        }
        int to = from;
        while (to < text.length() && Character.isDigit(text.charAt(to))) {
            to++;
        }
        text.replace(from, to, other);
    }
}
