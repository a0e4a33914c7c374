package com.gomomento.valkey.operator.core.plan.note;

/** The directive that says after how long servers call a silent peer failed. */
public final class NodeTimeout {

    public static final String DIRECTIVE = "cluster-node-timeout";

    /** Its value if the ValkeyConfig names none. */
    public static final long DEFAULT_MILLIS = 5000;

    private NodeTimeout() {}
}
