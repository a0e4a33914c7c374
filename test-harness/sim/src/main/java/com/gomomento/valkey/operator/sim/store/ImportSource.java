package com.gomomento.valkey.operator.sim.store;

import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The server that an import reads. Its clients write until it is paused. */
public final class ImportSource {

    /** The number of a key that is written once. Clients keep rewriting the key 0 of a slot, which would hide its loss. */
    public static final int LASTING_KEY = 1;

    private static final int KEYS = 12;

    private final SortedMap<Long, Long> keys = someKeys();
    private long writes;
    private boolean paused;

    /** Returns keys all over the slots, each with its version, by {@code slot << 32 | key}. */
    public static SortedMap<Long, Long> someKeys() {
        SortedMap<Long, Long> some = new TreeMap<>();
        for (long i = 0; i < KEYS; i++) {
            some.put((i * SlotSet.COUNT / KEYS) << 32 | LASTING_KEY, 1L);
        }
        return some;
    }

    /** Lets its clients write once, unless it is paused. */
    public void takeWrite() {
        if (!paused) {
            writes++;
            keys.merge(List.copyOf(keys.keySet()).get((int) (writes % KEYS)), 1L, Long::sum);
        }
    }

    /** {@code CLIENT PAUSE}, for longer than any world lasts. */
    public void pause() {
        paused = true;
    }

    /** Returns its keys as they are now. */
    public SortedMap<Long, Long> keys() {
        return new TreeMap<>(keys);
    }
}
