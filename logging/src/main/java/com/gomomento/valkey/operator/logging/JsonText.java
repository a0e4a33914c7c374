package com.gomomento.valkey.operator.logging;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.Arrays;

/** Writes JSON values like Rust's serde_json, with the same escaping and number format. */
final class JsonText {

    private static final String HEX = "0123456789abcdef";
    private static final BigInteger UNSIGNED_MAX = BigInteger.TWO.pow(64).subtract(BigInteger.ONE);
    private static final BigInteger SIGNED_MIN = BigInteger.valueOf(Long.MIN_VALUE);

    private JsonText() {}

    /** Writes a quoted string. Only quotes, backslashes and characters below 0x20 are escaped. */
    static void string(Utf8Buffer out, String text) {
        out.ascii('"');
        int length = text.length();
        int i = out.plainPrefix(text, 0);
        while (i < length) {
            int c = text.codePointAt(i);
            if (c < 0x20 || c == '"' || c == '\\') {
                escape(out, c);
            } else {
                out.codePoint(c);
            }
            i = out.plainPrefix(text, i + Character.charCount(c));
        }
        out.ascii('"');
    }

    private static void escape(Utf8Buffer out, int c) {
        out.ascii('\\');
        switch (c) {
            case '"' -> out.ascii('"');
            case '\\' -> out.ascii('\\');
            case '\b' -> out.ascii('b');
            case '\f' -> out.ascii('f');
            case '\n' -> out.ascii('n');
            case '\r' -> out.ascii('r');
            case '\t' -> out.ascii('t');
            default -> {
                out.ascii("u00");
                out.ascii(HEX.charAt(c >> 4));
                out.ascii(HEX.charAt(c & 0xf));
            }
        }
    }

    static void number(Utf8Buffer out, long value) {
        if (value < 0 || value > 999_999_999) {
            out.ascii(Long.toString(value));
            return;
        }
        int width = 1;
        for (long bound = 10; value >= bound; bound *= 10) {
            width++;
        }
        out.digits((int) value, width);
    }

    /**
     * Writes the value of a key-value pair. Numbers, booleans and null keep their type; everything else becomes text.
     * If {@code toString} fails, the text names the value's class, so that the line is still written.
     */
    static void value(Utf8Buffer out, Object value) {
        switch (value) {
            case null -> out.ascii("null");
            case String text -> string(out, text);
            case Boolean truth -> out.ascii(truth ? "true" : "false");
            case Integer number -> number(out, number.longValue());
            case Long number -> number(out, number);
            case Double number -> number(out, number);
            case Float number -> number(out, number.doubleValue());
            case Short number -> number(out, number.longValue());
            case Byte number -> number(out, number.longValue());
            case BigInteger number when fits(number) -> out.ascii(number.toString());
            case BigDecimal number -> out.ascii(number.toString());
            default -> string(out, text(value));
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
     * Writes the fewest digits that read back as the same number. The notation is fixed-point for exponents from -5 to
     * 15, and scientific with a signed exponent otherwise. Infinite values and NaN become null.
     */
    static void number(Utf8Buffer out, double value) {
        if (!Double.isFinite(value)) {
            out.ascii("null");
            return;
        }
        double magnitude = Math.abs(value);
        if (magnitude == 0 || (magnitude >= 1e-3 && magnitude < 1e7)) {
            // In this range, the JDK writes the same text.
            out.ascii(Double.toString(value));
            return;
        }
        if (value < 0) {
            out.ascii('-');
        }
        BigDecimal decimal = fewestDigits(magnitude);
        String digits = decimal.unscaledValue().toString();
        int exponent = digits.length() - 1 - decimal.scale();
        if (exponent < -5 || exponent > 15) {
            out.ascii(digits.length() == 1 ? digits : digits.charAt(0) + "." + digits.substring(1));
            out.ascii(exponent < 0 ? "e-" : "e+");
            out.ascii(Integer.toString(Math.abs(exponent)));
        } else {
            out.ascii(decimal.toPlainString());
            if (decimal.scale() <= 0) {
                out.ascii(".0");
            }
        }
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
