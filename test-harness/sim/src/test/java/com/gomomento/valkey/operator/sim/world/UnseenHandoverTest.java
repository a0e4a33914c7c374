package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Machines;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** All pods are deleted, one after the other, while no operator looks. On Valkey 9, each primary that ends first hands over to its replica. */
class UnseenHandoverTest {

    private static final long DELETED_AT = 30_000;
    private static final long REPLICAS_FOLLOW_AFTER = 4_000;

    @Test
    void nothingIsReportedAsLost() {
        DataSpec data = DataSpec.NONE.withStorage(Optional.of(Storage.of("1Gi")));
        Scenario.ClusterPlan plan =
                new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), "9.1.2", 3, 1, Reach.DEFAULT, data);
        World world = new World(new Scenario(1, 1, 3, List.of(plan), List.of(), 60_000), false);
        List<Server> replicas = new ArrayList<>();
        world.timeline().after(DELETED_AT, () -> {
            world.invariants().faultAhead();
            world.operators().forEach(operator -> operator.crash(15_000));
            for (Machines.Container container : List.copyOf(world.machines().containers())) {
                Server server = world.network().at(container.ip()).orElseThrow();
                boolean leads = !server.ownSlots().isEmpty();
                if (!leads) {
                    replicas.add(server);
                }
                world.timeline()
                        .after(
                                leads ? 0 : REPLICAS_FOLLOW_AFTER,
                                () -> world.api().delete(container.pod(), 30));
            }
        });
        world.timeline()
                .after(
                        DELETED_AT + REPLICAS_FOLLOW_AFTER,
                        () -> assertThat(replicas)
                                .as("a replica has taken over")
                                .anyMatch(replica -> !replica.ownSlots().isEmpty()));

        assertThat(Course.run(world).violation()).isEmpty();

        assertThat(world.truth()
                        .clusters()
                        .getFirst()
                        .cluster()
                        .status()
                        .orElseThrow()
                        .loss())
                .isEmpty();
        assertThat(world.api().list(Kind.CLAIM))
                .as("six in use, and three that wait for their time")
                .hasSize(9);
    }
}
