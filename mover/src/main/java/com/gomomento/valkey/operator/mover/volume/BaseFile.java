package com.gomomento.valkey.operator.mover.volume;

import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Checks both ends of the base file of an AOF. A server syncs that file before it lists it, so only a fault of the disk can spoil it. */
final class BaseFile {

    /** {@code REDIS0011} or {@code VALKEY080}. */
    private static final int HEADER = 9;

    /** The mark {@link #END} and a checksum. */
    private static final int TRAILER = 9;

    private static final int END = 0xFF;
    private static final int PROPERTY = 0xFA;
    /** {@link #PROPERTY}, the length of the name, and the name. */
    private static final String VERSION_PROPERTY = "\u00fa\nvalkey-ver";

    private static final int MODULE_PROPERTY = 0xF7;
    private static final int INTEGER = 0xC0;
    private static final int LONGEST_EMPTY = 4096;

    private BaseFile() {}

    /** Throws if the file does not begin and end like a base. With {@code aof-use-rdb-preamble no}, a base consists of commands. */
    static void check(VolumeFile base) throws IOException, Damage {
        String head = new String(base.read(0, HEADER), StandardCharsets.ISO_8859_1);
        boolean whole;
        if (isSnapshot(head)) {
            whole = base.bytes() >= HEADER + TRAILER && (base.read(base.bytes() - TRAILER, 1)[0] & 0xFF) == END;
        } else if (head.startsWith("*") || head.startsWith("#")) {
            whole = base.read(base.bytes() - 1, 1)[0] == '\n';
        } else if (head.startsWith(RdbReader.PACKED)
                || (head.isEmpty() && base.name().endsWith(".aof"))) {
            whole = true;
        } else {
            throw new Damage(base.name() + " is wrong at byte 0");
        }
        if (!whole) {
            throw new Damage(base.name() + " is cut off at byte " + base.bytes());
        }
    }

    /** True for the base without data that a server writes at its first start. */
    static boolean isFirst(VolumeFile base) throws IOException {
        if (AofManifest.numberOf(base.name()) != 1 || base.bytes() > LONGEST_EMPTY) {
            return false;
        }
        String text = new String(base.read(0, LONGEST_EMPTY), StandardCharsets.ISO_8859_1);
        if (!isSnapshot(text)) {
            return text.isEmpty()
                    || text.startsWith(RdbReader.PACKED)
                    || (text.startsWith("#") && text.indexOf('\n') == text.length() - 1);
        }
        int at = HEADER;
        while (at < text.length() && text.charAt(at) == PROPERTY) {
            at = afterString(text, afterString(text, at + 1));
        }
        // Only its module can tell where such a property ends. The file's number and size must do then.
        return at < text.length() && (text.charAt(at) == END || text.charAt(at) == MODULE_PROPERTY);
    }

    /** Returns the version of the server that wrote a base; empty if the base does not say. It is the first property of a snapshot. */
    static Optional<String> writtenBy(VolumeFile base) throws IOException {
        String text = new String(base.read(0, LONGEST_EMPTY), StandardCharsets.ISO_8859_1);
        if (!isSnapshot(text) || !text.startsWith(VERSION_PROPERTY, HEADER)) {
            return Optional.empty();
        }
        int at = HEADER + VERSION_PROPERTY.length();
        int end = afterString(text, at);
        return end < text.length() ? Optional.of(text.substring(at + 1, end)) : Optional.empty();
    }

    private static boolean isSnapshot(String head) {
        return head.startsWith("REDIS") || head.startsWith("VALKEY");
    }

    /** Skips an integer or a string of up to 63 bytes. Anything else leads to the end of the text. */
    private static int afterString(String text, int at) {
        int first = at < text.length() ? text.charAt(at) : END;
        if (first < 64) {
            return at + 1 + first;
        }
        return first >= INTEGER && first <= INTEGER + 2 ? at + 1 + (1 << (first - INTEGER)) : text.length();
    }
}
