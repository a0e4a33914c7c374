package com.gomomento.valkey.operator.mover.rdb;

import java.nio.charset.StandardCharsets;

/** Puts names from users' data into messages. */
public final class Quoting {

    private static final int LONGEST = 80;

    private Quoting() {}

    /** Returns the start of a name in quotes, with a question mark for each character that can't be printed. */
    public static String quote(byte[] name) {
        String start = new String(name, 0, Math.min(name.length, LONGEST), StandardCharsets.UTF_8);
        return '"' + start.replaceAll("[\\p{C}\\uFFFD]", "?") + (name.length > LONGEST ? "...\"" : "\"");
    }
}
