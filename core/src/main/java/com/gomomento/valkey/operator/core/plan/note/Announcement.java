package com.gomomento.valkey.operator.core.plan.note;

import java.util.List;

/** The directives with which a server tells clients where to find it. */
public final class Announcement {
    /** Whether clients are sent to an {@code ip} or a {@code hostname}. */
    public static final String TYPE = "cluster-preferred-endpoint-type";

    public static final String BY_NAME = "hostname";
    public static final String BY_ADDRESS = "ip";

    public static final String HOSTNAME = "cluster-announce-hostname";

    /** The port for clients; 0 for the one on which the server listens. Servers before 9.0 don't have it. */
    public static final String PORT = "cluster-announce-client-port";

    public static final String TLS_PORT = "cluster-announce-client-tls-port";

    public static final List<String> DIRECTIVES = List.of(TYPE, HOSTNAME, PORT, TLS_PORT);

    private Announcement() {}
}
