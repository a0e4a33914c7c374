package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After one small thing has gone wrong, the status and the Events say what is so. 0 shards stand for a standalone cluster. */
class OrdinaryDaysTest {

    private static final String VERSION = "9.1.2";
    private static final long CALM_AT = 25_000;

    private static World world(int shards, int replicas, boolean volumes, long overAt) {
        DataSpec data = DataSpec.NONE.withStorage(volumes ? Optional.of(Storage.of("1Gi")) : Optional.empty());
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(
                new ClusterKey("shop", "cache"),
                VERSION,
                Math.max(1, shards),
                replicas,
                shards == 0 ? Reach.STANDALONE : Reach.DEFAULT,
                data);
        return new World(new Scenario(1, 1, 3, List.of(plan), List.of(), overAt), false);
    }

    private static Machines.Container primary(World world) {
        return world.machines().containers().stream()
                .filter(container -> !server(world, container).ownSlots().isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private static Server server(World world, Machines.Container container) {
        return world.network().at(container.ip()).orElseThrow();
    }

    private static ClusterStatus status(World world) {
        return world.truth().clusters().getFirst().cluster().status().orElseThrow();
    }

    private static String advice(World world) {
        return status(world)
                .condition("NeedsAttention")
                .map(ClusterStatus.Condition::message)
                .orElse("");
    }

    private static List<String> events(World world, String reason) {
        return world.api().events().stream()
                .filter(event -> event.reason().equals(reason))
                .map(ClusterEvent::message)
                .toList();
    }

    private static void kill(World world) {
        world.invariants().faultAhead();
        world.machines().killContainer(primary(world), "Error", 137);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void aDirectiveThatOnlyThePrimaryHasIsNamedWhileItHasIt(int shards) {
        World world = world(shards, 1, false, 70_000);
        world.timeline()
                .after(
                        CALM_AT,
                        () -> server(world, primary(world))
                                .configSet(new TreeMap<>(Map.of("notify-keyspace-events", "gxE"))));
        world.timeline().after(CALM_AT + 35_000, () -> {
            assertThat(advice(world)).contains("add notify-keyspace-events: \"gxE\" to spec.valkey");
            kill(world);
        });

        assertThat(Course.run(world).violation()).isEmpty();
        assertThat(advice(world)).isEmpty();
    }

    @Test
    void serversThatNeverStartShareOneClaim() {
        long correctedAt = 90_000;
        World world = world(1, 0, true, correctedAt + 1);
        Set<String> claims = new HashSet<>();
        Set<String> pods = new HashSet<>();
        world.api().listen(change -> {
            Stored object = change.object();
            if (object.key().kind() == Kind.CLAIM) {
                claims.add(object.uid());
            } else if (object.key().kind() == Kind.POD) {
                pods.add(object.uid());
            }
        });
        world.timeline()
                .after(
                        CALM_AT,
                        () -> edit(world, world.firstInputs().anotherAtStart().with(ServerInputs.Poison.NAME)));
        world.timeline().after(correctedAt, () -> {
            assertThat(pods).hasSizeGreaterThan(4);
            assertThat(claims).hasSize(2);
            edit(world, world.firstInputs());
        });

        assertThat(Course.run(world).violation()).isEmpty();
        assertThat(world.api().list(Kind.CLAIM)).hasSize(1);
    }

    private static void edit(World world, ServerInputs inputs) {
        ObjectKey key = ObjectKey.catalog(Kind.CONFIG, World.config(VERSION));
        world.api().change(key, world.api().get(key).orElseThrow().uid(), _ -> World.configOf(VERSION, inputs));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void aCrashLeavesOneEventAboutItsOutage(int shards) {
        World world = world(shards, 1, false, 30_000);
        world.timeline().after(CALM_AT, () -> kill(world));

        assertThat(Course.run(world).violation()).isEmpty();

        List<String> brief = events(world, "BriefOutage");
        assertThat(brief.size() + events(world, "Unavailable").size()).isEqualTo(1);
        assertThat(brief)
                .allMatch(
                        message -> message.matches("shard . had no primary for about [12] s, until pod .* took over"));
    }

    @Test
    void aRollingUpdateIsNoOutage() {
        World world = world(0, 1, false, 30_000);
        world.timeline().after(CALM_AT, () -> edit(world, world.firstInputs().anotherAtStart()));

        assertThat(Course.run(world).violation()).isEmpty();
        assertThat(events(world, "FailedOver")).isNotEmpty();
        assertThat(events(world, "BriefOutage")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aStandalonePrimaryThatHangsIsUnavailableAndNoKubernetesNodeIsBlamed(int replicas) {
        World world = world(0, replicas, true, 50_000);
        List<ClusterStatus> seen = new ArrayList<>();
        world.timeline().after(CALM_AT, () -> {
            Server primary = server(world, primary(world));
            world.invariants().faultAhead();
            world.network().freeze(primary);
            world.timeline().after(replicas == 0 ? 9_000 : 5_000, () -> {
                seen.add(status(world));
                world.network().thaw(primary);
            });
        });

        assertThat(Course.run(world).violation()).isEmpty();

        assertThat(seen.getFirst()
                        .condition(ClusterStatus.AVAILABLE)
                        .orElseThrow()
                        .holds())
                .isFalse();
        assertThat(events(world, "Unavailable"))
                .singleElement()
                .asString()
                .contains("as during a slow command")
                .doesNotContain("Kubernetes node");
    }
}
