package com.gomomento.valkey.operator.core.plan.note;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The entries of each {@link Memory}. A step reads those of the last step, and begins with none for the next. Immutable. */
public record Memories(Map<Memory<?, ?>, Map<?, ?>> entries) {

    public static final Memories NONE = new Memories(Map.of());

    /** Returns the entries of one memory, in the order in which they were added. */
    public <K, V> Map<K, V> of(Memory<K, V> memory) {
        return memory.typed(entries.getOrDefault(memory, Map.of()));
    }

    public <K, V> Optional<V> get(Memory<K, V> memory, K key) {
        return Optional.ofNullable(of(memory).get(key));
    }

    /** Returns a copy in which a memory has these entries. */
    public <K, V> Memories with(Memory<K, V> memory, Map<K, V> own) {
        if (own.isEmpty()) {
            return this;
        }
        Map<Memory<?, ?>, Map<?, ?>> all = new LinkedHashMap<>(entries);
        all.put(memory, Collections.unmodifiableMap(new LinkedHashMap<>(own)));
        return new Memories(Collections.unmodifiableMap(all));
    }

    public boolean preventRest() {
        return entries.keySet().stream().anyMatch(Memory::preventsRest);
    }
}
