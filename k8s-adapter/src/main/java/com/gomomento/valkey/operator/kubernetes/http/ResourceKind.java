package com.gomomento.valkey.operator.kubernetes.http;

import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The kinds that the operator watches and writes, with their API paths. */
public enum ResourceKind {
    CLUSTER(ValkeyKind.CLUSTER),
    NODE(ValkeyKind.NODE),
    CONFIG(ValkeyKind.CONFIG),
    IMAGE(ValkeyKind.IMAGE),
    ROLE(ValkeyKind.ROLE),
    BACKUP(ValkeyKind.BACKUP),
    POD("Pod", "", "v1", "pods"),
    MOVER("Pod", "", "v1", "pods"),
    CLAIM("PersistentVolumeClaim", "", "v1", "persistentvolumeclaims"),
    SERVICE("Service", "", "v1", "services"),
    ENDPOINT_SLICE("EndpointSlice", "discovery.k8s.io", "v1", "endpointslices"),
    CONFIG_MAP("ConfigMap", "", "v1", "configmaps"),
    SECRET("Secret", "", "v1", "secrets"),
    DISRUPTION_BUDGET("PodDisruptionBudget", "policy", "v1", "poddisruptionbudgets"),
    OTHER_BUDGET("PodDisruptionBudget", "policy", "v1", "poddisruptionbudgets"),
    NETWORK_POLICY("NetworkPolicy", "networking.k8s.io", "v1", "networkpolicies"),
    MACHINE("Node", "", "v1", "nodes");

    /** The label that says who writes an EndpointSlice. */
    public static final String SLICE_MANAGED_BY = "endpointslice.kubernetes.io/managed-by";

    /** The label of a mover's pod, which says what it is for. Such a pod lacks the labels of members. */
    public static final String MOVER_LABEL = Markers.PREFIX + "mover";

    private final String kind;
    private final String group;
    private final String version;
    private final String plural;
    private final boolean namespaced;
    private final boolean labelled;

    ResourceKind(ValkeyKind custom) {
        this.kind = custom.kind();
        this.group = ValkeyKind.GROUP;
        this.version = ValkeyKind.VERSION;
        this.plural = custom.plural();
        this.namespaced = custom.namespaced();
        this.labelled = false;
    }

    /** A built-in kind. In namespaces, mostly only objects with the operator's label are watched. */
    ResourceKind(String kind, String group, String version, String plural) {
        this.kind = kind;
        this.group = group;
        this.version = version;
        this.plural = plural;
        this.namespaced = !kind.equals("Node");
        this.labelled = namespaced && !kind.equals("NetworkPolicy");
    }

    public String kind() {
        return kind;
    }

    /** The {@code apiVersion} of such an object. */
    public String apiVersion() {
        return group.isEmpty() ? version : group + "/" + version;
    }

    /** The label that watched objects must have. Empty if all objects are watched. */
    public Optional<String> labelSelector() {
        if (this == MOVER) {
            return Optional.of(MOVER_LABEL);
        }
        if (this == ENDPOINT_SLICE) {
            // Kubernetes copies the usual label from the headless Service to the EndpointSlices that it makes.
            return Optional.of(SLICE_MANAGED_BY + "=" + ValkeyKind.GROUP);
        }
        return labelled
                ? Optional.of(Markers.MANAGED_BY + (this == OTHER_BUDGET ? "!=" : "=") + Markers.OPERATOR)
                : Optional.empty();
    }

    /** The path of all objects in all namespaces. */
    public String path() {
        return root() + "/" + plural;
    }

    /** The path of the objects in one namespace. New objects are posted there. */
    public String path(String namespace) {
        return namespaced ? root() + "/namespaces/" + namespace + "/" + plural : path();
    }

    /** The path of the objects in one namespace that match a label selector. */
    public String path(String namespace, String selector) {
        return path(namespace) + "?labelSelector=" + URLEncoder.encode(selector, StandardCharsets.UTF_8);
    }

    /** The path of one object. */
    public String path(ObjectName name) {
        return path(name.namespace()) + "/" + name.name();
    }

    /** The object's name in the log fields {@code object.ref} and {@code object.reason}. */
    public String reference(ObjectName name) {
        String reference = kind + "." + version + "." + group + "/" + name.name();
        return name.namespace().isEmpty() ? reference : reference + "." + name.namespace();
    }

    private String root() {
        return group.isEmpty() ? "/api/" + version : "/apis/" + group + "/" + version;
    }
}
