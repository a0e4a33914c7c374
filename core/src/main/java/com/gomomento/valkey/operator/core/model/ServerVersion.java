package com.gomomento.valkey.operator.core.model;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The version of the valkey-server in an image, as {@code ValkeyImage.spec.version} declares it. */
public record ServerVersion(int major, int minor, int patch) implements Comparable<ServerVersion> {

    private static final Pattern FORM = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?(?:[-+].*)?");
    private static final Comparator<ServerVersion> ORDER = Comparator.comparingInt(ServerVersion::major)
            .thenComparingInt(ServerVersion::minor)
            .thenComparingInt(ServerVersion::patch);

    /**
     * Parses {@code major.minor.patch} or {@code major.minor}, which means patch 0. Ignores a suffix for a pre-release
     * or build.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static ServerVersion parse(String text) {
        // Each plan reads what the servers report, which is three numbers. These need no pattern.
        String[] numbers = text.split("\\.", -1);
        if (numbers.length == 3
                && Check.isDigits(numbers[0], 4)
                && Check.isDigits(numbers[1], 4)
                && Check.isDigits(numbers[2], 4)) {
            return new ServerVersion(
                    Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]), Integer.parseInt(numbers[2]));
        }
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a version, allowed is major.minor or major.minor.patch");
        }
        return new ServerVersion(
                Integer.parseInt(parts.group(1)),
                Integer.parseInt(parts.group(2)),
                parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)));
    }

    /** Returns the version without its patch, such as {@code 9.1}. */
    public String release() {
        return major + "." + minor;
    }

    /**
     * Returns the oldest version that is known to read this one's data. Valkey 8.0 and 8.1 share a format, and so do 9.0 and 9.1. Valkey 9.2 has
     * a new one, so each later minor version counts as having its own.
     */
    public ServerVersion oldestReader() {
        return new ServerVersion(major, major < 8 || (major <= 9 && minor <= 1) ? 0 : minor, 0);
    }

    @Override
    public int compareTo(ServerVersion other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
