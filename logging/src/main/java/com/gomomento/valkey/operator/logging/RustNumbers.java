package com.gomomento.valkey.operator.logging;

import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads numbers like Rust's {@code str::parse}, which accepts other texts than Java. */
final class RustNumbers {

    private static final Pattern UNSIGNED = Pattern.compile("\\+?[0-9]+");
    private static final Pattern SIGNED = Pattern.compile("[+-]?[0-9]+");
    private static final Pattern REAL = Pattern.compile("[+-]?(?:[0-9]+\\.?[0-9]*|\\.[0-9]+)(?:[eE][+-]?[0-9]+)?");
    private static final Pattern INFINITE = Pattern.compile("[+-]?(?i:inf|infinity)");
    private static final Pattern NAN = Pattern.compile("[+-]?(?i:nan)");

    private RustNumbers() {}

    /** An unsigned 64-bit number. Empty if the text is not a number or too large. */
    static Optional<BigInteger> unsigned(String text) {
        return whole(UNSIGNED, text).filter(number -> number.bitLength() <= 64);
    }

    /** A signed 64-bit number. Empty if the text is not a number or doesn't fit. */
    static Optional<Long> signed(String text) {
        return whole(SIGNED, text).filter(number -> number.bitLength() <= 63).map(BigInteger::longValue);
    }

    /** A floating-point number, or the name of an infinite value or NaN. */
    static Optional<Double> real(String text) {
        if (INFINITE.matcher(text).matches()) {
            return Optional.of(text.startsWith("-") ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY);
        }
        if (NAN.matcher(text).matches()) {
            return Optional.of(Double.NaN);
        }
        return REAL.matcher(text).matches() ? Optional.of(Double.valueOf(text)) : Optional.empty();
    }

    private static Optional<BigInteger> whole(Pattern grammar, String text) {
        return grammar.matcher(text).matches() ? Optional.of(new BigInteger(text)) : Optional.empty();
    }
}
