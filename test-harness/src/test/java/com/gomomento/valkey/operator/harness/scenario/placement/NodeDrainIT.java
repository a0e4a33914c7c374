package com.gomomento.valkey.operator.harness.scenario.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** {@code kubectl drain} itself. {@link NodeToolsIT} has the programs that drain for a person. */
@ScenarioTest
@DisturbsKubernetes
class NodeDrainIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final SortedMap<String, String> ZONES =
            new TreeMap<>(Map.of("node1", "zone-a", "node2", "zone-b", "node3", "zone-c"));

    /** The cluster without replicas tolerates everything, so the scheduler would put its pods back on a cordoned machine. */
    @Test
    void machinesWithoutZonesAreEmptiedInTurnUnderWrites(Scenario scenario) throws IOException {
        Kubectl kubectl = scenario.bench().kubectl();
        kubectl.run("label", "nodes", "--all", ZONE + "-");
        try {
            ValkeyClusterHandle bare = scenario.handle("bare")
                    .create(Map.of(
                            "configRef",
                            scenario.plainConfig(),
                            "shards",
                            3,
                            "placement",
                            Map.of("tolerations", List.of(Map.of("operator", "Exists")))));
            ValkeyClusterHandle copied = scenario.cluster("copied", 3, 1);
            List<ValkeyClusterHandle> clusters = List.of(bare, copied);
            clusters.forEach(cluster -> awaitSpread(scenario, cluster));
            List<Canaries> canaries =
                    clusters.stream().map(ValkeyClusterHandle::writeCanaries).toList();
            assertThat(scenario.faults().evict(bare.member(0, true))).isFalse();

            try (Writer first = bare.startWriter();
                    Writer second = copied.startWriter()) {
                for (String machine : ZONES.keySet()) {
                    kubectl.run(
                            "drain",
                            machine,
                            "--pod-selector=app.kubernetes.io/instance in (bare,copied)",
                            "--delete-emptydir-data",
                            "--timeout=170s");
                    clusters.forEach(cluster -> assertThat(machines(cluster)).doesNotContain(machine));
                    kubectl.run("uncordon", machine);
                }
                clusters.forEach(cluster -> awaitSpread(scenario, cluster));
                for (Writer writer : List.of(first, second)) {
                    writer.stop();
                    writer.assertNothingLost();
                }
            }

            canaries.forEach(Canaries::assertAll);
        } finally {
            ZONES.forEach((machine, zone) -> {
                scenario.faults().cordon(machine, false);
                kubectl.run("label", "--overwrite", "node", machine, ZONE + "=" + zone);
            });
        }
    }

    private static List<String> machines(ValkeyClusterHandle cluster) {
        return cluster.livePods().stream()
                .map(pod -> pod.getSpec().getNodeName())
                .toList();
    }

    private static void awaitSpread(Scenario scenario, ValkeyClusterHandle cluster) {
        Patience.until(
                LIMIT,
                cluster.name() + " to use all machines",
                () -> machines(cluster).containsAll(ZONES.keySet()));
        scenario.check(cluster).settled(LIMIT);
        assertThat(IntStream.range(0, 3)
                        .mapToObj(shard -> cluster.member(shard, true).getSpec().getNodeName()))
                .doesNotHaveDuplicates();
        assertThat(cluster.view().conditions()).containsExactly("Ready=True", "Progressing=False", "Available=True");
    }
}
