package com.gomomento.valkey.operator.mover.rdb;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Goes through the elements of a listpack, the form in which servers keep small collections. */
final class Listpack {

    private static final int HEADER_BYTES = 6;
    private static final int END = 0xFF;

    private final byte[] bytes;
    private int at = HEADER_BYTES;

    Listpack(byte[] bytes) {
        this.bytes = bytes;
    }

    boolean hasNext() throws RdbException {
        require(at < bytes.length);
        return (bytes[at] & 0xFF) != END;
    }

    /** Returns the next element, with a number in decimal digits. */
    byte[] next() throws RdbException {
        int start = at;
        byte[] element = element((int) unsigned(1));
        int size = at - start;
        // Each element ends with its own size, for reading backwards. Some servers put a 0 before it: see OddSizes.
        require(at < bytes.length);
        at += bytes[at] == 0 ? 1 : 0;
        at += size < 1 << 7 ? 1 : size < 1 << 14 ? 2 : size < 1 << 21 ? 3 : size < 1 << 28 ? 4 : 5;
        return element;
    }

    long nextNumber() throws RdbException {
        try {
            return Long.parseLong(new String(next(), StandardCharsets.US_ASCII));
        } catch (NumberFormatException e) {
            throw RdbException.damaged("a listpack has text in place of a number");
        }
    }

    private byte[] element(int first) throws RdbException {
        if (first < 0x80) {
            return digits(first, 64);
        }
        if (first < 0xC0) {
            return text(first & 0x3F);
        }
        if (first < 0xE0) {
            return digits(((first & 0x1FL) << 8) | unsigned(1), 13);
        }
        if (first < 0xF0) {
            return text(((first & 0x0FL) << 8) | unsigned(1));
        }
        return switch (first) {
            case 0xF0 -> text(unsigned(4));
            case 0xF1 -> digits(unsigned(2), 16);
            case 0xF2 -> digits(unsigned(3), 24);
            case 0xF3 -> digits(unsigned(4), 32);
            case 0xF4 -> digits(unsigned(8), 64);
            default -> throw RdbException.damaged("a listpack has an unknown kind of element");
        };
    }

    private static byte[] digits(long number, int bits) {
        return Long.toString((number << (64 - bits)) >> (64 - bits)).getBytes(StandardCharsets.US_ASCII);
    }

    private byte[] text(long length) throws RdbException {
        require(length <= bytes.length - at);
        int from = at;
        at += (int) length;
        return Arrays.copyOfRange(bytes, from, at);
    }

    private long unsigned(int count) throws RdbException {
        require(count <= bytes.length - at);
        long number = 0;
        for (int i = 0; i < count; i++) {
            number |= (bytes[at++] & 0xFFL) << (8 * i);
        }
        return number;
    }

    private static void require(boolean inside) throws RdbException {
        if (!inside) {
            throw RdbException.damaged("a listpack breaks off");
        }
    }
}
