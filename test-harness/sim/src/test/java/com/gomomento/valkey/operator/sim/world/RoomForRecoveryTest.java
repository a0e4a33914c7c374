package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each Kubernetes node has room for one pod. A new replica of another shard may take the one that has the volume of a shard that is down. */
@Tag("long")
class RoomForRecoveryTest {

    private static final long OUTAGE_MILLIS = 20_000;
    private static final long HEAL_MILLIS = 120_000;
    private static final Scenario.ClusterPlan PLAN = new Scenario.ClusterPlan(
            new ClusterKey("shop", "jobs"),
            "9.1.2",
            3,
            1,
            Reach.DEFAULT,
            DataSpec.NONE.withStorage(Optional.of(Storage.of("1Gi"))));

    @Test
    void theShardComesBackWhileRoomIsStillShort() {
        assertThat(IntStream.rangeClosed(1, 20).anyMatch(RoomForRecoveryTest::isCrowded))
                .as("in one world, a replica has taken the room")
                .isTrue();
    }

    private static boolean isCrowded(long seed) {
        World world = new World(new Scenario(seed, 1, 6, List.of(PLAN), List.of(), HEAL_MILLIS), false);
        world.machines().limitPods(1);
        Set<String> unschedulable = new HashSet<>();
        Set<String> started = new HashSet<>();
        world.api().listen(change -> {
            if (change.object().content() instanceof Content.Pod pod
                    && pod.annotations().containsKey(Start.ANNOTATION)
                    && world.timeline().nowMillis() < HEAL_MILLIS) {
                pod.state()
                        .trouble()
                        .filter(PodView.Unschedulable.class::isInstance)
                        .ifPresent(_ -> unschedulable.add(change.object().uid()));
                pod.state().machine().ifPresent(_ -> started.add(change.object().uid()));
            }
        });
        world.timeline()
                .after(
                        OUTAGE_MILLIS,
                        () -> kill(
                                world,
                                server -> world.api()
                                                .get(server.pod())
                                                .orElseThrow()
                                                .pod()
                                                .shard()
                                                .index()
                                        == 0));
        world.timeline()
                .after(
                        OUTAGE_MILLIS + 800,
                        () -> kill(world, server -> !PowerCuts.primaries(world).contains(server)));

        assertThat(Course.run(world).violation()).as("seed " + seed).isEmpty();
        assertThat(started)
                .as("pods that have started on a volume, seed " + seed)
                .isNotEmpty();
        return !unschedulable.isEmpty();
    }

    private static void kill(World world, Predicate<Machines.Container> which) {
        world.invariants().faultAhead();
        world.machines().containers().stream()
                .filter(which)
                .toList()
                .forEach(server -> world.machines().killContainer(server, "Error", 137));
    }
}
