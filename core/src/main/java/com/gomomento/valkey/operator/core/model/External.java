package com.gomomento.valkey.operator.core.model;

import java.util.Locale;

/**
 * {@code spec.external}: how clients outside of Kubernetes reach a sharded cluster.
 *
 * @param domain every name below it leads to the Service
 * @param firstPort leads to all members. Each of the following ports leads to one.
 * @param announce false while the servers are to keep telling clients their addresses inside Kubernetes
 * @param service the type and options of the Service
 */
public record External(String domain, int firstPort, boolean announce, ServiceOptions service) {
    /** The first port unless the user sets one. It is in Kubernetes' default range for node ports. */
    public static final int DEFAULT_FIRST_PORT = 32_000;

    /** A member and its successor run side by side, so the Service stays as it is during a rolling update. */
    public static final int PORTS_PER_MEMBER = 2;

    /** Writes the domain as DNS and certificates compare it: in lower case, and without a dot at the end. */
    public External {
        domain = domain.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
    }
}
