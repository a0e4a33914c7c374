package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.load.Scale;
import java.time.Duration;
import java.util.Optional;

/**
 * The fields of a ValkeyCluster that decide its size.
 *
 * @param shards {@code spec.shards}
 * @param autoscaling {@code spec.autoscaling}, with bounds that allow at most 500 members
 * @param scale {@code status.autoscaling}
 */
public record ShardFields(int shards, Optional<Autoscaling> autoscaling, Optional<Scale> scale) {

    /** Reads a ValkeyCluster that {@link ResourceDecoder#cluster} finds usable. */
    public static ShardFields of(CustomObject cluster) {
        Fields root = Fields.root(cluster.content());
        Fields spec = root.object("spec");
        Fields status = root.object("status").object("autoscaling");
        return new ShardFields(
                spec.requiredInteger("shards"),
                spec.has("autoscaling") ? Optional.of(autoscaling(spec)) : Optional.empty(),
                status.integer("shards")
                        .map(chosen -> new Scale(chosen, status.time("lastScaleTime"), FindingFields.read(status))));
    }

    /** Returns the size in force. With autoscaling, {@code spec.shards} is only the first one. */
    int inForce() {
        return autoscaling.map(bounds -> bounds.inForce(shards, scale)).orElse(shards);
    }

    /**
     * Returns {@code replicasPerShard}, with the CRD's default. The API server stores a default when it creates the object, so a cluster
     * from the time when the default was 0 has the field.
     */
    static int replicas(Fields spec) {
        return spec.integer("replicasPerShard").orElse(1);
    }

    private static Autoscaling autoscaling(Fields spec) {
        Fields fields = spec.object("autoscaling");
        int most = Autoscaling.mostShards(replicas(spec));
        return new Autoscaling(
                Math.min(most, fields.requiredInteger("minShards")),
                Math.min(most, fields.requiredInteger("maxShards")),
                fields.integer("targetCpuPercent"),
                fields.integer("targetMemoryPercent"),
                timing(fields.object("scaleOut"), Autoscaling.Timing.OUT),
                timing(fields.object("scaleIn"), Autoscaling.Timing.IN),
                fields.object("scaleIn").flag("disabled"));
    }

    private static Autoscaling.Timing timing(Fields fields, Autoscaling.Timing defaults) {
        return new Autoscaling.Timing(
                fields.integer("stabilizationSeconds").map(Duration::ofSeconds).orElse(defaults.stabilization()),
                fields.integer("cooldownSeconds").map(Duration::ofSeconds).orElse(defaults.cooldown()));
    }
}
