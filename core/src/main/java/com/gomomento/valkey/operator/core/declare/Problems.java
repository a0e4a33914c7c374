package com.gomomento.valkey.operator.core.declare;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects everything that is wrong with an input, so that the user can fix it in one go. */
final class Problems {

    /** The most problems in one message. Longer messages are hard to read in a status. */
    private static final int SHOWN = 5;

    private final Set<String> sentences = new LinkedHashSet<>();
    private final Set<String> errorsOfV06 = new LinkedHashSet<>();

    void add(String sentence) {
        sentences.add(sentence);
    }

    void add(String sentence, String errorOfV06) {
        add(sentence);
        errorsOfV06.add(errorOfV06);
    }

    List<String> errorsOfV06() {
        return errorsOfV06.stream().limit(SHOWN).toList();
    }

    boolean isEmpty() {
        return sentences.isEmpty();
    }

    /** Returns the first problems in the order in which they were found, and the number of the others. */
    String sentence() {
        String shown = String.join("; ", sentences.stream().limit(SHOWN).toList());
        return sentences.size() > SHOWN ? shown + "; and " + (sentences.size() - SHOWN) + " more" : shown;
    }
}
