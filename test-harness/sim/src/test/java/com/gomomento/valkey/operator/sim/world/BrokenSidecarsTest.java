package com.gomomento.valkey.operator.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.Sidecar;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The image of a sidecar or an exporter that has run can't be pulled any more. */
@Tag("long")
class BrokenSidecarsTest {

    private static final List<Sidecar> PROXY = List.of(
            new Sidecar("proxy", "proxy:1", List.of(), List.of(), List.of(), List.of(), "100m", "64Mi", List.of()));
    private static final Exporter EXPORTER = new Exporter("exporter:1", "100m", "64Mi", Optional.empty());
    private static final long BREAK_MILLIS = 25_000;
    private static final long HEAL_MILLIS = 180_000;
    private static final long SALT = 0x51de;

    @ParameterizedTest
    @CsvSource({
        "1, 0, false, false, 1, false",
        "2, 1, false, false, 1, false",
        "2, 1, false, true, 4, false",
        "1, 1, true, true, 2, false",
        "2, 1, false, false, 1, true",
        "1, 1, true, true, 2, true"
    })
    void lostPodsComeBackWithoutSidecarsAndGetThemLater(
            int shards, int replicas, boolean standalone, boolean volumes, int victims, boolean exporter) {
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(
                new ClusterKey("shop", "jobs"),
                "9.1.2",
                shards,
                replicas,
                standalone ? Reach.STANDALONE : Reach.DEFAULT,
                DataSpec.NONE.withStorage(volumes ? Optional.of(Storage.of("1Gi")) : Optional.empty()));
        World world = world(
                new Scenario(1, 2, 3, List.of(plan), List.of(), HEAL_MILLIS), exporter, BREAK_MILLIS, HEAL_MILLIS);
        List<ClusterStatus> seen = new ArrayList<>();
        world.timeline().after(BREAK_MILLIS + 1, () -> {
            world.invariants().faultAhead();
            List.copyOf(world.machines().containers())
                    .subList(0, victims)
                    .forEach(victim -> world.machines().killContainer(victim, "Error", 137));
        });
        world.timeline()
                .after(
                        HEAL_MILLIS - 1,
                        () -> seen.add(world.truth()
                                .clusters()
                                .getFirst()
                                .cluster()
                                .status()
                                .orElseThrow()));

        assertThat(Course.run(world).violation()).isEmpty();

        ClusterStatus broken = seen.getFirst();
        assertThat(broken.slotsAssigned()).as(broken.message()).isEqualTo(SlotSet.COUNT);
        assertThat(broken.nodes())
                .as(broken.message())
                .filteredOn(ClusterStatus.Node::ready)
                .hasSize(shards * (1 + replicas));
        assertThat(broken.loss().isPresent()).isEqualTo(replicas == 0);
        assertThat(broken.message()).contains("container proxy");
        assertThat(world.api().list(Kind.POD))
                .isNotEmpty()
                .allMatch(pod -> pod.pod().annotations().containsKey(exporter ? Markers.EXPORTER : Markers.SIDECARS));
    }

    /** {@code -Dtest.jvm.args=-Dsidecars.seeds=200} runs more worlds. */
    @Test
    void mixedWorldsKeepTheirInvariants() {
        Map<Long, Object> failures = new TreeMap<>();
        for (long seed = 1; seed <= Long.getLong("sidecars.seeds", 3); seed++) {
            Dice dice = new Dice(seed ^ SALT).split();
            World world = world(
                    Scenarios.drawMixed(seed),
                    seed % 2 == 0,
                    dice.between(10_000, 30_000),
                    dice.between(60_000, 100_000));
            Course.run(world)
                    .violation()
                    .ifPresent(violation -> failures.put(world.scenario().seed(), violation));
        }
        assertThat(failures).isEmpty();
    }

    private static World world(Scenario scenario, boolean exporter, long fromMillis, long untilMillis) {
        World world = new World(scenario, false);
        world.useSidecars(exporter ? List.of() : PROXY, exporter ? Optional.of(EXPORTER) : Optional.empty());
        world.timeline().after(fromMillis, () -> world.machines().breakSidecars(true));
        world.timeline().after(untilMillis, () -> world.machines().breakSidecars(false));
        return world;
    }
}
