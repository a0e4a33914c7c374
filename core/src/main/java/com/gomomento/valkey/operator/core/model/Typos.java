package com.gomomento.valkey.operator.core.model;

import java.util.stream.IntStream;

/** Tells how near a name is to a known one. */
public final class Typos {

    private Typos() {}

    /** Returns the Levenshtein distance. */
    public static int between(String typed, String known) {
        int[] row = IntStream.rangeClosed(0, known.length()).toArray();
        for (int i = 0; i < typed.length(); i++) {
            int[] above = row.clone();
            row[0]++;
            for (int j = 0; j < known.length(); j++) {
                row[j + 1] = Math.min(
                        above[j] + (typed.charAt(i) == known.charAt(j) ? 0 : 1), 1 + Math.min(row[j], above[j + 1]));
            }
        }
        return row[known.length()];
    }
}
