package com.gomomento.valkey.operator.core.model;

import java.util.Map;
import java.util.SortedMap;

/**
 * Checks and copies for the constructors of values. A failed check means a bug in the operator, not a user's mistake.
 */
public final class Check {

    private Check() {}

    /** Returns {@code value}, or throws {@link IllegalArgumentException} if it is blank. */
    public static String notBlank(String what, String value) {
        if (value.isBlank()) {
            throw new IllegalArgumentException(what + " is blank");
        }
        return value;
    }

    /** Returns {@code value}, or throws {@link IllegalArgumentException} if it is less than {@code least}. */
    public static long atLeast(String what, long least, long value) {
        if (value < least) {
            throw new IllegalArgumentException(what + " is " + value + ", allowed is " + least + " or more");
        }
        return value;
    }

    /** Throws {@link IllegalArgumentException} with {@code sentence} unless {@code holds}. */
    public static void that(boolean holds, String sentence) {
        if (!holds) {
            throw new IllegalArgumentException(sentence);
        }
    }

    /** True if {@code text} has 1 to {@code most} characters, all of them {@code 0-9}. A pattern takes many times as long. */
    public static boolean isDigits(String text, int most) {
        return !text.isEmpty() && text.length() <= most && leadingDigits(text) == text.length();
    }

    /** Returns how many of the first characters of {@code text} are {@code 0-9}. */
    public static int leadingDigits(String text) {
        int count = 0;
        while (count < text.length() && text.charAt(count) >= '0' && text.charAt(count) <= '9') {
            count++;
        }
        return count;
    }

    /** True if {@code text} contains only {@code 0-9} and {@code a-f}. */
    static boolean isLowerHex(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean digit = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f');
            if (!digit) {
                return false;
            }
        }
        return true;
    }

    /** Returns an unmodifiable copy in key order. Iteration then has the same order in every process. */
    public static <K extends Comparable<? super K>, V> SortedMap<K, V> sortedCopy(Map<? extends K, ? extends V> map) {
        return FrozenMap.copyOf(map);
    }
}
