package com.gomomento.valkey.operator.valkey.read;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@code name:value} lines of a text, found in one pass. Each observation has some 200 of them and needs 30, so no line becomes a string
 * before it is asked for.
 */
final class InfoLines {

    /** The factor of the hash is random, so that no server can send names that all have one hash code. */
    private static final long FACTOR = new SecureRandom().nextLong() | 1;

    /** Lines are some 30 letters long, so the first table is seldom too small. */
    private static final int LETTERS_AN_ENTRY = 8;

    private static final int LARGEST_FIRST_CAPACITY = 512;

    private final String text;
    private final List<String> modules = new ArrayList<>();
    private boolean listsModules;

    /** A hash table. Each line has three places: its hash code, where it begins, and where its colon is. A free entry has no colon. */
    private int[] table;

    private int count;

    private InfoLines(String text) {
        this.text = text;
        this.table = new int
                [3 * Integer.highestOneBit(Math.clamp(text.length() / LETTERS_AN_ENTRY, 2, LARGEST_FIRST_CAPACITY))];
    }

    /**
     * Reads a text that ends with a line feed.
     *
     * @param withModules true if modules may have appended sections of their own, in any form. Those are left out.
     */
    static InfoLines of(String source, String text, boolean withModules) throws MalformedReply {
        InfoLines lines = new InfoLines(text);
        char[] letters = text.toCharArray();
        boolean lastSection = false;
        for (int from = 0, end; from < letters.length; from = end + 1) {
            long hash = 0;
            int colon = from;
            for (char letter = letters[colon]; letter != ':' && letter != '\n'; letter = letters[++colon]) {
                hash = (hash + letter) * FACTOR;
            }
            end = colon;
            while (letters[end] != '\n') {
                end++;
            }
            if (letters[from] == '#') {
                if (lastSection) {
                    break;
                }
                lines.listsModules |= withModules && text.startsWith("# Modules", from);
                lastSection = lines.listsModules && text.startsWith("# Keyspace", from);
            } else if (lines.listsModules && text.startsWith("module:", from)) {
                lines.modules.add(lines.from(colon + 1));
            } else if (colon > from && colon < end) {
                if (!lines.add((int) (hash >>> Integer.SIZE), from, colon)) {
                    throw new MalformedReply(source + " has a name twice", lines.from(from));
                }
            } else if (end - from > (letters[from] == '\r' ? 1 : 0)) {
                throw new MalformedReply(source + " has a line that is not name:value", lines.from(from));
            }
        }
        return lines;
    }

    /** Returns the values of the lines {@code module}; empty without the section {@code modules}. */
    Optional<List<String>> modules() {
        return listsModules ? Optional.of(modules) : Optional.empty();
    }

    Optional<String> find(String name) {
        long hash = 0;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash + name.charAt(i)) * FACTOR;
        }
        int colon = table[place((int) (hash >>> Integer.SIZE), name, 0, name.length()) + 2];
        return colon == 0 ? Optional.empty() : Optional.of(from(colon + 1));
    }

    SortedMap<String, String> startingWith(String prefix) {
        SortedMap<String, String> found = new TreeMap<>();
        for (int at = 0; at < table.length; at += 3) {
            if (table[at + 2] != 0 && text.startsWith(prefix, table[at + 1])) {
                found.put(text.substring(table[at + 1], table[at + 2]), from(table[at + 2] + 1));
            }
        }
        return found;
    }

    /** Returns the rest of a line. */
    private String from(int begin) {
        int end = text.indexOf('\n', begin);
        return text.substring(begin, end > begin && text.charAt(end - 1) == '\r' ? end - 1 : end);
    }

    /** Returns false if the name is there already. */
    private boolean add(int hash, int from, int colon) {
        int at = place(hash, text, from, colon - from);
        if (table[at + 2] != 0) {
            return false;
        }
        table[at] = hash;
        table[at + 1] = from;
        table[at + 2] = colon;
        // At most half of the entries are taken.
        if (++count * 6 > table.length) {
            int[] full = table;
            table = new int[2 * full.length];
            count = 0;
            for (int old = 0; old < full.length; old += 3) {
                if (full[old + 2] != 0) {
                    add(full[old], full[old + 1], full[old + 2]);
                }
            }
        }
        return true;
    }

    /** Returns the entry of a name, or the free one where it belongs. */
    private int place(int hash, String holder, int from, int length) {
        int at = 3 * (hash & (table.length / 3 - 1));
        while (table[at + 2] != 0
                && !(table[at] == hash
                        && table[at + 2] - table[at + 1] == length
                        && text.regionMatches(table[at + 1], holder, from, length))) {
            at = (at + 3) % table.length;
        }
        return at;
    }
}
