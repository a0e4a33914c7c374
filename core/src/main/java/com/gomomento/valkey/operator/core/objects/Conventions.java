package com.gomomento.valkey.operator.core.objects;

import com.gomomento.valkey.operator.core.plan.Markers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The labels, annotations and ServiceAccount that a company's policies may demand for all objects of a cluster.
 *
 * @param common {@code spec.commonLabels} and {@code spec.commonAnnotations}, as the user wrote them
 * @param serviceAccount {@code spec.serviceAccountName}
 */
public record Conventions(Metadata common, Optional<String> serviceAccount) {

    /** No field is set. */
    public static final Conventions NONE = new Conventions(Metadata.NONE, Optional.empty());

    /** Annotation of a pod: its {@code serviceAccountName}. Missing if it has the namespace's default. */
    public static final String SERVICE_ACCOUNT = Markers.PREFIX + "service-account";

    /** This many labels are allowed, and as many annotations. */
    public static final int MOST = 32;

    /** The limit for an annotation's value, in characters. All annotations together take half of what Kubernetes allows an object. */
    private static final int LONGEST_VALUE = 4096;

    private static final String DNS_LABEL = "[a-z0-9](?:[-a-z0-9]*[a-z0-9])?";
    private static final String DNS_NAME = "(?=[^/]{1,253}(?:/|$))" + DNS_LABEL + "(?:\\." + DNS_LABEL + ")*";
    private static final String WORD = "[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
    private static final Pattern NAME = Pattern.compile("(?:" + DNS_NAME + "/)?" + WORD);
    private static final Pattern LABEL_VALUE = Pattern.compile("(?:" + WORD + ")?");
    private static final Pattern ACCOUNT = Pattern.compile("(?!.*/)" + DNS_NAME);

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
        List<String> faults = new ArrayList<>();
        addFaults(faults, "spec.commonLabels", common.labels(), true);
        addFaults(faults, "spec.commonAnnotations", common.annotations(), false);
        if (serviceAccount.isPresent() && !ACCOUNT.matcher(serviceAccount.get()).matches()) {
            faults.add("spec.serviceAccountName is " + quote(serviceAccount.get())
                    + ", allowed are up to 253 lower-case letters, digits, '-' and '.'");
        }
        return List.copyOf(faults);
    }

    /** Returns a copy without the values that can't be used. Lost pods are replaced while the spec is invalid, too. */
    public Conventions usable() {
        return equals(NONE)
                ? this
                : new Conventions(
                        new Metadata(usable(common.labels(), true), usable(common.annotations(), false)),
                        serviceAccount.filter(ACCOUNT.asMatchPredicate()));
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
            fault(entry, labels).ifPresent(why -> faults.add(field + " has " + quote(entry.getKey()) + why));
        }
    }

    private static Optional<String> fault(Map.Entry<String, String> entry, boolean label) {
        if (isReserved(entry.getKey())) {
            return Optional.of(", which is reserved for the operator");
        }
        if (!NAME.matcher(entry.getKey()).matches()) {
            return Optional.of(", allowed is a name such as team or example.com/team");
        }
        if (label && !LABEL_VALUE.matcher(entry.getValue()).matches()) {
            return Optional.of(" with the value " + quote(entry.getValue())
                    + ", allowed are up to 63 letters and digits, with '-', '_' or '.' between them");
        }
        return entry.getValue().length() > LONGEST_VALUE
                ? Optional.of(" with a value of more than " + LONGEST_VALUE + " characters")
                : Optional.empty();
    }

    private static String quote(String text) {
        return "'" + text.substring(0, Math.min(text.length(), 80)).replaceAll("\\p{C}", "?") + "'";
    }
}
