package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All servers end while the spec is Invalid, and the operator forgets what it knew. Nobody corrects the spec until the shards are back. */
class InvalidOutageTest {

    private static final long EDIT_MILLIS = 15_000;
    private static final long HEAL_MILLIS = 70_000;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void theShardsComeBackFromTheirVolumesWithTheStoredSpec(boolean standalone) {
        ClusterKey key = new ClusterKey("shop", "jobs");
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(
                key,
                "9.1.2",
                standalone ? 1 : 2,
                1,
                standalone ? Reach.STANDALONE : Reach.DEFAULT,
                DataSpec.NONE.withStorage(Optional.of(Storage.of("1Gi"))));
        World world = new World(new Scenario(1, 2, 3, List.of(plan), List.of(), HEAL_MILLIS), false);
        List<Content.Spec> valid = new ArrayList<>();
        List<ClusterStatus> whileInvalid = new ArrayList<>();
        List<Stored> pods = new ArrayList<>();

        world.timeline().after(EDIT_MILLIS, () -> {
            valid.add(cluster(world).cluster().spec());
            edit(world, new Content.Spec("mistyped", 1, 0, new TreeMap<>(), false).with(plan.reach()));
        });
        world.timeline().after(EDIT_MILLIS + 2_000, () -> Outages.ofServersAndOperators(world));
        world.timeline().after(HEAL_MILLIS - 1, () -> {
            whileInvalid.add(cluster(world).cluster().status().orElseThrow());
            pods.addAll(world.api().list(Kind.POD));
            edit(world, valid.getFirst());
        });

        assertThat(Course.run(world).violation()).isEmpty();
        ClusterStatus status = whileInvalid.getFirst();
        assertThat(status.state()).isEqualTo(ClusterState.INVALID);
        assertThat(status.slotsAssigned()).isEqualTo(SlotSet.COUNT);
        assertThat(status.loss()).isEmpty();
        assertThat(pods)
                .hasSize(2 * plan.shards())
                .allMatch(pod -> pod.pod().claim().isPresent());
    }

    /** No server answers when the downgrade arrives. Taken for valid, it would give the shards its other values, such as annotations. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theVolumesOrThePodsShowThatASpecIsADowngrade(boolean volumes) {
        DataSpec data = volumes ? DataSpec.NONE.withStorage(Optional.of(Storage.of("1Gi"))) : DataSpec.NONE;
        Scenario.ClusterPlan plan =
                new Scenario.ClusterPlan(new ClusterKey("shop", "jobs"), "9.1.2", 2, 0, Reach.DEFAULT, data);
        World world = new World(new Scenario(1, 1, 3, List.of(plan), List.of(), HEAL_MILLIS), false);
        List<Content.Spec> valid = new ArrayList<>();
        List<Stored> pods = new ArrayList<>();
        world.timeline().after(EDIT_MILLIS, () -> {
            world.invariants().faultAhead();
            if (volumes) {
                List.copyOf(world.machines().containers())
                        .forEach(victim -> world.machines().killContainer(victim, "Error", 137));
            } else {
                world.machines()
                        .containers()
                        .forEach(server ->
                                world.operators().getFirst().commandWeather().cutOff(server.ip()));
            }
            valid.add(cluster(world).cluster().spec());
            edit(
                    world,
                    new Content.Spec(World.config("8.1.1"), 2, 1, new TreeMap<>(Map.of("team", "a")), false)
                            .with(data));
        });
        world.timeline().after(HEAL_MILLIS - 1, () -> {
            pods.addAll(world.api().list(Kind.POD));
            edit(world, valid.getFirst());
        });

        assertThat(Course.run(world).violation()).isEmpty();
        assertThat(pods.size())
                .as("pods, without the replicas of the downgrade")
                .isEqualTo(2);
    }

    private static Stored cluster(World world) {
        return world.truth().clusters().getFirst();
    }

    private static void edit(World world, Content.Spec spec) {
        world.api()
                .change(
                        cluster(world).key(),
                        cluster(world).uid(),
                        content -> ((Content.Cluster) content).withSpec(spec));
    }
}
