package com.gomomento.valkey.operator.core.declare;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects everything that is wrong with an input, so that the user can fix it in one go. */
final class Problems {

    /** The most problems in one message. Longer messages are hard to read in a status. */
    private static final int SHOWN = 5;

    private final Set<String> sentences = new LinkedHashSet<>();
    private final Set<String> choices = new LinkedHashSet<>();
    private final Set<String> errorsOfV06 = new LinkedHashSet<>();

    void add(String sentence) {
        sentences.add(sentence);
    }

    void add(String sentence, String errorOfV06) {
        add(sentence);
        errorsOfV06.add(errorOfV06);
    }

    /** Adds what is allowed. That is no problem, so it takes the place of none. */
    void offer(String sentence) {
        choices.add(sentence);
    }

    List<String> errorsOfV06() {
        return errorsOfV06.stream().limit(SHOWN).toList();
    }

    boolean isEmpty() {
        return sentences.isEmpty();
    }

    /** Returns the first problems in the order in which they were found, the number of the others, and what is allowed. */
    String sentence() {
        String shown = String.join("; ", sentences.stream().limit(SHOWN).toList());
        String all = sentences.size() > SHOWN ? shown + "; and " + (sentences.size() - SHOWN) + " more" : shown;
        return Stream.concat(Stream.of(all), choices.stream()).collect(Collectors.joining("; "));
    }
}
