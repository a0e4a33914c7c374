package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.Restrictions;
import com.gomomento.valkey.operator.core.declare.Selector;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An administrator restricts a ValkeyConfig that a running cluster uses. The cluster keeps its size and is still repaired. */
class RefusedClusterTest {
    private static final Duration A_WHILE = Duration.ofSeconds(90);

    static Stream<Restrictions> rules() {
        Selector elsewhere = new Selector(List.of(
                new Selector.Requirement("kubernetes.io/metadata.name", Selector.Operator.IN, List.of("bank"))));
        return Stream.of(
                new Restrictions(Optional.of(elsewhere), Optional.empty(), Optional.empty()),
                new Restrictions(Optional.empty(), Optional.of(2), Optional.empty()),
                new Restrictions(Optional.empty(), Optional.empty(), Optional.of(0)));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void itIsRepairedBeforeAndAfterARestartOfTheOperator(Restrictions rule) {
        Scenario.ClusterPlan plan =
                new Scenario.ClusterPlan(new ClusterKey("shop", "cache"), Scenarios.VERSIONS.getLast(), 3, 1);
        World world = new World(new Scenario(1, 1, 3, List.of(plan), List.of(), 1), false);
        Faults faults = new Faults(world);
        world.begin();
        world.timeline().pass(A_WHILE);
        assertThat(status(world).state()).isEqualTo(ClusterState.ACTIVE);

        restrict(world, rule);
        for (int round = 1; round <= 2; round++) {
            List<ClusterStatus.Node> before = status(world).nodes();
            faults.strike(new Happening(world.timeline().nowMillis(), Happening.Kind.KILL_SERVER, round));
            world.timeline().pass(A_WHILE);

            assertThat(status(world).state()).isEqualTo(ClusterState.INVALID);
            assertThat(status(world).message()).contains("choose another ValkeyConfig");
            assertThat(status(world).nodes()).hasSize(6).allMatch(ClusterStatus.Node::ready);
            assertThat(status(world).nodes().stream().map(ClusterStatus.Node::name))
                    .filteredOn(
                            name -> before.stream().noneMatch(old -> old.name().equals(name)))
                    .hasSize(1);
            world.operators().getFirst().crash(1_000);
        }

        restrict(world, Restrictions.NONE);
        world.timeline().pass(A_WHILE);
        assertThat(status(world).state()).isEqualTo(ClusterState.ACTIVE);
    }

    private static void restrict(World world, Restrictions rule) {
        world.api()
                .list(Kind.CONFIG)
                .forEach(stored -> world.api()
                        .change(
                                stored.key(),
                                stored.uid(),
                                content -> new Content.Config(
                                        ((Content.Config) content).config().withRestrictions(rule))));
    }

    private static ClusterStatus status(World world) {
        return world.truth().clusters().getFirst().cluster().status().orElseThrow();
    }
}
