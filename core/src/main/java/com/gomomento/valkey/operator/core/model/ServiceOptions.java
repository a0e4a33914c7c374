package com.gomomento.valkey.operator.core.model;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What users decide about a Service for clients.
 *
 * @param type {@code spec.type}
 * @param annotations for example those that configure a cloud's load balancer
 * @param sourceRanges {@code spec.loadBalancerSourceRanges}
 * @param loadBalancerClass {@code spec.loadBalancerClass}; empty leaves it to the platform
 * @param localTraffic true for {@code externalTrafficPolicy: Local}
 * @param nodePort the node port of the first port. Each further port has the next number. Empty leaves them to Kubernetes.
 */
@RecordBuilder
public record ServiceOptions(
        Type type,
        SortedMap<String, String> annotations,
        List<String> sourceRanges,
        Optional<String> loadBalancerClass,
        boolean localTraffic,
        Optional<Integer> nodePort)
        implements ServiceOptionsBuilder.With {
    /** A Service that only pods reach. */
    public static final ServiceOptions INSIDE = new ServiceOptions(Type.CLUSTER_IP, new TreeMap<>(), List.of());

    /** Copies the collections. */
    public ServiceOptions {
        annotations = Check.sortedCopy(annotations);
        sourceRanges = List.copyOf(sourceRanges);
    }

    /** Creates options that leave the class, the traffic policy and the node ports to Kubernetes. */
    public ServiceOptions(Type type, SortedMap<String, String> annotations, List<String> sourceRanges) {
        this(type, annotations, sourceRanges, Optional.empty(), false, Optional.empty());
    }

    /** The types of a Service, as Kubernetes has them. */
    public enum Type {
        /** Only pods reach it. */
        CLUSTER_IP("ClusterIP"),
        /** Every Kubernetes node listens on its ports. */
        NODE_PORT("NodePort"),
        /** A load balancer leads to it. */
        LOAD_BALANCER("LoadBalancer");

        private final String word;

        Type(String word) {
            this.word = word;
        }

        /** Returns Kubernetes' word. */
        public String word() {
            return word;
        }
    }

    /** True if clients outside of Kubernetes reach the Service. */
    public boolean isExposed() {
        return type != Type.CLUSTER_IP;
    }
}
