package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two of three primaries are cut off together with the replica of the third, which they elect. The operator gives that side up. */
@ScenarioTest
@DisturbsKubernetes
class CutOffMajorityIT {

    private static final Duration HEALING = Duration.ofMinutes(2);

    /** Its slot is in the last third. */
    private static final String CART = "cart:{a}";

    @Test
    void theHealthyShardKeepsItsWritesWhenTheOtherSideReturns(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        Canaries canaries = cluster.writeCanaries();
        Pod healthy = cluster.member(2, true);
        Pod rival = cluster.member(2, false);
        List<Pod> primaries = List.of(cluster.member(0, true), cluster.member(1, true));
        List<Pod> beyond = List.of(primaries.getFirst(), primaries.getLast(), rival);
        String machine = rival.getSpec().getNodeName();

        // Its kubelet must not end the replica before the network is back.
        scenario.bench().machines().freezeKubelet(machine);
        try {
            List<NetworkCut> cuts = beyond.stream()
                    .map(pod ->
                            scenario.faults().cut(pod, NetworkCut.Way.BOTH, NetworkCut.Traffic.ofAllPodsBut(beyond)))
                    .toList();
            try {
                Patience.until(HEALING, "the other side to elect its replica", () -> leads(cluster, rival));
                // Each side notices the cut by its own pings. A write that the healthy primary takes before it has
                // noticed is lost with any operator.
                Patience.until(HEALING, "the healthy primary to refuse writes", () -> !takesWrite(healthy, "1 apple"));
                callUnready(rival, scenario);
                primaries.forEach(scenario.faults()::delete);
                Patience.until(
                        HEALING, "the healthy primary to take writes again", () -> takesWrite(healthy, "3 apples"));
            } finally {
                cuts.forEach(NetworkCut::close);
            }
            Patience.until(
                    HEALING, "one of the two to give way", () -> !leads(cluster, rival) || !leads(cluster, healthy));
        } finally {
            scenario.bench().machines().thawKubelet(machine);
        }

        for (Pod primary : primaries) {
            scenario.check(cluster).replaced(primary, HEALING);
        }
        assertThat(call(cluster.member(2, true), "GET", CART)).isEqualTo(new Reply.Text("3 apples"));
        canaries.assertAll();
    }

    /** Writes what Kubernetes would write about the pods of a silent Kubernetes node after most of a minute. */
    private static void callUnready(Pod pod, Scenario scenario) {
        scenario.bench()
                .kubectl()
                .run(
                        "-n",
                        scenario.namespace(),
                        "patch",
                        "pod",
                        pod.getMetadata().getName(),
                        "--subresource=status",
                        "-p",
                        "{\"status\":{\"conditions\":[{\"type\":\"Ready\",\"status\":\"False\"}]}}");
    }

    private static boolean leads(ValkeyClusterHandle cluster, Pod pod) {
        return cluster.view(pod).self().isPrimary();
    }

    private static boolean takesWrite(Pod pod, String cart) {
        return call(pod, "SET", CART, cart).equals(new Reply.Text("OK"));
    }

    private static Reply call(Pod pod, String... command) {
        try (RespConnection connection = RespConnection.open(pod.getStatus().getPodIP(), Duration.ofSeconds(5))) {
            return connection.call(command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
