package com.gomomento.valkey.operator.core.objects;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Labels and annotations that objects are to have. */
public record Metadata(SortedMap<String, String> labels, SortedMap<String, String> annotations) {

    /** No label and no annotation. */
    public static final Metadata NONE = of(Map.of(), Map.of());

    private static final String EXCLUDE_FROM_BACKUP = "velero.io/exclude-from-backup";
    private static final String AMBIENT = "istio.io/dataplane-mode";

    /** The operator is outside of any mesh, and could not reach servers in a strict one. */
    private static final Metadata OF_POD = of(Map.of(AMBIENT, "none"), Map.of());

    /** A restored mover would repeat its task. */
    private static final Metadata OF_MOVER = of(Map.of(AMBIENT, "none", EXCLUDE_FROM_BACKUP, "true"), Map.of());

    /** A restored EndpointSlice would lead clients to the addresses of other pods. */
    private static final Metadata OF_SLICE = of(Map.of(EXCLUDE_FROM_BACKUP, "true"), Map.of());

    /** Argo CD treats a PersistentVolumeClaim without an owner as its own if the application has the cluster's name, and would prune it. */
    private static final Metadata OF_CLAIM = of(
            Map.of(),
            Map.of(
                    "argocd.argoproj.io/compare-options", "IgnoreExtraneous",
                    "argocd.argoproj.io/sync-options", "Prune=false,Delete=false"));

    /**
     * Matches the names by which Reflector, kubernetes-replicator, Config Syncer, Synator, the Hierarchical Namespace Controller and their
     * like are told to copy a Secret. Only the prefix of a name counts, because a policy may demand a label such as {@code replication-tier}.
     */
    private static final Pattern COPIES_SECRETS = Pattern.compile(
            "[^/]*(reflect|replicat|mirror|kubed\\.|syncer|synator|secret-?(sync|cop)|clustersecret)[^/]*/.*"
                    + "|propagate\\.hnc\\.x-k8s\\.io/(all|select|treeSelect)");

    /** Copies the maps. */
    public Metadata {
        labels = Check.sortedCopy(labels);
        annotations = Check.sortedCopy(annotations);
    }

    /** Creates it from any maps. */
    public static Metadata of(Map<String, String> labels, Map<String, String> annotations) {
        return new Metadata(new TreeMap<>(labels), new TreeMap<>(annotations));
    }

    /** Returns the labels and annotations that tell other tools to leave objects of this kind alone. A value that somebody else sets has priority. */
    public static Metadata defaults(ObjectRef.Kind kind) {
        return switch (kind) {
            case POD -> OF_POD;
            case MOVER -> OF_MOVER;
            case ENDPOINT_SLICE -> OF_SLICE;
            case CLAIM -> OF_CLAIM;
            case CLUSTER, NODE, BACKUP, SERVICE, CONFIG_MAP, SECRET, DISRUPTION_BUDGET, NETWORK_POLICY -> NONE;
        };
    }

    /** True if it has no label and no annotation. */
    public boolean isEmpty() {
        return labels.isEmpty() && annotations.isEmpty();
    }

    /** Returns a copy with the entries of {@code first}, which replace those of the same names. */
    public Metadata with(Metadata first) {
        SortedMap<String, String> allLabels = new TreeMap<>(labels);
        SortedMap<String, String> allAnnotations = new TreeMap<>(annotations);
        allLabels.putAll(first.labels);
        allAnnotations.putAll(first.annotations);
        return new Metadata(allLabels, allAnnotations);
    }

    /** Returns a copy without what would have another tool copy the Secret, with the operator's own passwords or the servers' key. */
    public Metadata forInternalSecret() {
        SortedMap<String, String> otherLabels = new TreeMap<>(labels);
        SortedMap<String, String> otherAnnotations = new TreeMap<>(annotations);
        otherLabels.keySet().removeIf(COPIES_SECRETS.asMatchPredicate());
        otherAnnotations.keySet().removeIf(COPIES_SECRETS.asMatchPredicate());
        return new Metadata(otherLabels, otherAnnotations);
    }

    /** Returns a copy without the names that {@code other} has. */
    public Metadata without(Metadata other) {
        if (isEmpty() || other.isEmpty()) {
            return this;
        }
        SortedMap<String, String> otherLabels = new TreeMap<>(labels);
        SortedMap<String, String> otherAnnotations = new TreeMap<>(annotations);
        otherLabels.keySet().removeAll(other.labels.keySet());
        otherAnnotations.keySet().removeAll(other.annotations.keySet());
        return new Metadata(otherLabels, otherAnnotations);
    }
}
