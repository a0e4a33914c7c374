package com.gomomento.valkey.operator.mover.rdb;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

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

    private long longestSkipped;
    private boolean skippedOddSize;

    /** Takes the bytes of a string, part by part. */
    interface Chunks {
        void accept(byte[] bytes, int from, int to);
    }

    /** The beginning of a string, after which {@code stored} bytes follow. A number has the length 1. */
    record Head(int first, long stored, long length) {}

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

    Head head() throws IOException {
        int first = u8();
        if (first == LZF) {
            long packed = length();
            return new Head(first, packed, unpackedLength(packed));
        }
        if (first >= ENCODED) {
            return new Head(first, integerBytes(first), 1);
        }
        long length = length(first);
        return new Head(first, length, length);
    }

    /** Skips a string, and returns its unpacked length. A number counts as 1. */
    long skipString() throws IOException {
        return skipString(false);
    }

    private long skipString(boolean listpack) throws IOException {
        Head head = head();
        if (listpack && payload.isKept() && head.length() > OddSizes.SHORTEST) {
            OddSizes sizes = new OddSizes();
            read(head, sizes);
            skippedOddSize |= sizes.found();
        } else {
            skip(head.stored());
        }
        longestSkipped = Math.max(longestSkipped, head.length());
        return head.length();
    }

    /** Skips a listpack, and returns its unpacked length. */
    long skipListpack() throws IOException {
        return skipString(true);
    }

    /** True if a listpack that went into the payload since {@link #forgetSkipped} has one of the {@link OddSizes}. */
    boolean skippedOddSize() {
        return skippedOddSize;
    }

    /** Returns the length of the longest string that was skipped since {@link #forgetSkipped}. */
    long longestSkipped() {
        return longestSkipped;
    }

    void forgetSkipped() {
        longestSkipped = 0;
        skippedOddSize = false;
    }

    /** Reads a key's name, a library, or a small hash. */
    byte[] string() throws IOException {
        return string(LONGEST_TEXT);
    }

    byte[] string(long limit) throws IOException {
        Head head = head();
        if (head.first() >= ENCODED && head.first() != LZF) {
            int unused = 64 - 8 * (int) head.stored();
            return Long.toString((littleEndian((int) head.stored()) << unused) >> unused)
                    .getBytes(StandardCharsets.US_ASCII);
        }
        if (head.length() > limit) {
            throw RdbException.unsupported("a key name, a library or an element of more than " + limit + " bytes");
        }
        return collect(head);
    }

    byte[] bytes(int count) throws IOException {
        return collect(new Head(0, count, count));
    }

    /** A stated length may be damaged, so memory is taken as bytes arrive. Only an element that can't be held twice gets it at once. */
    private byte[] collect(Head head) throws IOException {
        payload.reserve(head.length());
        if (head.length() > buffer.length && head.length() <= LONGEST_TEXT) {
            ByteArrayOutputStream arrived = new ByteArrayOutputStream();
            read(head, (bytes, from, to) -> arrived.write(bytes, from, to - from));
            return arrived.toByteArray();
        }
        ByteBuffer whole = ByteBuffer.allocate(Math.toIntExact(head.length()));
        read(head, (bytes, from, to) -> whole.put(bytes, from, to - from));
        return whole.array();
    }

    /** Reads the rest of a string that is no number. */
    void read(Head head, Chunks out) throws IOException {
        if (head.first() == LZF) {
            Lzf.unpack(this, head.stored(), head.length(), out);
            return;
        }
        for (long left = head.stored(); left > 0; ) {
            need();
            int count = (int) Math.min(left, end - at);
            out.accept(buffer, at, at + count);
            at += count;
            left -= count;
        }
    }

    /** Reads to the end, and returns the last bytes. Zeros come first if there were fewer. */
    byte[] drain(int count) throws IOException {
        copied = -1;
        byte[] last = new byte[count];
        while (hasMore()) {
            int fresh = Math.min(count, end - at);
            System.arraycopy(last, fresh, last, 0, count - fresh);
            System.arraycopy(buffer, end - fresh, last, count - fresh, fresh);
            at = end;
        }
        return last;
    }

    /** Returns what has not been read. */
    InputStream rest() {
        return new SequenceInputStream(new ByteArrayInputStream(buffer, at, end - at), in);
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

    RdbException damaged(String what) {
        return RdbException.damaged("it has " + what + " at byte " + position());
    }
}
