package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.sim.check.Invariant;
import com.gomomento.valkey.operator.sim.check.Roster;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** S44: a cluster goes to sleep and wakes up with each write that it has acknowledged. */
class HibernationTest {
    private static final ClusterKey KEY = new ClusterKey("shop", "cache");

    @ParameterizedTest
    @ValueSource(strings = {"standalone", "standalone replicas=1", "shards=2", "shards=3 replicas=1 backups=DEFAULT"})
    void noWriteIsLostAndNoVolumeGoes(String cluster) {
        World world =
                new World(Scenarios.read("seed=1 NOTES ADDRESSES heal=90000 cluster=cache volumes " + cluster), false);
        TeamUsers users = new TeamUsers(world);
        Map<Long, Long> written = new HashMap<>();
        Set<String> claims = new HashSet<>();
        world.invariants().add(new Invariant("the last keys of each server", world.truth()) {
            @Override
            public void ending(Roster.Instance server) {
                server.server().keys().forEach((key, version) -> written.merge(key, version, Math::max));
            }
        });
        world.timeline().after(30_000, () -> {
            claims.addAll(claims(world));
            users.write(KEY, true);
        });
        world.timeline().after(80_000, () -> {
            assertThat(world.api().list(Kind.POD)).isEmpty();
            assertThat(status(world).state()).isEqualTo(ClusterState.ACTIVE);
            assertThat(status(world).conditions())
                    .filteredOn(ClusterStatus.Condition::holds)
                    .extracting(ClusterStatus.Condition::type)
                    .containsExactlyInAnyOrder("Ready", ClusterStatus.HIBERNATING);
            assertThat(claims(world)).isEqualTo(claims);
            users.write(KEY, false);
        });

        Course.run(world).violation().ifPresent(violation -> {
            throw violation;
        });

        Map<Long, Long> served = new HashMap<>();
        world.truth().roster().all().stream()
                .filter(Roster.Instance::exists)
                .forEach(server ->
                        server.server().keys().forEach((key, version) -> served.merge(key, version, Math::max)));
        assertThat(written)
                .isNotEmpty()
                .allSatisfy((key, version) -> assertThat(served.get(key)).isGreaterThanOrEqualTo(version));
        assertThat(status(world).loss()).isEmpty();
    }

    private static Set<String> claims(World world) {
        return world.api().list(Kind.CLAIM).stream().map(Stored::uid).collect(Collectors.toSet());
    }

    private static ClusterStatus status(World world) {
        return world.api()
                .get(ObjectKey.cluster(KEY))
                .orElseThrow()
                .cluster()
                .status()
                .orElseThrow();
    }
}
