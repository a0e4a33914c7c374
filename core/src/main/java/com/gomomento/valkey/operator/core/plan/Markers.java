package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Labels of everything that belongs to a cluster, and the labels and annotations in which pods note what they were made from.
 * Users and their tools rely on them.
 */
public final class Markers {

    /** Prefix that users may not use in {@code podAnnotations}. */
    public static final String PREFIX = "valkey.gomomento.com/";

    /** Annotation: fingerprint of the inputs that the pod was made from and that only another pod can change. */
    public static final String TEMPLATE = PREFIX + "template";

    /** Annotation: fingerprint of what else the pod was made from. It counts only while the pod does not run. */
    public static final String ORIGIN = PREFIX + "origin";

    /** Annotation: the image that was asked for. A webhook may have put another name of it into the pod. */
    public static final String IMAGE = PREFIX + "image";

    /** Annotation: CPU, memory, and the memory in bytes that the pod was made with. */
    public static final String RESOURCES = PREFIX + "resources";

    /**
     * Annotation: how much of the pod's memory is for data unless the user sets {@code maxmemory}, in percent. Missing if it
     * is 75, as in pods of earlier releases.
     */
    public static final String DATA_PERCENT = PREFIX + "data-percent";

    /**
     * Annotation: memory in bytes that the operator has asked for while the pod runs, until the pod is made for that size or has its own
     * size back. If a pod is larger than {@link #RESOURCES} says, this tells whether the operator has to take memory back.
     */
    public static final String RESIZED_TO = PREFIX + "resized-to";

    /** Annotation: the limits that the pod had before the operator first resized it, and what became of that. */
    public static final String OWN_SIZE = PREFIX + "own-size";

    /** Annotation: {@code true} while the real memory limits of the shard's pods decide the server's {@code maxmemory}. */
    public static final String FOLLOWS_LIMITS = PREFIX + "follows-limits";

    /** Annotation: where the pod was allowed to run, a line for each condition. Missing if the pod may run anywhere. */
    public static final String PLACEMENT = PREFIX + "placement";

    /** Annotation: the exporter that the pod was made with. */
    public static final String EXPORTER = PREFIX + "exporter";

    /** Annotation: whether the pod's exporter follows changes of its login. Missing on pods of earlier releases, whose exporters don't. */
    public static final String EXPORTER_FOLLOWS = PREFIX + "exporter-follows";

    /** Annotation: fingerprint of the sidecars that the pod was made with. Missing if it has none. */
    public static final String SIDECARS = PREFIX + "sidecars";

    /** Annotation: the user's directives that the pod's server runs with, a line each. */
    public static final String DIRECTIVES = PREFIX + "directives";

    /** Annotation: how the server itself reported these directives when they came into force, a line each. */
    public static final String DIRECTIVES_TOLD = PREFIX + "directives-told";

    /** Annotation: when the operator last asked the kubelet for the pod's newest files, in seconds since 1970. */
    public static final String TOUCHED = PREFIX + "touched";

    /** Annotation: fingerprint of the access files that the pod was made for, or whose users its server has listed since. */
    public static final String ACCESS = PREFIX + "access";

    /**
     * Annotation: Kubernetes nodes on which the pod must not run, separated by spaces. Mostly empty, and missing on pods of earlier releases.
     */
    public static final String AVOIDS = PREFIX + "avoids";

    /**
     * Annotation: when the operator last tried to move the member away from others, in seconds since 1970, and among which Kubernetes
     * nodes.
     */
    public static final String MOVE_TRIED = PREFIX + "move-tried";

    /** Annotation: the pod replaces one that could not be written to. The value is {@link AdmissionRefusal#images} of that one. */
    public static final String REPLACES_UNWRITABLE = PREFIX + "replaces-unwritable";

    /** Annotation: the pod, or the ValkeyCluster, was made by v0.6 and has been adopted. */
    public static final String ADOPTED = PREFIX + "adopted";

    /** Finalizer of each ValkeyCluster that Momento's operator has made. An adoption removes it last. */
    public static final String MOMENTO_FINALIZER = PREFIX + "cleanup";

    /** The operator sets this annotation on a standalone ValkeyCluster that leaves the Service of its name to an application. */
    public static final String NO_HEADLESS_SERVICE = PREFIX + "no-headless-service";

    /** Annotation by which a user asks to undo the adoption of a ValkeyCluster. */
    public static final String UNDO_ADOPTION = PREFIX + "undo-adoption";

    /** Annotation: since when, in seconds of Unix time, the adoption of a ValkeyCluster is being undone. */
    public static final String GOING_BACK = PREFIX + "going-back-since";

    /** Label: what v0.6 calls {@link #SHARD}. */
    public static final String SHARD_INDEX = PREFIX + "shard-index";

    /** Label: index of the shard. It never changes. */
    public static final String SHARD = PREFIX + "shard";

    /**
     * Label: name of the ValkeyNode, which is also the pod's. A selector sees labels only. With this one, the scheduler places a
     * successor by where the rest of its shard is, and ignores the member that leaves.
     */
    public static final String NODE = PREFIX + "node";

    /** Label: {@code primary} or {@code replica}. It follows failovers. */
    public static final String ROLE = PREFIX + "role";

    /** Label that Kubernetes recommends: what runs, {@code valkey}. */
    public static final String APPLICATION = "app.kubernetes.io/name";

    /** Label that Kubernetes recommends: the cluster's name. */
    public static final String INSTANCE = "app.kubernetes.io/instance";

    /** Label that Kubernetes recommends: {@link #OPERATOR}. */
    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";

    /** The operator's name in the label {@link #MANAGED_BY}. */
    public static final String OPERATOR = "valkey-operator";

    private Markers() {}

    /**
     * Returns the labels that tell this cluster's pods from all others in the namespace. The Service, the PodDisruptionBudget and
     * users select by them.
     */
    public static SortedMap<String, String> selector(ClusterKey cluster) {
        // The first two are not enough: other people's charts use them as well, and their release names may equal our
        // cluster names.
        return new TreeMap<>(Map.of(APPLICATION, "valkey", INSTANCE, cluster.name(), MANAGED_BY, OPERATOR));
    }

    /** Returns the labels of everything that belongs to the cluster. */
    public static SortedMap<String, String> labels(ClusterKey cluster) {
        return selector(cluster);
    }

    /** Returns the labels of everything that belongs to this shard. They never change. */
    public static SortedMap<String, String> labels(ClusterKey cluster, ShardId shard) {
        SortedMap<String, String> labels = labels(cluster);
        labels.put(SHARD, Integer.toString(shard.index()));
        return labels;
    }

    /** Returns the labels of a member's pod that never change. */
    public static SortedMap<String, String> labels(ClusterKey cluster, ShardId shard, NodeName node) {
        SortedMap<String, String> labels = labels(cluster);
        labels.putAll(own(shard, node));
        return labels;
    }

    /** Returns the labels that a member's pod has in addition to those of its cluster. They never change. */
    public static Map<String, String> own(ShardId shard, NodeName node) {
        String index = Integer.toString(shard.index());
        return Map.of(SHARD, index, SHARD_INDEX, index, NODE, node.value());
    }
}
