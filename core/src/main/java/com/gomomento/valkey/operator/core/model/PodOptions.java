package com.gomomento.valkey.operator.core.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The plain fields of pods that a company's policies may demand. A field in {@link #notes} replaces pods that run, and so does the affinity.
 * A field in {@link #digest} replaces only pods that Kubernetes reports as unschedulable or unable to start. Any other field counts only for
 * pods that are created later.
 *
 * @param labels {@code spec.podLabels}
 * @param priorityClassName {@code spec.priorityClassName}
 * @param imagePullSecrets the names in {@code spec.imagePullSecrets}
 * @param affinity {@code spec.placement.affinity}
 * @param livenessFailures {@code spec.livenessProbe.failureThreshold}; empty for no such probe
 * @param serviceAccount {@code spec.serviceAccountName}
 * @param ids {@code spec.securityContext}
 */
@RecordBuilder
public record PodOptions(
        SortedMap<String, String> labels,
        Optional<String> priorityClassName,
        List<String> imagePullSecrets,
        List<AffinityTerm> affinity,
        Optional<Integer> livenessFailures,
        Optional<String> serviceAccount,
        Optional<PodIds> ids)
        implements PodOptionsBuilder.With {

    /** No option is set. */
    public static final PodOptions NONE = PodOptionsBuilder.builder()
            .labels(Collections.emptySortedMap())
            .imagePullSecrets(List.of())
            .affinity(List.of())
            .build();

    /** The annotation in which a pod notes its {@link #serviceAccount}. */
    public static final String SERVICE_ACCOUNT = "valkey.gomomento.com/service-account";

    /** The annotation in which a pod notes its {@link #ids}. */
    public static final String IDS = "valkey.gomomento.com/ids";

    /** Copies the collections. */
    public PodOptions {
        labels = Check.sortedCopy(labels);
        imagePullSecrets = List.copyOf(imagePullSecrets);
        affinity = List.copyOf(affinity);
    }

    /** Returns the annotations by which a pod notes the fields whose change starts a rolling update. The text is empty for a field that is not set. */
    private Map<String, String> noted() {
        return Map.of(
                SERVICE_ACCOUNT, serviceAccount.orElse(""),
                IDS, ids.map(PodIds::text).orElse(""));
    }

    /** Returns the annotations of a new pod. A field that is not set has none, so pods of earlier releases are not replaced because of it. */
    public SortedMap<String, String> notes() {
        SortedMap<String, String> notes = new TreeMap<>(noted());
        notes.values().removeIf(String::isEmpty);
        return notes;
    }

    /** True if a pod with these annotations has the same {@link #notes}. */
    public boolean areNotedIn(Map<String, String> annotations) {
        return noted().entrySet().stream()
                .allMatch(note -> note.getValue().equals(annotations.getOrDefault(note.getKey(), "")));
    }

    /** Returns a digest of the fields that may keep a pod Pending; empty without any. Pods store it, so a field that is not set adds nothing. */
    public Optional<String> digest() {
        boolean hasFirstFields = !labels.isEmpty()
                || priorityClassName.isPresent()
                || !imagePullSecrets.isEmpty()
                || !affinity.isEmpty()
                || livenessFailures.isPresent();
        return Stream.of(
                        // Pods of earlier releases store this part, so it must stay as it is. Each further field is a
                        // part of its own.
                        hasFirstFields
                                ? Optional.of(Fingerprint.of(
                                        labels.toString(), priorityClassName.orElse(""), imagePullSecrets.toString()))
                                : Optional.<Fingerprint>empty(),
                        ids.map(PodIds::text).map(Fingerprint::of))
                .flatMap(Optional::stream)
                .reduce((earlier, next) -> Fingerprint.of(earlier.hex(), next.hex()))
                .map(Fingerprint::hex);
    }

    /** Returns a sentence for each value that can't be used. */
    public List<String> faults() {
        List<String> faults = new ArrayList<>();
        serviceAccount
                .filter(name -> !ObjectNames.isSubdomain(name))
                .ifPresent(name -> faults.add("spec.serviceAccountName is " + ObjectNames.quote(name)
                        + ", allowed are up to 253 lower-case letters, digits, '-' and '.'"));
        ids.ifPresent(asked -> faults.addAll(asked.faults()));
        return List.copyOf(faults);
    }

    /** Returns a copy without the values that can't be used. Lost pods are replaced while the spec is invalid, too, but never as root. */
    public PodOptions usable() {
        return with().serviceAccount(serviceAccount.filter(ObjectNames::isSubdomain))
                .ids(ids.filter(PodIds::isUsable))
                .build();
    }
}
