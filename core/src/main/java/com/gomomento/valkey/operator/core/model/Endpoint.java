package com.gomomento.valkey.operator.core.model;

import java.util.Optional;

/**
 * How clients reach a cluster.
 *
 * @param dnsDomain of Kubernetes, such as {@code cluster.local}
 * @param tls empty for plain text
 * @param tlsSecret fingerprint of the user's TLS Secret, if there is one. A creation that failed begins anew when it changes.
 */
public record Endpoint(String dnsDomain, Optional<Tls> tls, Optional<Fingerprint> tlsSecret) {
    /** Plain text in the usual domain. */
    public static final Endpoint PLAIN = new Endpoint("cluster.local", Optional.empty(), Optional.empty());

    /** Returns the DNS name of a cluster's Service. Each member has its own name below it. */
    public String host(ClusterKey cluster) {
        return cluster.name() + "." + cluster.namespace() + ".svc." + dnsDomain;
    }
}
