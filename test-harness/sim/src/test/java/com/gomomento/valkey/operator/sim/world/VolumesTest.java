package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories with volumes that random worlds have found once. Each must end with a cluster that matches its spec and has no other claim. */
class VolumesTest {

    private static final Scenario.ClusterPlan PLAN = new Scenario.ClusterPlan(
            new ClusterKey("shop", "cache"),
            "9.1.2",
            1,
            0,
            Reach.DEFAULT,
            DataSpec.NONE.withStorage(Optional.of(Storage.of("1Gi"))));

    private static World world(Happening... happenings) {
        return new World(new Scenario(1, 1, 1, List.of(PLAN), List.of(happenings), 30_000), false);
    }

    @Test
    void aShardStartsThoughTheValkeyNodeOfItsStartingMemberIsDeleted() {
        World world = world(new Happening(15_000, Happening.Kind.KILL_ALL_SERVERS, 1));
        Set<ObjectKey> deleted = new HashSet<>();
        world.api().listen(change -> {
            if (change.object().content() instanceof Content.Pod pod
                    && pod.annotations().containsKey(Start.ANNOTATION)
                    && pod.state().machine().isPresent()) {
                ObjectKey node = ObjectKey.node(
                        PLAN.key(), new NodeName(change.object().key().name()));
                if (deleted.add(node)) {
                    world.timeline().after(100, () -> world.api().delete(node, 0));
                }
            }
        });

        assertThat(Course.run(world).violation()).isEmpty();
        assertThat(deleted).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aShardKeepsItsKeysThoughItsPrimarysDiskIsWiped(boolean standalone) {
        Scenario.ClusterPlan pair = new Scenario.ClusterPlan(
                PLAN.key(), PLAN.version(), 1, 1, standalone ? Reach.STANDALONE : Reach.DEFAULT, PLAN.data());
        World world = new World(new Scenario(1, 1, 2, List.of(pair), List.of(), 30_000), false);
        world.timeline().after(20_000, () -> {
            Server primary = world.roster().all().stream()
                    .map(Roster.Instance::server)
                    .filter(server -> !server.serves().isEmpty())
                    .findFirst()
                    .orElseThrow();
            assertThat(primary.keys()).isNotEmpty();
            world.machines().containers().forEach(container -> world.machines().killContainer(container, "Error", 137));
            primary.persistence().orElseThrow().disk().wipe();
        });

        assertThat(Course.run(world).violation()).isEmpty();
        assertThat(world.truth()
                        .clusters()
                        .getFirst()
                        .cluster()
                        .status()
                        .orElseThrow()
                        .loss()
                        .orElseThrow())
                .contains("starts from the older volume");
    }

    @Test
    void aClaimThatWasPendingWhenItsClusterWasDeletedDoesNotStay() {
        World world = world();
        ObjectKey key = ObjectKey.cluster(PLAN.key());
        List<Stored> pending = new ArrayList<>();
        world.timeline().after(15_000, () -> {
            world.machines().limitPods(1);
            Stored cluster = world.api().get(key).orElseThrow();
            Content.Spec spec = cluster.cluster().spec();
            world.api()
                    .change(
                            key,
                            cluster.uid(),
                            _ -> cluster.cluster()
                                    .withSpec(new Content.Spec(
                                            spec.config(),
                                            1,
                                            1,
                                            spec.podAnnotations(),
                                            false,
                                            spec.reach(),
                                            spec.data())));
        });
        world.timeline().after(18_000, () -> {
            world.api().list(Kind.CLAIM).stream()
                    .filter(claim -> claim.claim().capacityBytes() == 0)
                    .forEach(pending::add);
            world.machines().limitPods(0);
            world.api().delete(key, 0);
        });
        world.timeline().after(24_000, () -> world.ask(PLAN));

        assertThat(Course.run(world).violation()).isEmpty();
        assertThat(pending).hasSize(1);
        assertThat(world.api().get(pending.getFirst().key())).isEmpty();
    }
}
