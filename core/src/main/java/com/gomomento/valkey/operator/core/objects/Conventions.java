package com.gomomento.valkey.operator.core.objects;

import com.gomomento.valkey.operator.core.model.ObjectNames;
import com.gomomento.valkey.operator.core.plan.Markers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The labels and annotations that a company's policies may demand for all objects of a cluster.
 *
 * @param common {@code spec.commonLabels} and {@code spec.commonAnnotations}, as the user wrote them
 */
public record Conventions(Metadata common) {

    /** No field is set. */
    public static final Conventions NONE = new Conventions(Metadata.NONE);

    /** This many labels are allowed, and as many annotations. */
    public static final int MOST = 32;

    /** The limit for an annotation's value, in characters. All annotations together take half of what Kubernetes allows an object. */
    private static final int LONGEST_VALUE = 4096;

    /** Selectors, the operator's watches and kube-proxy find objects by these. */
    private static final Set<String> RESERVED_LABELS = Set.of(
            Markers.APPLICATION,
            Markers.INSTANCE,
            Markers.MANAGED_BY,
            "kubernetes.io/service-name",
            "endpointslice.kubernetes.io/managed-by");

    /** True if users may not set this label or annotation. */
    public static boolean isReserved(String name) {
        return name.startsWith(Markers.PREFIX) || RESERVED_LABELS.contains(name);
    }

    /** Returns a sentence for each value that can't be used. */
    public List<String> faults() {
        return faults(common, "spec.commonLabels", "spec.commonAnnotations");
    }

    /** Returns a sentence for each value that can't be used in the two fields with these paths. */
    public static List<String> faults(Metadata metadata, String labelsField, String annotationsField) {
        List<String> faults = new ArrayList<>();
        addFaults(faults, labelsField, metadata.labels(), true);
        addFaults(faults, annotationsField, metadata.annotations(), false);
        return List.copyOf(faults);
    }

    /** Returns a copy without the values that can't be used. Lost pods are replaced while the spec is invalid, too. */
    public Conventions usable() {
        return equals(NONE)
                ? this
                : new Conventions(new Metadata(usable(common.labels(), true), usable(common.annotations(), false)));
    }

    private static SortedMap<String, String> usable(SortedMap<String, String> entries, boolean labels) {
        SortedMap<String, String> usable = new TreeMap<>();
        entries.entrySet().stream()
                .filter(entry -> fault(entry, labels).isEmpty())
                .limit(MOST)
                .forEach(entry -> usable.put(entry.getKey(), entry.getValue()));
        return usable;
    }

    private static void addFaults(List<String> faults, String field, Map<String, String> entries, boolean labels) {
        if (entries.size() > MOST) {
            faults.add(field + " has " + entries.size() + " entries, allowed are up to " + MOST);
            return;
        }
        for (Map.Entry<String, String> entry : entries.entrySet()) {
            fault(entry, labels)
                    .ifPresent(why -> faults.add(field + " has " + ObjectNames.quote(entry.getKey()) + why));
        }
    }

    private static Optional<String> fault(Map.Entry<String, String> entry, boolean label) {
        if (isReserved(entry.getKey())) {
            return Optional.of(", which is reserved for the operator");
        }
        if (!ObjectNames.isKey(entry.getKey())) {
            return Optional.of(", allowed is a name such as team or example.com/team");
        }
        if (label && !ObjectNames.isLabelValue(entry.getValue())) {
            return Optional.of(" with the value " + ObjectNames.quote(entry.getValue())
                    + ", allowed are up to 63 letters and digits, with '-', '_' or '.' between them");
        }
        return entry.getValue().length() > LONGEST_VALUE
                ? Optional.of(" with a value of more than " + LONGEST_VALUE + " characters")
                : Optional.empty();
    }
}
