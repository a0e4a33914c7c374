package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.model.Check;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses amounts of resources as Kubernetes writes them: a decimal number and an optional suffix. The suffix is binary
 * ({@code Ki} to {@code Ei}), decimal ({@code n} to {@code E}) or an exponent ({@code 1e3}). Source: the serialization
 * format of {@code resource.Quantity} in the Kubernetes API.
 */
public final class Quantity {

    private static final Pattern FORM = Pattern.compile(
            "([+-]?(?:\\d{1,30}(?:\\.\\d{0,30})?|\\.\\d{1,30}))([KMGTPE]i|[numkMGTPE]|[eE][+-]?\\d{1,2})?");
    private static final Map<String, Integer> POWER_OF_1024 =
            Map.of("Ki", 1, "Mi", 2, "Gi", 3, "Ti", 4, "Pi", 5, "Ei", 6);
    private static final Map<String, Integer> POWER_OF_TEN =
            Map.of("n", -9, "u", -6, "m", -3, "k", 3, "M", 6, "G", 9, "T", 12, "P", 15, "E", 18);
    private static final int DIGITS_OF_A_LONG = 18;
    private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE);

    private Quantity() {}

    /** Returns the exact amount, or empty if the text has another form. */
    public static Optional<BigDecimal> parse(String text) {
        // Each plan reads the amounts of all pods. Nearly all are whole numbers with a unit, which need no pattern.
        int digits = Check.leadingDigits(text);
        String unit = text.substring(digits);
        if (digits > 0
                && digits <= DIGITS_OF_A_LONG
                && (POWER_OF_1024.containsKey(unit) || POWER_OF_TEN.containsKey(unit))) {
            return Optional.of(amount(BigDecimal.valueOf(Long.parseLong(text, 0, digits, 10)), unit));
        }
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(amount(new BigDecimal(parts.group(1)), Objects.requireNonNullElse(parts.group(2), "")));
    }

    private static BigDecimal amount(BigDecimal number, String suffix) {
        if (POWER_OF_1024.containsKey(suffix)) {
            return number.multiply(BigDecimal.valueOf(1L << (10 * POWER_OF_1024.getOrDefault(suffix, 0))));
        }
        if (suffix.isEmpty() || POWER_OF_TEN.containsKey(suffix)) {
            return number.scaleByPowerOfTen(POWER_OF_TEN.getOrDefault(suffix, 0));
        }
        return number.scaleByPowerOfTen(Integer.parseInt(suffix.substring(1)));
    }

    /**
     * Returns the amount in bytes, rounded up as Kubernetes does. Returns empty if the text has another form or the
     * amount exceeds {@code long}.
     */
    public static Optional<Long> parseBytes(String text) {
        return parse(text)
                .map(amount -> amount.setScale(0, RoundingMode.UP))
                .filter(amount -> amount.abs().compareTo(LARGEST) <= 0)
                .map(BigDecimal::longValueExact);
    }
}
