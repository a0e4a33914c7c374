package com.gomomento.valkey.operator.core.model;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the rules of a company may ask of every pod. A change replaces no pod that runs.
 *
 * @param labels {@code spec.podLabels}
 * @param priorityClassName {@code spec.priorityClassName}
 * @param imagePullSecrets the names in {@code spec.imagePullSecrets}
 */
public record PodOptions(
        SortedMap<String, String> labels, Optional<String> priorityClassName, List<String> imagePullSecrets) {

    /** Asks for nothing. */
    public static final PodOptions NONE = new PodOptions(new TreeMap<>(), Optional.empty(), List.of());

    /** Copies the collections. */
    public PodOptions {
        labels = Check.sortedCopy(labels);
        imagePullSecrets = List.copyOf(imagePullSecrets);
    }
}
