package com.gomomento.valkey.operator.harness.scenario.placement;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.MainScenario;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whoever drains machines evicts every pod as soon as its PodDisruptionBudget lets it. */
@ScenarioTest
@MainScenario
@LeavesOperatorAlone
class DrainIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @Test
    void everyPodIsEvictedAsSoonAsItMayBeAndNoDataIsLost(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 2, 1);
        Canaries canaries = cluster.writeCanaries();
        List<Pod> before = cluster.livePods();
        try (Writer writer = cluster.startWriter()) {
            for (Pod pod : before) {
                Patience.until(
                        LIMIT,
                        "the budget to let " + pod.getMetadata().getName() + " go",
                        () -> scenario.faults().evict(pod));
            }
            scenario.check(cluster).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
    }

    @Test
    void aSecondBudgetIsNamed(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 0);
        Kubectl kubectl = scenario.bench().kubectl();

        kubectl.run("-n", scenario.namespace(), "create", "pdb", "another", "--min-available=1", "--selector=app=web");
        kubectl.run(
                "-n",
                scenario.namespace(),
                "create",
                "pdb",
                "mine",
                "--min-available=1",
                "--selector=app.kubernetes.io/name in (valkey),!app");
        assertThat(cluster.awaitEvent("DrainBlocked", LIMIT)).contains("PodDisruptionBudget mine selects");

        kubectl.run("-n", scenario.namespace(), "delete", "pdb", "mine");
        Patience.until(
                LIMIT, "the condition to go", () -> !cluster.view().conditions().contains("DrainBlocked=True"));
    }
}
