package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.sim.kubernetes.ReadinessProbes;
import com.gomomento.valkey.operator.sim.valkey.Ports;
import com.gomomento.valkey.operator.sim.valkey.Server;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator deletes the pod of a primary that hangs. Without these tests, what it answers in its grace period could be lost in silence. */
class BlockedPrimaryTest {

    @ParameterizedTest
    @CsvSource({"Cluster, 3, true", "Cluster, 3, false", "Standalone, 1, true", "Standalone, 1, false"})
    void onlyAPrimaryThatWakesUpIsReported(String mode, int shards, boolean wakes) {
        SimulatedKubernetes kubernetes = new SimulatedKubernetes();
        kubernetes.apply(
                "{apiVersion: valkey.gomomento.com/v1alpha1, kind: ValkeyCluster, metadata: {name: shop}, spec: {mode: "
                        + mode + ", shards: " + shards + ", replicasPerShard: 1}}");
        kubernetes.awaitState("shop", ClusterState.ACTIVE);
        World world = kubernetes.world();
        Ports ports = world.network().ports();
        ports.onBacklog(new ReadinessProbes(world.machines(), world.api(), world.timeline(), ports::isFull)::notice);
        String name = kubernetes.primary("shop", 0);
        Server primary = world.roster().all().stream()
                .filter(process -> process.pod().name().equals(name))
                .findFirst()
                .orElseThrow()
                .server();
        world.api().listen(change -> {
            if (wakes
                    && change.object().key().name().equals(name)
                    && change.object().terminating()
                    && primary.isFrozen()) {
                world.network().thaw(primary);
            }
        });
        world.invariants().faultAhead();
        world.truth().faults().strike();

        world.network().freeze(primary);
        kubernetes.awaitState("shop", ClusterState.ACTIVE);

        assertThat(kubernetes.primary("shop", 0)).isNotEqualTo(name);
        assertThat(kubernetes.status("shop").loss().orElse("nothing"))
                .contains(wakes ? "its primary " + name + " was blocked" : "nothing");
    }
}
