package com.gomomento.valkey.operator.core.plan.rule;

/** Numbers in messages. */
public final class Count {
    private Count() {}

    /** Returns "1 node" or "2 nodes". */
    public static String of(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
