package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.rollout.Report;
import com.gomomento.valkey.operator.core.rollout.Turn;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** S32: four clusters share a ValkeyConfig, which gets a module that does not exist. The last one is that of staging. */
@Tag("long")
class RolloutsTest {

    private static final String VERSION = "9.1.2";
    private static final ObjectKey CONFIG = ObjectKey.catalog(Kind.CONFIG, World.config(VERSION));
    private static final List<ClusterKey> KEYS = IntStream.range(0, 4)
            .mapToObj(i -> new ClusterKey("shop", "cache" + i))
            .toList();
    private static final List<ClusterKey> PRODUCTION = KEYS.subList(0, 3);

    @ParameterizedTest(name = "{0} operators")
    @ValueSource(ints = {1, 2})
    void aChangeThatFailsInStagingReachesNoOtherClusterUntilItIsCorrected(int operators) {
        World world = new World(
                new Scenario(
                        operators,
                        operators,
                        3,
                        KEYS.stream()
                                .map(key -> new Scenario.ClusterPlan(key, VERSION, 1, 1))
                                .toList(),
                        List.of(),
                        130_000),
                false);
        ServerInputs next = ServerInputs.FIRST.anotherAtStart();
        List<Stored> untouched = new ArrayList<>();
        world.timeline().after(20_000, () -> {
            untouched.addAll(pods(world, KEYS.get(2)));
            edit(world, next.with(ServerInputs.Poison.NAME));
        });
        // No operator remembers the earlier spec when a pod is lost, and when a whole cluster is.
        world.timeline().after(40_000, () -> world.operators().forEach(operator -> operator.crash(2_000)));
        world.timeline().after(41_000, () -> {
            world.invariants().faultAhead();
            Stream.concat(pods(world, KEYS.get(0)).stream().limit(1), pods(world, KEYS.get(1)).stream())
                    .forEach(pod -> world.api().delete(pod.key(), 0));
        });
        world.timeline().after(120_000, () -> {
            assertThat(report(world))
                    .isEqualTo(new Report(0, List.of(), List.of(), PRODUCTION, List.of(KEYS.getLast())));
            assertThat(pods(world, KEYS.get(2))).isEqualTo(untouched);
            for (ClusterKey key : PRODUCTION) {
                ClusterStatus status = cluster(world, key).cluster().status().orElseThrow();
                assertThat(status.state()).isEqualTo(ClusterState.ACTIVE);
                assertThat(status.condition(ClusterStatus.ROLLOUT_PENDING)
                                .orElseThrow()
                                .reason())
                        .isEqualTo(Turn.STOPPED);
                assertThat(pods(world, key))
                        .hasSize(2)
                        .allSatisfy(pod -> assertThat(pod.pod().annotations().get(Markers.DIRECTIVES))
                                .contains("tcp-backlog 501"));
            }
            edit(world, next);
        });

        Course.Result result = Course.run(world);

        assertThat(result.violation()).isEmpty();
        assertThat(result.looks().get("S32 Few at a time")).isGreaterThanOrEqualTo(KEYS.size());
        assertThat(report(world).updated()).containsExactlyInAnyOrderElementsOf(KEYS);
    }

    private static void edit(World world, ServerInputs inputs) {
        world.invariants().faultAhead();
        world.api().change(CONFIG, world.api().get(CONFIG).orElseThrow().uid(), _ -> World.configOf(VERSION, inputs));
    }

    private static Report report(World world) {
        return world.api().sharedChanges().orElseThrow().report(CONFIG.name()).orElseThrow();
    }

    private static Stored cluster(World world, ClusterKey key) {
        return world.api().get(ObjectKey.cluster(key)).orElseThrow();
    }

    private static List<Stored> pods(World world, ClusterKey key) {
        return world.truth().owned(Kind.POD, cluster(world, key).uid());
    }
}
