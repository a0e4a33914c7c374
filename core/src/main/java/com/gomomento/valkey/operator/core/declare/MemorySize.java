package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Parses amounts of memory as valkey.conf writes them: a whole number and an optional unit in any case. The units
 * {@code k}, {@code m} and {@code g} are powers of 1000, and {@code kb}, {@code mb} and {@code gb} powers of 1024.
 * Source: the head of the server's own valkey.conf.
 */
public final class MemorySize {

    private static final int MOST_DIGITS = 19;
    private static final Map<String, Long> UNITS = Map.of(
            "", 1L,
            "b", 1L,
            "k", 1000L,
            "kb", 1L << 10,
            "m", 1_000_000L,
            "mb", 1L << 20,
            "g", 1_000_000_000L,
            "gb", 1L << 30);

    private MemorySize() {}

    /** Writes an amount in whole megabytes, rounded down, such as {@code 100mb}. */
    public static String inMegabytes(long bytes) {
        return (bytes >> 20) + "mb";
    }

    /**
     * Returns the amount in bytes, 0 or more. Returns empty if the text has another form or the amount exceeds {@code
     * long}.
     */
    public static Optional<Long> parseBytes(String text) {
        int digits = Check.leadingDigits(text);
        Long unit = UNITS.get(text.substring(digits).toLowerCase(Locale.ROOT));
        if (digits == 0 || digits > MOST_DIGITS || unit == null) {
            return Optional.empty();
        }
        // Nineteen digits always fit into an unsigned long.
        long number = Long.parseUnsignedLong(text, 0, digits, 10);
        return number >= 0 && number <= Long.MAX_VALUE / unit ? Optional.of(number * unit) : Optional.empty();
    }
}
