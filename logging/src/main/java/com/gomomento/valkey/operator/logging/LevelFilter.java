package com.gomomento.valkey.operator.logging;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.event.Level;

/** How much is logged, from nothing to everything. The constants are in order of verbosity. */
public enum LevelFilter {
    /** Nothing passes. */
    OFF,
    /** Errors only. */
    ERROR,
    /** Warnings and errors. */
    WARN,
    /** Informational events, warnings and errors. */
    INFO,
    /** Everything except trace events. */
    DEBUG,
    /** Everything. */
    TRACE;

    /** The filter for {@code level} and everything more severe. */
    public static LevelFilter of(Level level) {
        return switch (level) {
            case ERROR -> ERROR;
            case WARN -> WARN;
            case INFO -> INFO;
            case DEBUG -> DEBUG;
            case TRACE -> TRACE;
        };
    }

    /** True if events and spans of {@code level} pass. */
    public boolean allows(Level level) {
        return covers(of(level));
    }

    /** True if this filter is at least as verbose as {@code other}. */
    boolean covers(LevelFilter other) {
        return compareTo(other) >= 0;
    }

    /** The more verbose of the two. */
    LevelFilter max(LevelFilter other) {
        return covers(other) ? this : other;
    }

    /**
     * Reads a name in any case, or a number from 0 ({@code OFF}) to 5 ({@code TRACE}). The number may have a plus sign
     * and leading zeros, because Rust's integer parser accepts them.
     */
    static Optional<LevelFilter> parse(String text) {
        if (text.matches("\\+?0*[0-5]")) {
            return Optional.of(values()[Integer.parseInt(text)]);
        }
        String name = asciiLowerCase(text);
        return Arrays.stream(values())
                .filter(level -> asciiLowerCase(level.name()).equals(name))
                .findFirst();
    }

    /**
     * Converts only ASCII text to lower case. Otherwise a Unicode letter such as the Kelvin sign could become an ASCII
     * letter and complete a level name.
     */
    private static String asciiLowerCase(String text) {
        return text.chars().allMatch(c -> c < 128) ? text.toLowerCase(Locale.ROOT) : text;
    }
}
