package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Finds the objects of one kind by a key, without a scan. A key counts within its namespace, because an owner reference may name the UID of a cluster
 * in another one. Its {@link KindCache} synchronizes all calls.
 */
final class Index<T> {

    private final Function<Cached<T>, Optional<String>> keyOf;
    private final Map<ObjectName, TreeMap<ObjectName, Cached<T>>> byKey = new HashMap<>();

    Index(Function<Cached<T>, Optional<String>> keyOf) {
        this.keyOf = keyOf;
    }

    void add(Cached<T> object) {
        key(object)
                .ifPresent(
                        key -> byKey.computeIfAbsent(key, _ -> new TreeMap<>()).put(object.name(), object));
    }

    void remove(Cached<T> object) {
        key(object)
                .ifPresent(key -> byKey.computeIfPresent(key, (_, objects) -> {
                    objects.remove(object.name());
                    return objects.isEmpty() ? null : objects;
                }));
    }

    /** The objects with this key, ordered by name. */
    List<Cached<T>> get(String namespace, String key) {
        TreeMap<ObjectName, Cached<T>> objects = byKey.get(new ObjectName(namespace, key));
        return objects == null ? List.of() : List.copyOf(objects.values());
    }

    /** How many other objects have the key of this one. */
    int siblingsOf(Cached<T> object) {
        return key(object)
                .map(byKey::get)
                .map(objects -> objects.size() - (objects.containsKey(object.name()) ? 1 : 0))
                .orElse(0);
    }

    private Optional<ObjectName> key(Cached<T> object) {
        return keyOf.apply(object).map(key -> new ObjectName(object.name().namespace(), key));
    }
}
