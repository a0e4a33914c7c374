package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A volume changes between its reading and the start of its pod. If the operator blamed the new spec, the shard would come back with the old one. */
class OutdatedReadingTest {

    private static final String MANIFEST = """
        apiVersion: valkey.gomomento.com/v1alpha1
        kind: ValkeyCluster
        metadata: {name: shop}
        spec: {mode: Standalone, replicasPerShard: 0, storage: {size: 4Gi}, resources: {memory: %s}}
        """;

    @Test
    void theNextPodStillHasTheNewSpec() {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes();
        kubernetes.apply(MANIFEST.formatted("256Mi"));
        kubernetes.awaitState("shop", ClusterState.ACTIVE);
        kubernetes.pass(Duration.ofSeconds(10));
        World world = kubernetes.world();
        Map<String, Long> memoryOfStarts = new LinkedHashMap<>();
        world.api().listen(change -> {
            Stored pod = change.object();
            if (pod.key().kind() == Kind.POD && pod.pod().annotations().containsKey(Start.ANNOTATION)) {
                if (memoryOfStarts.isEmpty()) {
                    world.volumes()
                            .orElseThrow()
                            .diskOf(pod)
                            .orElseThrow()
                            .prepare(pod.pod().annotations().getOrDefault(Start.ANNOTATION, ""), true);
                }
                memoryOfStarts.putIfAbsent(pod.uid(), pod.pod().limits().memoryBytes());
            }
        });

        kubernetes.killPrimary("shop", 0);
        kubernetes.apply(MANIFEST.formatted("1Gi"));
        kubernetes.awaitState("shop", ClusterState.ACTIVE);

        assertThat(world.counters()).containsEntry("stale start", 1L);
        assertThat(memoryOfStarts.values()).containsExactly(1L << 30, 1L << 30);
        assertThat(kubernetes.lostWrites("shop")).isZero();
    }
}
