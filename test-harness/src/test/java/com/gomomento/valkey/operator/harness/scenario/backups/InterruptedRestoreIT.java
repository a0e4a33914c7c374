package com.gomomento.valkey.operator.harness.scenario.backups;

import static com.gomomento.valkey.operator.harness.scenario.Plugin.kubectl;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** All Kubernetes nodes lose their power while a backup goes into a running cluster with volumes. */
@ScenarioTest
@DisturbsKubernetes
class InterruptedRestoreIT {
    @Test
    void theRestoreGoesOnAfterAPowerCut(Scenario scenario) {
        Backups backups = new Backups(scenario);
        Map<String, Object> more =
                Map.of("backup", Map.of("store", backups.volume()), "storage", Map.of("size", "1Gi"));
        Standalone jobs = Standalone.create(scenario, Door.USUAL, Backups.spec(scenario.plainConfig(), 1, 1, more));
        ValkeyClusterHandle cluster = jobs.cluster();
        jobs.settled();
        kubectl(scenario, "valkey cli jobs -n -- set greeting hello");
        backups.take("good", cluster);
        kubectl(scenario, "valkey cli jobs -n -- rename greeting mistake");

        String request = backups.askForRestore("good", cluster);
        Patience.until(
                Backups.LIMIT, "the mover", () -> backups.mover("jobs-restore").isPresent());
        // The mover would be done within a second.
        jobs.call(jobs.primary().getStatus().getPodIP(), "CLIENT", "PAUSE", "60000", "WRITE");
        backups.awaitRequest("Restoring", cluster);
        scenario.bench().machines().killAll();
        try {
            assertThat(backups.status(cluster, "restoreRequest.state")).isEqualTo("Restoring");
        } finally {
            scenario.bench().machines().startAll();
        }

        assertThat(backups.awaitRestore(request, cluster)).isTrue();
        jobs.settled();
        assertThat(kubectl(scenario, "valkey cli jobs -n -- keys '*'").strip()).isEqualTo("greeting");
        assertThat(cluster.view().conditions()).contains("Available=True").doesNotContain("DataLost=True");
    }
}
