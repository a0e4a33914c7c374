package com.gomomento.valkey.operator.harness.scenario.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioFailure;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A server outgrows its container, and whoever looks later must still find out why its data is gone. */
@ScenarioTest
@LeavesOperatorAlone
class OutOfMemoryIT {

    private static final Duration HEALING = Duration.ofSeconds(90);

    /** The operator looks at a cluster at rest every 5 s. */
    private static final Duration SEEN = Duration.ofSeconds(7);

    private static final int VALUE_BYTES = 4_000_000;
    private static final int SEEN_VALUES = 10;
    private static final int MAX_VALUES = 200;

    @Test
    void theKillIsToldUntilTheUserHasSeenIt(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("full", 1, 0);
        CommonChecks checks = scenario.check(cluster);
        Pod only = cluster.member(0, true);
        fill(only);
        checks.replaced(only, HEALING);

        String kill = "pod " + only.getMetadata().getName()
                + " ran out of memory and was killed at \\S+Z: limit \\d+ MiB, data [3-9]\\d MiB when last seen, maxmemory \\d+ MiB;"
                + " raise resources.memory. If the data was near maxmemory, a lower maxmemory helps, too";
        assertThat(kubectl(scenario, cluster, "describe"))
                .containsPattern("Message: +" + kill)
                .containsPattern("all pods were lost with their data at \\S+; the cluster comes back empty; " + kill);
        assertThat(scenario.operatorLines())
                .filteredOn(line -> line.says("node ran out of memory and was killed"))
                .hasSize(1);

        kubectl(scenario, cluster, "patch", "--type=merge", "-p", "{\"spec\":{\"replicasPerShard\":1}}");
        checks.settled(HEALING);
        assertThat(cluster.view().conditions()).contains("DataLost=True", "OutOfMemory=True");

        String loss =
                kubectl(scenario, cluster, "get", "-o", "jsonpath={.status.conditions[?(@.type=='DataLost')].message}");
        kubectl(scenario, cluster, "annotate", "valkey.gomomento.com/acknowledge-data-loss=1");
        checks.calm(SEEN);
        assertThat(cluster.view().conditions()).contains("DataLost=True");
        scenario.bench()
                .kubectl()
                .run(loss.strip().replaceFirst(".*: kubectl ", "").split(" "));
        Patience.until(
                HEALING, "the loss to go", () -> !cluster.view().conditions().contains("DataLost=True"));
        checks.calm(SEEN);
        assertThat(cluster.view().conditions())
                .containsExactly("Ready=True", "Progressing=False", "OutOfMemory=True", "Available=True");
    }

    private static String kubectl(Scenario scenario, ValkeyClusterHandle cluster, String verb, String... more) {
        List<String> command =
                new ArrayList<>(List.of(verb, "valkeycluster", cluster.name(), "-n", cluster.namespace()));
        command.addAll(List.of(more));
        return scenario.bench().kubectl().run(command.toArray(new String[0]));
    }

    /** Writes more than the container may hold, with a pause in which the operator sees how full it is. */
    private static void fill(Pod pod) throws IOException {
        try (RespConnection connection = RespConnection.open(pod.getStatus().getPodIP(), Duration.ofSeconds(10))) {
            connection.call("CONFIG", "SET", "maxmemory", "1gb").text();
            for (int i = 0; i < MAX_VALUES; i++) {
                connection.call("SETRANGE", "big:" + i, Integer.toString(VALUE_BYTES), "x");
                if (i == SEEN_VALUES) {
                    Patience.pause(SEEN);
                }
            }
            throw new ScenarioFailure("all values fitted into the pod");
        } catch (EOFException | SocketException e) {
            // The kernel ended the server.
        }
    }
}
