package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.load.Measure;
import com.gomomento.valkey.operator.core.load.Policy;
import com.gomomento.valkey.operator.core.load.Scale;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The fields of a ValkeyCluster that decide its size.
 *
 * @param shards {@code spec.shards}
 * @param autoscaling {@code spec.autoscaling}, with bounds that allow at most 500 members
 * @param scale {@code status.autoscaling}. Momento's releases write only {@code desiredShards} there, and earlier builds only {@code shards}.
 * @param scaleIncomplete whether one of these two is missing or out of date
 */
public record ShardFields(
        int shards, Optional<Autoscaling> autoscaling, Optional<Scale> scale, boolean scaleIncomplete) {

    private static final Map<Measure, String> TARGETS =
            Map.of(Measure.CPU, "targetCpuPercent", Measure.MEMORY, "targetMemoryPercent");
    private static final Map<Measure, String> THRESHOLDS =
            Map.of(Measure.CPU, "cpuPercent", Measure.MEMORY, "memoryPercent", Measure.BANDWIDTH, "bandwidthMbps");

    /** Reads a ValkeyCluster that {@link ResourceDecoder#cluster} finds usable. */
    public static ShardFields of(CustomObject cluster) {
        Fields root = Fields.root(cluster.content());
        Fields spec = root.object("spec");
        Fields status = root.object("status").object("autoscaling");
        Optional<Integer> desired = status.integer("desiredShards");
        Optional<Integer> stored = status.integer("shards");
        return new ShardFields(
                spec.requiredInteger("shards"),
                spec.has("autoscaling") ? Optional.of(autoscaling(spec)) : Optional.empty(),
                stored.or(() -> desired)
                        .map(chosen -> new Scale(chosen, status.time("lastScaleTime"), FindingFields.read(status))),
                !stored.equals(desired));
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
        int least = Math.min(most, fields.requiredInteger("minShards"));
        int greatest = Math.min(most, fields.requiredInteger("maxShards"));
        Fields out = fields.object("scaleOut");
        Fields in = fields.object("scaleIn");
        Map<Measure, Integer> targets = numbers(fields, TARGETS);
        // Both forms are read, so that a value of a wrong type is reported wherever it stands.
        Autoscaling byTargets = new Autoscaling(
                least,
                greatest,
                Policy.Targets.of(targets),
                timing(out, "stabilizationSeconds", "cooldownSeconds", Autoscaling.Timing.OUT),
                timing(in, "stabilizationSeconds", "cooldownSeconds", Autoscaling.Timing.IN),
                in.flag("disabled"));
        Autoscaling byThresholds = new Autoscaling(
                least,
                greatest,
                Policy.Thresholds.of(numbers(out, THRESHOLDS), numbers(in, THRESHOLDS)),
                new Autoscaling.Timing(
                        Duration.ZERO,
                        seconds(fields, "scaleOutCooldownSeconds", Autoscaling.Timing.THRESHOLD_OUT.cooldown())),
                timing(fields, "scaleInWindowSeconds", "scaleInCooldownSeconds", Autoscaling.Timing.THRESHOLD_IN),
                in.flag("disabled"));
        return targets.isEmpty() ? byThresholds : byTargets;
    }

    private static Map<Measure, Integer> numbers(Fields fields, Map<Measure, String> names) {
        Map<Measure, Integer> numbers = new EnumMap<>(Measure.class);
        names.forEach((measure, name) -> fields.integer(name).ifPresent(number -> numbers.put(measure, number)));
        return numbers;
    }

    private static Autoscaling.Timing timing(
            Fields fields, String stabilization, String cooldown, Autoscaling.Timing defaults) {
        return new Autoscaling.Timing(
                seconds(fields, stabilization, defaults.stabilization()),
                seconds(fields, cooldown, defaults.cooldown()));
    }

    private static Duration seconds(Fields fields, String name, Duration otherwise) {
        return fields.integer(name).map(Duration::ofSeconds).orElse(otherwise);
    }
}
