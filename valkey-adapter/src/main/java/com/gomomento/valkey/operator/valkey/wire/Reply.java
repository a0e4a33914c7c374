package com.gomomento.valkey.operator.valkey.wire;

import java.util.List;

/** A server's reply to one command. */
public sealed interface Reply {

    /**
     * A single value.
     *
     * @param value a string, or a number as text; empty for a null
     */
    record Text(String value) implements Reply {}

    /**
     * An array, or a map as a list in which names and values alternate.
     *
     * @param items in the order in which the server sent them
     */
    record Items(List<Reply> items) implements Reply {
        /** Copies the items. */
        public Items {
            items = List.copyOf(items);
        }
    }

    /**
     * An error.
     *
     * @param words the server's own text. It begins with the error code, for instance {@code ERR Unknown node ...}
     */
    record Refusal(String words) implements Reply {

        /** True if the error has this code, for instance {@code LOADING} or {@code NOAUTH}. */
        public boolean hasCode(String code) {
            return words.equals(code) || words.startsWith(code + " ");
        }
    }
}
