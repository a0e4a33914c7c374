package com.gomomento.valkey.operator.kubernetes.resource;

/** The operator's custom resources. Their schemas are in {@code deploy/crds}, one file for each kind. */
public enum ValkeyKind {
    /** A cluster that a user has declared; namespaced. */
    CLUSTER("ValkeyCluster", "valkeyclusters", true),
    /** The operator's record of one member; namespaced. */
    NODE("ValkeyNode", "valkeynodes", true),
    /** A server image; cluster-scoped. */
    IMAGE("ValkeyImage", "valkeyimages", false),
    /** An image, resources and server directives that clusters share; cluster-scoped. */
    CONFIG("ValkeyConfig", "valkeyconfigs", false),
    /** Permissions that ACL users refer to; cluster-scoped. */
    ROLE("ValkeyRole", "valkeyroles", false),
    /** One backup of a cluster; namespaced. */
    BACKUP("ValkeyBackup", "valkeybackups", true);

    /** The API group of all kinds. */
    public static final String GROUP = "valkey.gomomento.com";

    /** The only version. */
    public static final String VERSION = "v1alpha1";

    /** The {@code apiVersion} of all kinds. */
    public static final String API_VERSION = GROUP + "/" + VERSION;

    private final String kind;
    private final String plural;
    private final boolean namespaced;

    ValkeyKind(String kind, String plural, boolean namespaced) {
        this.kind = kind;
        this.plural = plural;
        this.namespaced = namespaced;
    }

    /** The {@code kind} field, for instance {@code ValkeyCluster}. */
    public String kind() {
        return kind;
    }

    /** The name in URLs and RBAC rules, for instance {@code valkeyclusters}. */
    public String plural() {
        return plural;
    }

    /** True if objects of this kind are in a namespace. */
    public boolean namespaced() {
        return namespaced;
    }
}
