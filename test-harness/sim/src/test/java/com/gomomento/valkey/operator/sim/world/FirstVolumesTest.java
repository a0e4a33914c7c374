package com.gomomento.valkey.operator.sim.world;

import static com.gomomento.valkey.operator.core.model.ClusterState.ACTIVE;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.check.Invariant;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A cluster gets its first volumes and another number of shards. If slots moved first, a shard without a volume could lose keys whose only
 * other copy is on a volume that the operator takes for unneeded.
 */
class FirstVolumesTest {

    private static final String MANIFEST = """
        apiVersion: valkey.gomomento.com/v1alpha1
        kind: ValkeyCluster
        metadata: {name: shop}
        spec: {configRef: %s, shards: %d, replicasPerShard: %d%s}
        """;
    private static final String STORAGE = ", storage: {size: 4Gi}";

    private final SimulatedKubernetes kubernetes = new SimulatedKubernetes();

    /** For each move that has begun, the number of pods that had no volume. */
    private final List<Long> moves = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"default, 1, 2, 1", "default, 3, 1, 1", "valkey-8, 2, 3, 0", "valkey-8, 2, 1, 0"})
    void slotsMoveOnceEveryPodHasAVolume(String config, int from, int to, int replicas) {
        start(MANIFEST.formatted(config, from, replicas, ""));

        kubernetes.apply(MANIFEST.formatted(config, to, replicas, STORAGE));

        assertThatMovesWait(to * (1 + replicas));
    }

    @ParameterizedTest
    @CsvSource({"default, 1, 3", "default, 3, 1", "valkey-8, 1, 2", "valkey-8, 2, 1"})
    void aReshardingThatHasBegunPauses(String config, int from, int to) {
        start(MANIFEST.formatted(config, from, 1, ""));
        kubernetes.apply(MANIFEST.formatted(config, to, 1, ""));
        for (int waited = 0; moves.isEmpty() && waited < 10_000; waited++) {
            kubernetes.pass(Duration.ofMillis(10));
        }
        assertThat(moves).isNotEmpty();

        kubernetes.apply(MANIFEST.formatted(config, to, 1, STORAGE));
        while (!kubernetes.status("shop").message().contains("rolling update") && moves.getLast() > 0) {
            kubernetes.pass(Duration.ofMillis(10));
        }
        moves.clear();

        assertThatMovesWait(to * 2);
    }

    private void start(String manifest) {
        kubernetes.apply(manifest);
        kubernetes.awaitState("shop", ACTIVE);
        World world = kubernetes.world();
        world.invariants().add(new Invariant("Moves", world.truth()) {
            @Override
            public void beforeCommand(ValkeyAction action, Server server) {
                if (action instanceof ValkeyAction.MoveSlots) {
                    moves.add(world.api().list(Kind.POD).stream()
                            .filter(pod ->
                                    !pod.terminating() && pod.pod().claim().isEmpty())
                            .count());
                }
            }
        });
    }

    private void assertThatMovesWait(int pods) {
        kubernetes.awaitState("shop", ACTIVE);

        assertThat(moves).as("pods without a volume at each move").isNotEmpty().containsOnly(0L);
        assertThat(kubernetes.status("shop").nodes()).hasSize(pods);
        assertThat(kubernetes.lostWrites("shop")).isZero();
    }
}
