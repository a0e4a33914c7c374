package com.gomomento.valkey.operator.harness.scenario.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Kubernetes node of a restore's mover dies. Another mover takes over while Kubernetes still calls that node Ready. */
@ScenarioTest
@DisturbsKubernetes
class SilentMoverIT {

    private static final String TAINT = "example.com/for=batch:NoSchedule";

    @Test
    void theNextMoverRunsOnAnotherKubernetesNode(Scenario scenario, @TempDir Path folder) {
        Backups backups = new Backups(scenario);
        try (SeaweedFs store = Backups.s3Server(folder)) {
            Standalone jobs = Standalone.create(
                    scenario,
                    Door.USUAL,
                    Backups.spec(scenario.plainConfig(), 1, 0, Map.of("backup", Map.of("store", backups.s3(store)))));
            ValkeyClusterHandle cluster = jobs.cluster();
            jobs.settled();
            jobs.call(jobs.host("primary"), "SET", "greeting", "greeting");
            backups.take("good", cluster);
            List<String> spared = Stream.concat(scenario.bench().operator().pods().stream(), Stream.of(jobs.primary()))
                    .map(pod -> pod.getSpec().getNodeName())
                    .distinct()
                    .toList();

            String request;
            String node;
            // A cordon would move the primary.
            spared.forEach(name -> scenario.bench().kubectl().run("taint", "node", name, TAINT));
            try {
                request = backups.askForRestore("good", cluster);
                Patience.until(
                        Backups.LIMIT,
                        "the mover",
                        () -> backups.mover("jobs-restore").isPresent());
                // The mover would be done within a second.
                jobs.call(jobs.host("primary"), "CLIENT", "PAUSE", "60000", "WRITE");
                backups.awaitRequest("Restoring", cluster);
                node = backups.awaitRunning("jobs-restore").getSpec().getNodeName();
            } finally {
                spared.forEach(name -> scenario.bench().kubectl().run("taint", "node", name, TAINT + "-"));
            }
            scenario.bench().machines().kill(node);
            try {
                jobs.call(jobs.host("primary"), "CLIENT", "UNPAUSE");
                assertThat(backups.awaitRestore(request, cluster)).isTrue();
            } finally {
                scenario.bench().machines().start(node);
            }

            assertThat(scenario.history().statuses("jobs"))
                    .anyMatch(view -> view.message().contains("the mover has fallen silent"));
            assertThat(backups.status(cluster, "restore.attempt")).isEqualTo("2");
            jobs.awaitKey("primary", "greeting");
        }
    }
}
