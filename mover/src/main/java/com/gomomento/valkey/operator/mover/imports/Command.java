package com.gomomento.valkey.operator.mover.imports;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.valkey.protocol.RespWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** One command of the replication stream. Word 0 is its name. */
final class Command {
    private static final int LONGEST_NAME = 40;

    private final byte[][] words;
    private final String name;

    Command(byte[]... words) {
        this.words = words;
        this.name = keyword(0);
    }

    /** Makes a command. Words other than byte arrays are converted to text. */
    static Command of(Object... words) {
        return new Command(RespWriter.words(words));
    }

    static Command of(List<?> words) {
        return of(words.toArray());
    }

    /** Returns the name in upper case. */
    String name() {
        return name;
    }

    int size() {
        return words.length;
    }

    byte[][] words() {
        return words;
    }

    byte[] word(int index) {
        if (index >= words.length) {
            throw malformed();
        }
        return words[index];
    }

    List<byte[]> from(int index) {
        return Arrays.asList(words).subList(Math.min(index, words.length), words.length);
    }

    /** Returns the beginning of a word in upper case; empty text after the last word. */
    String keyword(int index) {
        return index < words.length
                ? new String(words[index], 0, Math.min(words[index].length, LONGEST_NAME), ISO_8859_1)
                        .toUpperCase(Locale.ROOT)
                : "";
    }

    long number(int index) {
        try {
            return Long.parseLong(keyword(index));
        } catch (NumberFormatException e) {
            throw malformed();
        }
    }

    /** Returns a copy with one word replaced. */
    Command with(int index, byte[] word) {
        byte[][] copy = words.clone();
        copy[index] = word;
        return new Command(copy);
    }

    private Refusal malformed() {
        return new Refusal("the source ran " + name + " with arguments that the import does not understand");
    }
}
