package com.gomomento.valkey.operator.mover.wire;

import com.gomomento.valkey.operator.core.model.SlotSet;

/** Finds the hash slot of a key, as {@code CLUSTER KEYSLOT} does. */
public final class KeySlot {
    private static final int POLYNOMIAL = 0x1021;
    private static final char[] CRC16 = table();

    private KeySlot() {}

    /** Returns the slot, 0 to 16383. */
    public static int of(byte[] key) {
        int from = 0;
        int to = key.length;
        int open = find(key, '{', 0);
        int close = find(key, '}', open + 1);
        if (close < key.length && close > open + 1) {
            from = open + 1;
            to = close;
        }
        int crc = 0;
        for (int i = from; i < to; i++) {
            crc = (crc << 8) ^ CRC16[((crc >> 8) ^ key[i]) & 0xff];
        }
        return crc & (SlotSet.COUNT - 1);
    }

    private static int find(byte[] key, char wanted, int from) {
        int at = from;
        while (at < key.length && key[at] != wanted) {
            at++;
        }
        return at;
    }

    private static char[] table() {
        char[] table = new char[256];
        for (int b = 0; b < table.length; b++) {
            int crc = b << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) == 0 ? crc << 1 : (crc << 1) ^ POLYNOMIAL;
            }
            table[b] = (char) crc;
        }
        return table;
    }
}
