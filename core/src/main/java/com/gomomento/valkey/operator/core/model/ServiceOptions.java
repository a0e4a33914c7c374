package com.gomomento.valkey.operator.core.model;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What users decide about a Service for clients.
 *
 * @param type {@code spec.type}
 * @param annotations for example those that configure a cloud's load balancer
 * @param sourceRanges {@code spec.loadBalancerSourceRanges}
 */
public record ServiceOptions(Type type, SortedMap<String, String> annotations, List<String> sourceRanges) {
    /** A Service that only pods reach. */
    public static final ServiceOptions INSIDE = new ServiceOptions(Type.CLUSTER_IP, new TreeMap<>(), List.of());

    /** Copies the collections. */
    public ServiceOptions {
        annotations = Check.sortedCopy(annotations);
        sourceRanges = List.copyOf(sourceRanges);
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
