package com.gomomento.valkey.operator.harness.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The texts in Java sources. Where a value is joined to a text with {@code +}, the text has {@link #GAP}. */
final class SourceTexts {

    /** Stands for a value. */
    static final String GAP = "…";

    private static final Pattern TOKEN = Pattern.compile(
            "//[^\n]*|/\\*.*?\\*/|'(?:\\\\.|[^'\\\\])+'|\"((?:\\\\.|[^\"\\\\])*+)\"|\\w+|\\S", Pattern.DOTALL);

    private final String file;
    private final String source;
    private final List<Text> texts = new ArrayList<>();
    private final Deque<String> calls = new ArrayDeque<>();
    private int statement;

    private SourceTexts(String file, String source) {
        this.file = file;
        this.source = source;
    }

    /**
     * A text.
     *
     * @param place file and line, such as {@code RollRule.java:86}
     * @param statement file and number of the statement
     * @param calls names of the methods and constructors in whose parentheses the text stands, innermost first
     * @param text with {@link #GAP} at an end where a value is joined
     */
    record Text(String place, String statement, List<String> calls, String text) {

        private Text with(String more) {
            return new Text(place, statement, calls, text + more);
        }
    }

    /** All texts in the Java files below a folder. */
    static List<Text> below(Path folder) {
        List<Text> texts = new ArrayList<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".java"))
                    .sorted()
                    .toList()) {
                SourceTexts source = new SourceTexts(file.getFileName().toString(), Files.readString(file));
                source.read();
                texts.addAll(source.texts);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return texts;
    }

    private void read() {
        boolean afterText = false;
        boolean joined = false;
        String before = "";
        Matcher token = TOKEN.matcher(source);
        while (token.find()) {
            String word = token.group();
            if (word.equals("+")) {
                joined = true;
            } else if (!word.startsWith("//") && !word.startsWith("/*")) {
                String text = token.group(1);
                if (afterText && joined) {
                    texts.add(texts.removeLast().with(text == null ? GAP : text.translateEscapes()));
                } else if (text != null) {
                    add(token.start(), (joined ? GAP : "") + text.translateEscapes());
                }
                enterOrLeave(word, before);
                afterText = text != null;
                joined = false;
                before = word;
            }
        }
    }

    private void add(int start, String text) {
        long line = source.substring(0, start).lines().count();
        texts.add(new Text(file + ":" + line, file + " " + statement, List.copyOf(calls), text));
    }

    private void enterOrLeave(String word, String before) {
        switch (word) {
            case "(" -> calls.push(before);
            case ")" -> calls.pop();
            case ";", "{", "}" -> statement++;
            default -> {}
        }
    }
}
