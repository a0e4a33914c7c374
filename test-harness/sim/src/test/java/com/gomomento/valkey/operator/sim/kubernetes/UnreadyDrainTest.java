package com.gomomento.valkey.operator.sim.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.sim.check.Truth;
import com.gomomento.valkey.operator.sim.world.Experiment;
import com.gomomento.valkey.operator.sim.world.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sidecars of a shard crash for good, the primary's first. Then all Kubernetes nodes of that shard are drained at once. */
@Tag("long")
class UnreadyDrainTest {

    private static final long END_MILLIS = 60_000;

    @ParameterizedTest
    @CsvSource({"1, 0, 1", "1, 1, 1", "1, 1, 2", "3, 1, 1", "3, 1, 2"})
    void theShardKeepsItsDataAndTheDrainsEnd(int shards, int replicas, int crashes) {
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(new ClusterKey("shop", "jobs"), "9.1.2", shards, replicas);
        List<Stored> victims = new ArrayList<>();
        Experiment experiment = new Experiment(new Scenario(1, 1, 5, List.of(plan), List.of(), END_MILLIS))
                .fault(20_000, "sidecars crash", truth -> {
                    victims.addAll(firstShard(truth));
                    victims.subList(0, crashes).forEach(pod -> crashSidecar(pod, truth));
                })
                .fault(
                        30_000,
                        "drains",
                        truth -> victims.reversed()
                                .forEach(pod -> truth.machines()
                                        .drain(pod.pod().state().machine().orElseThrow())))
                .fault(END_MILLIS, "a look", truth -> {
                    assertThat(truth.clusters()
                                    .getFirst()
                                    .cluster()
                                    .status()
                                    .orElseThrow()
                                    .loss())
                            .isEmpty();
                    assertThat(victims)
                            .allMatch(pod -> truth.machines().still(pod).isEmpty());
                });

        assertThat(experiment.run().violation()).isEmpty();
    }

    /** Returns the pods of shard 0, the primary first. */
    private static List<Stored> firstShard(Truth truth) {
        return truth.api().list(Kind.POD).stream()
                .filter(pod -> pod.pod().shard().index() == 0)
                .sorted(Comparator.comparing(pod -> pod.pod().labels().getOrDefault(Markers.ROLE, "")))
                .toList();
    }

    private static void crashSidecar(Stored pod, Truth truth) {
        PodView.Exit exit = new PodView.Exit(PodView.Exit.RESTARTING, Optional.empty(), "container proxy has exited");
        truth.machines()
                .setState(
                        pod,
                        state -> new Content.PodState(
                                state.phase(), false, state.machine(), state.ip(), state.trouble(), Optional.of(exit)));
    }
}
