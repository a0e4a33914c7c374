package com.gomomento.valkey.operator.kubernetes.http;

import java.io.IOException;
import java.io.InputStream;

/**
 * JSON in which every overlong text and name is cut off and ends with {@link #MARK}. Jackson holds a text in memory several
 * times over, and its own limit ends the whole answer, with the objects of all other namespaces in it.
 */
final class ClippedTexts extends InputStream {

    private static final char MARK = 0x7f;

    /** The length of an escape with four hex digits, which stands for one character. */
    private static final int LONGEST_ESCAPE = 6;

    private final InputStream json;
    private final int longest;
    private boolean inText;
    private boolean afterBackslash;
    private boolean dropping;
    private int hexDigits;
    private int length;

    ClippedTexts(InputStream json, int longest) {
        this.json = json;
        this.longest = longest;
    }

    /** True if a decoded text was cut off. */
    boolean clipped(String text) {
        return text.length() > longest / LONGEST_ESCAPE && text.charAt(text.length() - 1) == MARK;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int most) throws IOException {
        int end = offset;
        while (end == offset && most > 0) {
            int count = json.read(target, offset, most);
            if (count < 0) {
                return -1;
            }
            for (int i = offset; i < offset + count; i++) {
                if (end == i) {
                    i = skipPlain(target, i, offset + count - 1);
                    end = i;
                }
                boolean dropped = dropping;

                byte next = target[i];
                follow(next);
                if (!(dropped && dropping)) {
                    target[end++] = dropping ? (byte) MARK : next;
                }
            }
        }
        return end - offset;
    }

    /** Skips the bytes that change no state but the length, as most do. Returns the index of the first other byte, at most {@code last}. */
    private int skipPlain(byte[] bytes, int from, int last) {
        if (afterBackslash || hexDigits > 0) {
            return from;
        }
        int limit = from + Math.min(last - from, longest - length);
        int i = from;
        while (i < limit && bytes[i] != '"' && bytes[i] != '\\') {
            i++;
        }
        length += i - from;
        return i;
    }

    private void follow(byte next) {
        if (!inText) {
            inText = next == '"';
            length = 0;
            return;
        }
        length++;
        if (afterBackslash) {
            afterBackslash = false;
            hexDigits = next == 'u' ? 4 : 0;
        } else if (hexDigits > 0) {
            hexDigits--;
        } else if (next == '"') {
            inText = false;
            dropping = false;
        } else {
            afterBackslash = next == '\\';
            // The cut must not fall into an escape, nor between the bytes of a character.
            dropping |= length > longest && (next & 0xc0) != 0x80;
        }
    }
}
