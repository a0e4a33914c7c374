package com.gomomento.valkey.operator.core.model;

import java.util.Optional;

/**
 * How clients reach a cluster.
 *
 * @param dnsDomain of Kubernetes, such as {@code cluster.local}
 * @param tls empty for plain text
 * @param tlsSecret fingerprint of the user's TLS Secret, if there is one. A creation that failed begins anew when it changes.
 * @param reach the mode, and the Services beside the headless one
 */
public record Endpoint(String dnsDomain, Optional<Tls> tls, Optional<Fingerprint> tlsSecret, Reach reach) {
    /** Plain text in the usual domain. */
    public static final Endpoint PLAIN = new Endpoint("cluster.local", Optional.empty(), Optional.empty());

    /** Creates the endpoint of a sharded cluster that only pods reach. */
    public Endpoint(String dnsDomain, Optional<Tls> tls, Optional<Fingerprint> tlsSecret) {
        this(dnsDomain, tls, tlsSecret, Reach.DEFAULT);
    }

    /** Returns the DNS name of a cluster's headless Service. Each member has its own name below it. */
    public String host(ClusterKey cluster) {
        return inNamespace(cluster.name(), cluster);
    }

    /** Returns the DNS name of one of a cluster's other Services. */
    public String host(ClusterKey cluster, ServiceName service) {
        return inNamespace(service.of(cluster), cluster);
    }

    /** Returns the DNS name to which clients inside Kubernetes connect first. */
    public String clientHost(ClusterKey cluster) {
        return reach.isStandalone() ? host(cluster, ServiceName.PRIMARY) : host(cluster);
    }

    String inNamespace(String service, ClusterKey cluster) {
        return service + "." + cluster.namespace() + ".svc." + dnsDomain;
    }
}
