package com.gomomento.valkey.operator.core.objects;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ShardId;
import java.time.Instant;
import java.util.Optional;

/**
 * An object that the operator has made for a cluster of this name, and that has no owner at all. It has the name and the labels that the
 * operator gives it. A backup tool has restored it, or its ValkeyCluster was deleted without it. PersistentVolumeClaims are no leftovers, because
 * they outlive their cluster anyway.
 */
public record Leftover(ObjectRef object, Instant createdAt, Content content) {

    /** The part of a leftover's content that decisions depend on. */
    public sealed interface Content {}

    /** Nothing depends on its content. */
    public record Plain() implements Content {}

    /** The ConfigMap with {@code valkey.conf}. */
    public record ServerConfig(Optional<ClusterNote> note) implements Content {}

    /** The Secret of an unfinished change of the internal passwords. */
    public record Rotation() implements Content {}

    /** A ValkeyNode. A restored one has lost the UID of its pod, or names a pod that no longer exists. */
    public record Node(Optional<String> podUid) implements Content {}

    /** The pod of a server. */
    public record Pod(ShardId shard, Phase phase, Source source, ClusterMode mode, boolean tls, boolean hasVolume)
            implements Content {}

    /** How far a pod has come. */
    public enum Phase {
        /** Velero has yet to write the files of its volumes. */
        RECEIVING_FILES,
        /** Its server has never run. */
        PENDING,
        /** Its server runs, or may run. */
        RUNNING,
        ENDED
    }

    /** What shows that a pod is a copy. */
    public enum Source {
        /** Nothing shows that the pod is a copy. */
        UNKNOWN,
        /** It has the label of a restore. Velero can also put that on a pod that it finds running. */
        RESTORE,
        /** It was made for another namespace, so it has never been a member here. */
        OTHER_NAMESPACE
    }
}
