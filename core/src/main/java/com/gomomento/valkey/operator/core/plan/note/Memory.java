package com.gomomento.valkey.operator.core.plan.note;

import java.util.Map;

/**
 * One kind of thing that the planner remembers from one step to the next. It is declared beside the code that needs it.
 *
 * @param <K> what an entry is about, such as a pod
 * @param <V> what is remembered about it
 */
public final class Memory<K, V> {

    private final String name;
    private final boolean preventsRest;

    private Memory(String name, boolean preventsRest) {
        this.name = name;
        this.preventsRest = preventsRest;
    }

    /** Declares a memory with a deadline or a next try. While it has entries, each step makes a plan. */
    public static <K, V> Memory<K, V> preventingRest(String name) {
        return new Memory<>(name, true);
    }

    /** Declares a memory for which the plan at the next heartbeat is soon enough. */
    public static <K, V> Memory<K, V> allowingRest(String name) {
        return new Memory<>(name, false);
    }

    @SuppressWarnings("unchecked") // Only Memories.with adds entries, and it checks their types.
    Map<K, V> typed(Map<?, ?> entries) {
        return (Map<K, V>) entries;
    }

    boolean preventsRest() {
        return preventsRest;
    }

    @Override
    public String toString() {
        return name;
    }
}
