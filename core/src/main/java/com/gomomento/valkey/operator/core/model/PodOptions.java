package com.gomomento.valkey.operator.core.model;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The pod fields that a company's policies may demand. Only a change of the affinity replaces pods that run.
 *
 * @param labels {@code spec.podLabels}
 * @param priorityClassName {@code spec.priorityClassName}
 * @param imagePullSecrets the names in {@code spec.imagePullSecrets}
 * @param affinity {@code spec.placement.affinity}
 * @param livenessFailures {@code spec.livenessProbe.failureThreshold}; empty for no such probe
 */
public record PodOptions(
        SortedMap<String, String> labels,
        Optional<String> priorityClassName,
        List<String> imagePullSecrets,
        List<AffinityTerm> affinity,
        Optional<Integer> livenessFailures) {

    /** No option is set. */
    public static final PodOptions NONE = new PodOptions(new TreeMap<>(), Optional.empty(), List.of());

    /** Copies the collections. */
    public PodOptions {
        labels = Check.sortedCopy(labels);
        imagePullSecrets = List.copyOf(imagePullSecrets);
        affinity = List.copyOf(affinity);
    }

    /** Creates options without affinity and liveness probe. */
    public PodOptions(
            SortedMap<String, String> labels, Optional<String> priorityClassName, List<String> imagePullSecrets) {
        this(labels, priorityClassName, imagePullSecrets, List.of(), Optional.empty());
    }
}
