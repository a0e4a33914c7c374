package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.sim.check.Roster;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A fault strikes a new shard during its first move key by key. That takes milliseconds, so random worlds hardly ever hit it. */
class NewShardTest {
    private static final long SCALE_OUT_MILLIS = 15_000;

    private final List<Roster.Instance> struck = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aShardThatHangsKeepsItsPods(int replicas) {
        World world = scaleOut(replicas);
        duringFirstMove(world, process -> {
            world.network().freeze(process.server());
            world.timeline().after(30_000, () -> {
                assertThat(process.exists()).as("%s exists", process).isTrue();
                world.network().thaw(process.server());
            });
        });

        assertThat(lossAfterRun(world)).isEmpty();
        assertThat(struck).hasSize(1 + replicas);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aShardThatEndsIsReported(int replicas) {
        World world = scaleOut(replicas);
        duringFirstMove(
                world,
                process -> world.machines()
                        .killContainer(
                                world.machines().container(process.podUid()).orElseThrow(), "Error", 137));

        assertThat(lossAfterRun(world)).contains("any keys that had already moved are gone");
    }

    private static World scaleOut(int replicas) {
        return new World(
                new Scenario(
                        1,
                        1,
                        3,
                        List.of(new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), "8.1.1", 1, replicas)),
                        List.of(new Happening(SCALE_OUT_MILLIS, Happening.Kind.WISH_SHARDS, Users.saltFor(2))),
                        60_000),
                false);
    }

    private void duringFirstMove(World world, Consumer<Roster.Instance> fault) {
        if (world.roster().all().stream()
                .allMatch(process -> process.server().migrating().isEmpty())) {
            world.timeline().after(1, () -> duringFirstMove(world, fault));
            return;
        }
        world.roster().all().stream()
                .filter(process -> process.shard().index() == 1)
                .forEach(struck::add);
        struck.forEach(fault);
    }

    private static String lossAfterRun(World world) {
        assertThat(Course.run(world).violation()).isEmpty();
        return world.truth()
                .clusters()
                .getFirst()
                .cluster()
                .status()
                .orElseThrow()
                .loss()
                .orElse("");
    }
}
