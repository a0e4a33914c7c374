package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.HexFormat;
import java.util.Locale;

/**
 * A key that is about to move, and how large it is.
 *
 * @param slot its slot
 * @param database number of its database, 0 or more
 * @param name its name for people, as {@link #printable} makes it
 * @param bytes what it takes up in memory ({@code MEMORY USAGE}), 0 or more
 * @param elements how many parts the receiver has to insert one by one, such as the fields of a hash; 0 for a string
 */
public record KeySize(int slot, int database, String name, long bytes, long elements) {

    /** A smaller key moves almost at once, so its size is never the reason why a move fails. */
    private static final long LARGE_BYTES = 8 << 20;

    /** The bytes that a server needs for an element beside its content. {@code MIGRATE} does not send them. */
    private static final long ELEMENT_OVERHEAD = 24;

    private static final int SHOWN_BYTES = 48;
    private static final long KIB = 1 << 10;
    private static final long MIB = 1 << 20;

    /** Refuses negative numbers. */
    public KeySize {
        Check.atLeast("database", 0, database);
        Check.atLeast("bytes", 0, bytes);
        Check.atLeast("elements", 0, elements);
    }

    /**
     * Makes a name that a client has chosen fit for a status or a log: its first 48 bytes, with {@code \xNN} for all that are not
     * printable ASCII, and for quotes and backslashes.
     *
     * @param bytes one character for each byte of the name
     */
    public static String printable(String bytes) {
        StringBuilder shown = new StringBuilder();
        bytes.chars().limit(SHOWN_BYTES).forEach(each -> {
            if (each < ' ' || each > '~' || each == '"' || each == '\\') {
                shown.append("\\x").append(HexFormat.of().toHexDigits((byte) each));
            } else {
                shown.append((char) each);
            }
        });
        return bytes.length() > SHOWN_BYTES ? shown + "..." : shown.toString();
    }

    /** True if it has 8 MiB or more. */
    public boolean isLarge() {
        return bytes >= LARGE_BYTES;
    }

    /** Returns about how many bytes {@code MIGRATE} sends. */
    long payload() {
        return Math.max(bytes / 4, bytes - ELEMENT_OVERHEAD * elements);
    }

    /** True if both have the same slot, the same database and, as far as it is shown, the same name. */
    public boolean isSameKey(KeySize other) {
        return slot == other.slot && database == other.database && name.equals(other.name);
    }

    /** Returns a size in KiB or MiB, rounded. */
    static String amount(long bytes) {
        return bytes >= MIB ? (bytes + MIB / 2) / MIB + " MiB" : Math.ceilDiv(bytes, KIB) + " KiB";
    }

    /** Returns this key as a message shows it: with the size of {@link #amount}, and without its elements. */
    KeySize rounded() {
        long shown = bytes >= MIB ? (bytes + MIB / 2) / MIB * MIB : Math.ceilDiv(bytes, KIB) * KIB;
        return new KeySize(slot, database, name, shown, 0);
    }

    /** Names the key in a message. */
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "key \"%s\" (%s, slot %d, database %d)", name, amount(bytes), slot, database);
    }
}
