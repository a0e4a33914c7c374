package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All servers end while no pod can run with the new spec, and the operator forgets what it knew. Nobody corrects the spec for a long time. */
@Tag("long")
class UnprovenOutageTest {

    private static final String VERSION = "9.1.2";
    private static final long EDIT_MILLIS = 20_000;
    private static final long HEAL_MILLIS = 150_000;

    @ParameterizedTest
    @CsvSource({"1, 0, false, 0", "2, 1, false, 0", "2, 1, false, 5000", "1, 1, true, 5000"})
    void theClusterComesBackWithTheSpecThatLastRan(int shards, int replicas, boolean standalone, long delayMillis) {
        for (Optional<Storage> storage : List.of(Optional.<Storage>empty(), Optional.of(Storage.of("1Gi")))) {
            ClusterStatus status = statusBeforeTheCorrection(
                    new Scenario.ClusterPlan(
                            new ClusterKey("shop", "jobs"),
                            VERSION,
                            shards,
                            replicas,
                            standalone ? Reach.STANDALONE : Reach.DEFAULT,
                            DataSpec.NONE.withStorage(storage)),
                    delayMillis);

            assertThat(status.slotsAssigned()).as(status.message()).isEqualTo(SlotSet.COUNT);
            assertThat(status.loss().isPresent()).isEqualTo(storage.isEmpty());
        }
    }

    private static ClusterStatus statusBeforeTheCorrection(Scenario.ClusterPlan plan, long delayMillis) {
        World world = new World(new Scenario(1, 2, 3, List.of(plan), List.of(), HEAL_MILLIS), false);
        List<ClusterStatus> seen = new ArrayList<>();
        world.timeline()
                .after(
                        EDIT_MILLIS,
                        () -> edit(world, world.firstInputs().anotherAtStart().with(ServerInputs.Poison.NAME)));
        world.timeline().after(EDIT_MILLIS + delayMillis, () -> Outages.ofServersAndOperators(world));
        world.timeline().after(HEAL_MILLIS - 1, () -> {
            seen.add(world.truth().clusters().getFirst().cluster().status().orElseThrow());
            edit(world, world.firstInputs());
        });

        assertThat(Course.run(world).violation()).isEmpty();
        return seen.getFirst();
    }

    private static void edit(World world, ServerInputs inputs) {
        ObjectKey key = ObjectKey.catalog(Kind.CONFIG, World.config(VERSION));
        world.api().change(key, world.api().get(key).orElseThrow().uid(), _ -> World.configOf(VERSION, inputs));
    }
}
