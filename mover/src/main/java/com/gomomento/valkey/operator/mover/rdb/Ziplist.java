package com.gomomento.valkey.operator.mover.rdb;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Reads a ziplist, the form in which Redis 6.2 and older keep the elements of a list. */
final class Ziplist {
    private static final int HEADER_BYTES = 10;
    private static final int LONG_PREVIOUS = 0xFE;
    private static final int END = 0xFF;

    private Ziplist() {}

    /** Gives each element to {@code out}, with a number in decimal digits. */
    static void forEach(byte[] ziplist, Consumer<byte[]> out) throws RdbException {
        ByteBuffer in = ByteBuffer.wrap(ziplist).order(ByteOrder.LITTLE_ENDIAN);
        try {
            text(in, HEADER_BYTES);
            // Each element begins with the size of the one before.
            for (int previous = in.get() & 0xFF; previous != END; previous = in.get() & 0xFF) {
                if (previous == LONG_PREVIOUS) {
                    in.getInt();
                }
                out.accept(element(in, in.get() & 0xFF));
            }
        } catch (BufferUnderflowException e) {
            throw RdbException.damaged("a ziplist breaks off");
        }
    }

    private static byte[] element(ByteBuffer in, int first) throws RdbException {
        return switch (first >> 6) {
            case 0 -> text(in, first);
            case 1 -> text(in, ((first & 0x3F) << 8) | (in.get() & 0xFF));
            case 2 -> text(in, Integer.reverseBytes(in.getInt()));
            default -> Long.toString(number(in, first)).getBytes(StandardCharsets.US_ASCII);
        };
    }

    private static long number(ByteBuffer in, int first) throws RdbException {
        if (first > 0xF0 && first < 0xFE) {
            return first - 0xF1L;
        }
        return switch (first) {
            case 0xFE -> in.get();
            case 0xC0 -> in.getShort();
            case 0xF0 -> (in.getShort() & 0xFFFF) | (in.get() << 16);
            case 0xD0 -> in.getInt();
            case 0xE0 -> in.getLong();
            default -> throw RdbException.damaged("a ziplist has an unknown kind of element");
        };
    }

    private static byte[] text(ByteBuffer in, int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] text = new byte[length];
        in.get(text);
        return text;
    }
}
