package com.gomomento.valkey.operator.kubernetes.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.load.Measure;
import com.gomomento.valkey.operator.core.load.Policy;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardFieldsTest {
    private static ShardFields read(String autoscaling, String status) {
        return ShardFields.of(Manifests.object("""
                metadata: {name: shop, namespace: sales, uid: "1", generation: 1}
                spec: {shards: 1, autoscaling: {minShards: 1, maxShards: 9, %s}}
                status: {autoscaling: {%s}}
                """.formatted(autoscaling, status)));
    }

    private static Autoscaling.Timing timing(int stabilization, int cooldown) {
        return new Autoscaling.Timing(Duration.ofSeconds(stabilization), Duration.ofSeconds(cooldown));
    }

    @Test
    void thresholdsHaveTheDefaultsOfMomento() {
        Policy policy = Policy.Thresholds.of(
                Map.of(Measure.CPU, 70, Measure.MEMORY, 80, Measure.BANDWIDTH, 900), Map.of(Measure.BANDWIDTH, 200));

        assertThat(read(
                                "scaleOut: {cpuPercent: 70, memoryPercent: 80, bandwidthMbps: 900}, scaleIn: {bandwidthMbps: 200}",
                                "")
                        .autoscaling())
                .contains(new Autoscaling(1, 9, policy, timing(0, 180), timing(300, 900), false));
    }

    @Test
    void thresholdsHaveTimesOfTheirOwn() {
        String times = "scaleOutCooldownSeconds: 1, scaleInWindowSeconds: 2, scaleInCooldownSeconds: 3";
        Policy policy = Policy.Thresholds.of(Map.of(Measure.CPU, 70), Map.of());

        assertThat(read("scaleOut: {cpuPercent: 70}, " + times, "").autoscaling())
                .contains(new Autoscaling(1, 9, policy, timing(0, 1), timing(2, 3), false));
    }

    @Test
    void targetsKeepTheirDefaults() {
        Policy policy = Policy.Targets.of(Map.of(Measure.CPU, 60, Measure.MEMORY, 70));

        assertThat(read("targetCpuPercent: 60, targetMemoryPercent: 70", "").autoscaling())
                .contains(new Autoscaling(1, 9, policy, timing(60, 120), timing(900, 900), false));
    }

    /** After a downgrade, an earlier build changes {@code shards} and leaves {@code desiredShards} as it was. */
    @ParameterizedTest
    @CsvSource({"'', 1", "desiredShards: 3, 3", "shards: 4, 4", "'shards: 4, desiredShards: 3', 4"})
    void theStoredSizeOfEveryReleaseCounts(String status, int shards) {
        assertThat(read("scaleOut: {cpuPercent: 70}", status).inForce()).isEqualTo(shards);
    }

    @ParameterizedTest
    @CsvSource({
        "'', false",
        "desiredShards: 3, true",
        "shards: 4, true",
        "'shards: 4, desiredShards: 3', true",
        "'shards: 4, desiredShards: 4', false"
    })
    void aStatusOfAnotherReleaseIsIncomplete(String status, boolean incomplete) {
        assertThat(read("scaleOut: {cpuPercent: 70}", status).scaleIncomplete()).isEqualTo(incomplete);
    }
}
