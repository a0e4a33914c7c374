package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.declare.DefaultConfig;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A custom resource as the API server sent it: plain maps, lists, texts, numbers and booleans. Its content is not
 * checked yet.
 *
 * @param namespace {@code metadata.namespace}; empty for cluster-scoped kinds
 * @param name {@code metadata.name}
 * @param uid {@code metadata.uid}
 * @param generation {@code metadata.generation}; 0 if there is none
 * @param deleting true if {@code metadata.deletionTimestamp} is set
 * @param content {@code spec}, {@code status}, and what {@code metadata} says of a {@link DefaultConfig}; other fields are dropped
 */
public record CustomObject(
        String namespace, String name, String uid, long generation, boolean deleting, Map<String, Object> content) {

    private static final Set<String> READ = Set.of("spec", "status");

    private static final String CREATED = "creationTimestamp";
    private static final Set<String> ANNOTATIONS = Set.of(DefaultConfig.MARK, DefaultConfig.CHOICE);

    /** Copies only what is read, because the metadata may contain whole older versions of the object. */
    public CustomObject {
        Map<String, Object> read = new LinkedHashMap<>(content);
        read.keySet().retainAll(READ);
        if (content.get("metadata") instanceof Map<?, ?> metadata
                && metadata.get("annotations") instanceof Map<?, ?> all) {
            Map<Object, Object> annotations = new HashMap<>(all);
            annotations.keySet().retainAll(ANNOTATIONS);
            Object created = Objects.requireNonNullElse(metadata.get(CREATED), Instant.EPOCH.toString());
            if (!annotations.isEmpty()) {
                read.put("metadata", Map.of("annotations", annotations, CREATED, created));
            }
        }
        content = Collections.unmodifiableMap(read);
    }
}
