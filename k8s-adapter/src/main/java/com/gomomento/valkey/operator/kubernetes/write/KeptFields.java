package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks that an object has what a write has asked for. The API server may accept a write and drop a part of it. */
final class KeptFields {

    private KeptFields() {}

    /** Returns why the object lacks something; empty if it has all. {@code object} is its kind and name. */
    static Optional<String> whyNot(String object, Map<String, Object> asked, KubeObject written) {
        Map<String, Object> needed = needed(asked);
        if (written.has(needed)) {
            return Optional.empty();
        }
        // The API server drops the fields that its schema lacks.
        boolean pruned = needed.get("status") instanceof Map<?, ?> status
                && status.entrySet().stream()
                        .anyMatch(field -> !KubeObject.isAbsentOrEmpty(field.getValue())
                                && !written.at("status").has(String.valueOf(field.getKey())));
        return Optional.of(written.tooLarge("")
                .map(sentence -> object + ": " + sentence)
                .orElse(pruned ? OwnedWriter.OLD_CRDS : object + OwnedWriter.UNDONE));
    }

    /**
     * Returns what the object must have after a write. Its UID and version only select it. Next steps and slots are only for
     * people, so CRDs that lack these fields do no harm.
     */
    private static Map<String, Object> needed(Map<String, Object> body) {
        SortedMap<String, Object> metadata = new TreeMap<>(OwnedObjects.metadata(body));
        metadata.keySet().removeAll(Set.of("uid", "resourceVersion"));
        Map<String, Object> wish = OwnedWriter.withMetadata(body, metadata);
        if (body.get("status") instanceof Map<?, ?> status) {
            Map<Object, Object> fields = new HashMap<>(status);
            fields.remove(StatusWriter.NEXT_STEPS);
            if (fields.get("nodes") instanceof List<?> nodes) {
                fields.put("nodes", nodes.stream().map(KeptFields::withoutSlots).toList());
            }
            wish.put("status", fields);
        }
        return wish;
    }

    private static Object withoutSlots(Object node) {
        Map<?, ?> fields = new HashMap<>((Map<?, ?>) node);
        fields.remove("slots");
        return fields;
    }
}
