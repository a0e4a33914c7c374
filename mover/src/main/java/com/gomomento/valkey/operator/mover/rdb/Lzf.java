package com.gomomento.valkey.operator.mover.rdb;

import java.io.IOException;

/** Unpacks the compression of strings in RDB files. */
final class Lzf {

    /** Three bytes stand for 264 at most. */
    static final int BEST_RATIO = 88;

    private static final int LONGEST_RUN = 264;
    private static final int FARTHEST = 8 << 10;
    private static final int WINDOW = FARTHEST + (64 << 10);

    private Lzf() {}

    /** Reads {@code packed} bytes, and gives {@code length} bytes to {@code out}. It holds only those that a run can refer to. */
    static void unpack(Input in, long packed, long length, Input.Chunks out) throws IOException {
        byte[] window = new byte[(int) Math.min(length, WINDOW)];
        int at = 0;
        int given = 0;
        long left = length;
        long end = in.position() + packed;
        while (in.position() < end) {
            if (window.length - at < Math.min(LONGEST_RUN, left)) {
                out.accept(window, given, at);
                System.arraycopy(window, at - FARTHEST, window, 0, FARTHEST);
                at = FARTHEST;
                given = FARTHEST;
            }
            int control = in.u8();
            boolean literal = control >> 5 == 0;
            int run = literal ? control + 1 : (control >> 5) + 2 + (control >> 5 == 7 ? in.u8() : 0);
            int distance = literal ? 0 : 1 + (((control & 0x1F) << 8) | in.u8());
            require(distance <= at && run <= left);
            // Byte by byte, because a run may repeat its own start.
            for (int last = at + run; at < last; at++) {
                window[at] = literal ? (byte) in.u8() : window[at - distance];
            }
            left -= run;
        }
        require(left == 0 && in.position() == end);
        out.accept(window, given, at);
    }

    private static void require(boolean sound) throws RdbException {
        if (!sound) {
            throw RdbException.damaged("a compressed string can't be unpacked");
        }
    }
}
