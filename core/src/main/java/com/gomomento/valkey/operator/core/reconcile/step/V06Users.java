package com.gomomento.valkey.operator.core.reconcile.step;

/** The names of the internal Valkey users of v0.6. */
public final class V06Users {
    /** Each name begins with this. The probes of a pod of v0.6 log in as one of these users, so its server must keep them. */
    public static final String PREFIX = "_momento_";

    public static final String OPERATOR = PREFIX + "operator";
    public static final String REPLICATION = PREFIX + "repl";

    private V06Users() {}
}
