package com.gomomento.valkey.operator.mover.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** The checksum of RDB files and of {@code DUMP}: CRC-64 with Jones' polynomial, reflected, starting at 0. */
public final class Crc64 {

    private static final long POLYNOMIAL = 0x95AC9329AC4BC9B5L;
    private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** Row n has the effect of a byte that n more bytes follow, so that a whole word takes one step. */
    private static final long[] TABLE = new long[8 * 256];

    static {
        for (int value = 0; value < 256; value++) {
            long crc = value;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 1) == 0 ? crc >>> 1 : (crc >>> 1) ^ POLYNOMIAL;
            }
            TABLE[value] = crc;
        }
        for (int i = 256; i < TABLE.length; i++) {
            TABLE[i] = (TABLE[i - 256] >>> 8) ^ TABLE[(int) TABLE[i - 256] & 0xFF];
        }
    }

    private Crc64() {}

    /** Returns the checksum after the bytes from {@code from} up to, but without, {@code to}. */
    public static long update(long start, byte[] bytes, int from, int to) {
        long crc = start;
        int at = from;
        for (; at <= to - 8; at += 8) {
            long word = crc ^ (long) WORD.get(bytes, at);
            crc = (row(7, word) ^ row(6, word >>> 8))
                    ^ (row(5, word >>> 16) ^ row(4, word >>> 24))
                    ^ ((row(3, word >>> 32) ^ row(2, word >>> 40)) ^ (row(1, word >>> 48) ^ row(0, word >>> 56)));
        }
        for (; at < to; at++) {
            crc = (crc >>> 8) ^ row(0, crc ^ bytes[at]);
        }
        return crc;
    }

    private static long row(int row, long lowestByte) {
        return TABLE[row * 256 + ((int) lowestByte & 0xFF)];
    }
}
