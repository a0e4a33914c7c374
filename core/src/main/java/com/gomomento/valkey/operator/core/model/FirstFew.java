package com.gomomento.valkey.operator.core.model;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Cuts a list in a message short, so that the rest of the message stays in sight. */
public final class FirstFew {

    private FirstFew() {}

    /** Returns "a, b, ..." if there are more than {@code most} names. It looks at no more of them than it needs. */
    public static String of(Stream<?> names, int most) {
        List<String> first = names.limit(most + 1L).map(String::valueOf).toList();
        return first.stream().limit(most).collect(Collectors.joining(", ", "", first.size() > most ? ", ..." : ""));
    }
}
