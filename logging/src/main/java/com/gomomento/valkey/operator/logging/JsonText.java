package com.gomomento.valkey.operator.logging;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.Arrays;
import java.util.function.Consumer;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/** Makes Jackson write values as Rust's serde_json does, with the same escaping and number format. */
final class JsonText {

    private static final JsonFactory FACTORY =
            JsonFactory.builder().disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE).build();
    private static final BigInteger UNSIGNED_MAX = BigInteger.TWO.pow(64).subtract(BigInteger.ONE);
    private static final BigInteger SIGNED_MIN = BigInteger.valueOf(Long.MIN_VALUE);

    private JsonText() {}

    /** Returns the JSON that {@code content} writes. */
    static String of(Consumer<JsonGenerator> content) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            content.accept(out);
        }
        return text.toString();
    }

    /**
     * Writes the value of a key-value pair. Numbers, booleans and null keep their type; everything else becomes text.
     * If {@code toString} fails, the text names the value's class, so that the line is still written.
     */
    static void value(JsonGenerator out, Object value) {
        switch (value) {
            case null -> out.writeNull();
            case Boolean truth -> out.writeBoolean(truth);
            case Integer _, Long _, Short _, Byte _ -> out.writeNumber(((Number) value).longValue());
            case Double _, Float _ -> out.writeRawValue(number(((Number) value).doubleValue()));
            case BigInteger number when fits(number) -> out.writeNumber(number);
            case BigDecimal number -> out.writeNumber(number);
            default -> out.writeString(text(value));
        }
    }

    /** True if the number has at most 64 bits. Larger ones become text, as in serde_json. */
    private static boolean fits(BigInteger number) {
        return number.compareTo(UNSIGNED_MAX) <= 0 && number.compareTo(SIGNED_MIN) >= 0;
    }

    /** The text of any value. Arrays show their elements. If {@code toString} fails, the text says so. */
    static String text(Object value) {
        try {
            String text = switch (value) {
                case null -> "null";
                case Object[] array -> Arrays.deepToString(array);
                case byte[] array -> Arrays.toString(array);
                case short[] array -> Arrays.toString(array);
                case int[] array -> Arrays.toString(array);
                case long[] array -> Arrays.toString(array);
                case float[] array -> Arrays.toString(array);
                case double[] array -> Arrays.toString(array);
                case char[] array -> Arrays.toString(array);
                case boolean[] array -> Arrays.toString(array);
                default -> value.toString();
            };
            return String.valueOf(text);
        } catch (RuntimeException | Error e) {
            return "<toString() of " + value.getClass().getName() + " failed with "
                    + e.getClass().getName() + ">";
        }
    }

    /**
     * Returns the fewest digits that read back as the same number. The notation is fixed-point for exponents from -5 to
     * 15, and scientific with a signed exponent otherwise. Infinite values and NaN become null.
     */
    static String number(double value) {
        if (!Double.isFinite(value)) {
            return "null";
        }
        double magnitude = Math.abs(value);
        if (magnitude == 0 || (magnitude >= 1e-3 && magnitude < 1e7)) {
            // In this range, the JDK writes the same text.
            return Double.toString(value);
        }
        String sign = value < 0 ? "-" : "";
        BigDecimal decimal = fewestDigits(magnitude);
        String digits = decimal.unscaledValue().toString();
        int exponent = digits.length() - 1 - decimal.scale();
        if (exponent < -5 || exponent > 15) {
            String mantissa = digits.length() == 1 ? digits : digits.charAt(0) + "." + digits.substring(1);
            return sign + mantissa + (exponent < 0 ? "e-" : "e+") + Math.abs(exponent);
        }
        return sign + decimal.toPlainString() + (decimal.scale() <= 0 ? ".0" : "");
    }

    /**
     * Returns the number with the fewest digits. The JDK always writes at least two. Below the normal range, one digit
     * is often enough, and it may differ from the first of those two.
     */
    private static BigDecimal fewestDigits(double magnitude) {
        BigDecimal decimal = BigDecimal.valueOf(magnitude).stripTrailingZeros();
        if (magnitude >= Double.MIN_NORMAL) {
            return decimal;
        }
        BigDecimal rounded = decimal.round(new MathContext(1));
        return rounded.doubleValue() == magnitude ? rounded : decimal;
    }
}
