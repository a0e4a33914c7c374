package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Restores;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** S43: which addresses a cluster has after its spec, its quota or the cluster itself has changed. */
class AddressWorldsTest {
    private static final ClusterKey KEY = new ClusterKey("shop", "cache");

    @Test
    void aNewClusterKeepsItsAddressesThroughARollingUpdate() {
        World world = world("heal=21000 cluster=cache replicas=1 WISH_TEMPLATE@20000/1");

        Course.Result result = run(world);

        assertThat(result.counters()).containsKey("command Failover");
        assertThat(addresses(world)).hasSize(3);
        assertThat(world.api().history(Kind.SERVICE)).noneMatch(change -> change.deleted());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aClusterUnderASmallQuotaGivesItsServicesUp(int operators) {
        World world = world("heal=1000 operators=" + operators + " cluster=cache replicas=1");
        world.api().addressQuota().limit(2);

        run(world);

        assertThat(addresses(world)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClusterThatStartsFromItsVolumesHasTheAddressesThatItHad(boolean stable) {
        World world = world("heal=45000 cluster=cache volumes WISH_AGAIN@30000/1");
        writeAndDrop(world, stable);

        run(world);

        assertThat(addresses(world).isEmpty()).isNotEqualTo(stable);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aClusterWhoseObjectsAreRestoredHasTheAddressesThatItHad(boolean stable) {
        World world = world("heal=75000 cluster=cache volumes");
        writeAndDrop(world, stable);
        Restores restores = world.api().restores().orElseThrow();
        Dice dice = new Dice(1);
        world.timeline().after(25_000, () -> {
            List<Stored> objects = restores.backUp(cluster(world));
            world.invariants().faultAhead();
            world.api().delete(ObjectKey.cluster(KEY), 0);
            objects.forEach(
                    object -> world.timeline().after(40_000 + dice.below(8_000), () -> restores.restore(object)));
        });

        run(world);

        assertThat(addresses(world).isEmpty()).isNotEqualTo(stable);
    }

    @Test
    @Tag("long")
    void noWorldWithStableAddressesFails() {
        assertThat(Themes.run(20, seed -> Scenarios.drawInAnyTier(11_100_000 + seed)))
                .contains("write CREATE SERVICE");
    }

    private static void writeAndDrop(World world, boolean stable) {
        Optional<Addresses> field = Optional.of(stable ? Addresses.STABLE : Addresses.POD);
        world.timeline()
                .after(0, () -> world.owners().edit(KEY, "writes addresses in", own -> own.withAddresses(field)));
        world.timeline()
                .after(
                        20_000,
                        () -> world.owners()
                                .edit(KEY, "drops addresses of", own -> own.withAddresses(Optional.empty())));
    }

    private static World world(String words) {
        return new World(Scenarios.read("seed=1 ADDRESSES " + words), false);
    }

    private static Course.Result run(World world) {
        Course.Result result = Course.run(world);
        result.violation().ifPresent(violation -> {
            throw violation;
        });
        return result;
    }

    private static Stored cluster(World world) {
        return world.api().get(ObjectKey.cluster(KEY)).orElseThrow();
    }

    private static List<ClientObject.Address> addresses(World world) {
        return world.truth().clientObjects(cluster(world).uid()).addresses();
    }
}
