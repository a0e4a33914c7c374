package com.gomomento.valkey.operator.mover.rdb;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads the numbers and strings of an RDB file, and computes its checksum. While copying is on, it also adds the bytes to the payload. */
final class Input {

    /** The longest string that is decoded: a key's name, a library, or a small hash. Values that are only copied may be longer. */
    static final int LONGEST_TEXT = 32 << 20;

    private static final int ENCODED = 0xC0;
    private static final int LZF = 0xC3;

    private final InputStream in;
    private final Payload payload;
    private final byte[] buffer;
    private int at;
    private int end;
    private long before;
    private long crc;
    private int summed;

    /** Where the bytes begin that the payload is yet to get; negative while nothing is copied. */
    private int copied = -1;

    Input(InputStream in, Payload payload) {
        this.in = in;
        this.payload = payload;
        this.buffer = new byte[1 << 16];
    }

    /** Reads the first {@code length} bytes of an array, and leaves it unchanged. */
    Input(byte[] bytes, int length, Payload payload) {
        this.in = InputStream.nullInputStream();
        this.payload = payload;
        this.buffer = bytes;
        this.end = length;
    }

    long position() {
        return before + at;
    }

    /** Returns the checksum of all that was read. */
    long checksum() {
        crc = Crc64.update(crc, buffer, summed, at);
        summed = at;
        return crc;
    }

    void startCopying() {
        copied = at;
    }

    void stopCopying() throws RdbException {
        int from = copied;
        copied = -1;
        if (from >= 0) {
            payload.add(buffer, from, at);
        }
    }

    boolean hasMore() throws IOException {
        if (at < end) {
            return true;
        }
        crc = checksum();
        if (copied >= 0) {
            payload.add(buffer, copied, end);
            copied = 0;
        }
        before += end;
        at = 0;
        summed = 0;
        end = 0;
        end = Math.max(0, in.read(buffer));
        return end > 0;
    }

    private void need() throws IOException {
        if (at == end && !hasMore()) {
            throw new RdbException(
                    RdbException.Reason.TRUNCATED, "is damaged: it breaks off after " + position() + " bytes");
        }
    }

    int u8() throws IOException {
        need();
        return buffer[at++] & 0xFF;
    }

    long littleEndian(int bytes) throws IOException {
        long number = 0;
        for (int i = 0; i < bytes; i++) {
            number |= (long) u8() << (8 * i);
        }
        return number;
    }

    void skip(long bytes) throws IOException {
        for (long left = bytes; left > 0; ) {
            need();
            int count = (int) Math.min(left, end - at);
            at += count;
            left -= count;
        }
    }

    /** Reads a number in the encoding of lengths. It may use all 64 bits. */
    long number() throws IOException {
        return number(u8());
    }

    private long number(int first) throws IOException {
        if (first < 0x40) {
            return first;
        }
        if (first < 0x80) {
            return ((first & 0x3FL) << 8) | u8();
        }
        return switch (first) {
            case 0x80 -> Long.reverseBytes(littleEndian(4)) >>> 32;
            case 0x81 -> Long.reverseBytes(littleEndian(8));
            default -> throw damaged("an unknown kind of length");
        };
    }

    void skipNumbers(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            number();
        }
    }

    /** Reads a count of things or bytes. It is small enough to be multiplied by a thing's size. */
    long length() throws IOException {
        return length(u8());
    }

    private long length(int first) throws IOException {
        long length = number(first);
        if (length >>> 48 != 0) {
            throw damaged("an impossible length");
        }
        return length;
    }

    /** Skips a string, and returns its unpacked length. A number counts as 1. */
    long skipString() throws IOException {
        int first = u8();
        if (first == LZF) {
            long packed = length();
            long unpacked = unpackedLength(packed);
            skip(packed);
            return unpacked;
        }
        if (first >= ENCODED) {
            skip(integerBytes(first));
            return 1;
        }
        long length = length(first);
        skip(length);
        return length;
    }

    byte[] string() throws IOException {
        int first = u8();
        if (first == LZF) {
            long packed = length();
            int unpacked = decodable(unpackedLength(packed));
            return Lzf.unpack(bytes(decodable(packed)), unpacked);
        }
        if (first >= ENCODED) {
            int bytes = integerBytes(first);
            int unused = 64 - 8 * bytes;
            return Long.toString((littleEndian(bytes) << unused) >> unused).getBytes(StandardCharsets.US_ASCII);
        }
        return bytes(decodable(length(first)));
    }

    byte[] bytes(int count) throws IOException {
        if (count <= end - at) {
            at += count;
            return Arrays.copyOfRange(buffer, at - count, at);
        }
        ByteArrayOutputStream arrived = new ByteArrayOutputStream();
        while (arrived.size() < count) {
            need();
            int part = Math.min(count - arrived.size(), end - at);
            arrived.write(buffer, at, part);
            at += part;
        }
        return arrived.toByteArray();
    }

    /** Reads to the end, and returns the last eight bytes as a number. */
    long drain() throws IOException {
        copied = -1;
        long last = 0;
        while (hasMore()) {
            for (at = Math.max(at, end - 8); at < end; at++) {
                last = (last << 8) | (buffer[at] & 0xFF);
            }
        }
        return last;
    }

    private long unpackedLength(long packed) throws IOException {
        long unpacked = length();
        if (unpacked > packed * Lzf.BEST_RATIO) {
            throw damaged("an impossible length");
        }
        return unpacked;
    }

    private int integerBytes(int first) throws RdbException {
        if (first > LZF) {
            throw damaged("an unknown kind of string");
        }
        return 1 << (first - ENCODED);
    }

    private static int decodable(long length) throws RdbException {
        if (length > LONGEST_TEXT) {
            throw RdbException.unsupported(
                    "a key name, a library or a listpack of more than " + (LONGEST_TEXT >> 20) + " MiB");
        }
        return (int) length;
    }

    RdbException damaged(String what) {
        return RdbException.damaged("it has " + what + " at byte " + position());
    }
}
