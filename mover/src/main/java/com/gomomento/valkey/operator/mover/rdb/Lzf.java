package com.gomomento.valkey.operator.mover.rdb;

/** Unpacks the compression of strings in RDB files. */
final class Lzf {

    /** Three bytes stand for 264 at most. */
    static final int BEST_RATIO = 88;

    private Lzf() {}

    static byte[] unpack(byte[] packed, int length) throws RdbException {
        byte[] out = new byte[length];
        int written = 0;
        for (int at = 0; at < packed.length; ) {
            int control = packed[at++] & 0xFF;
            int run = control >> 5;
            if (run == 0) {
                int literal = control + 1;
                require(literal <= packed.length - at && literal <= length - written);
                System.arraycopy(packed, at, out, written, literal);
                at += literal;
                written += literal;
                continue;
            }
            require(packed.length - at >= (run == 7 ? 2 : 1));
            run += 2 + (run == 7 ? packed[at++] & 0xFF : 0);
            int distance = 1 + (((control & 0x1F) << 8) | (packed[at++] & 0xFF));
            require(distance <= written && run <= length - written);
            // Byte by byte, because a run may repeat its own start.
            for (int last = written + run; written < last; written++) {
                out[written] = out[written - distance];
            }
        }
        require(written == length);
        return out;
    }

    private static void require(boolean sound) throws RdbException {
        if (!sound) {
            throw RdbException.damaged("a compressed string can't be unpacked");
        }
    }
}
