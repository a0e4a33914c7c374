package com.gomomento.valkey.operator.harness.scenario.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Denial;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kubernetes does only one half of what usually happens together. */
@ScenarioTest
@DisturbsKubernetes
class DeniedWritesIT {
    private static final Duration LIMIT = Duration.ofSeconds(150);

    @Test
    void anOnlyCopyGetsNoSuccessorThatItsBudgetDoesNotCount(Scenario scenario, @TempDir Path folder)
            throws IOException {
        ValkeyClusterHandle single = scenario.formed("single", 1, 0);
        Canaries canaries = single.writeCanaries();
        Pod only = single.member(0, true);
        String node = only.getSpec().getNodeName();

        try {
            try (Denial _ = Denial.of("poddisruptionbudgets", "true", scenario, folder)) {
                scenario.bench().kubectl().run("cordon", node);
                single.awaitMessage("the test denies it", LIMIT);
                assertThat(single.podNames()).hasSize(1);
            }
            scenario.check(single).replaced(only, LIMIT);
        } finally {
            scenario.bench().kubectl().run("uncordon", node);
        }
        canaries.assertAll();
    }

    @Test
    void aPrimaryIsGivenUpThatStaysReadyOnAnUnreachableKubernetesNode(Scenario scenario, @TempDir Path folder)
            throws IOException {
        ValkeyClusterHandle pair = scenario.formed("pair", 1, 1);
        pair.patch(Map.of("failover", Map.of("onNodeLoss", "WaitForKubernetes")));
        Canaries canaries = pair.writeCanaries();
        Pod lost = pair.member(0, true);
        Pod heir = pair.member(0, false);
        String node = lost.getSpec().getNodeName();

        scenario.bench().machines().freezeKubelet(node);
        try (Denial _ = Denial.of("pods/status", "object.spec.nodeName == '" + node + "'", scenario, folder)) {
            scenario.faults().freeze(lost);
            Patience.until(
                    LIMIT,
                    "the replica to take over",
                    () -> pair.view(heir).self().isPrimary());

            Pod givenUp = scenario.bench().client().resource(lost).get();
            assertThat(Readiness.isPodReady(givenUp)).isTrue();
            assertThat(givenUp.getMetadata().getDeletionGracePeriodSeconds())
                    .as("the grace period that the operator gives, and no eviction")
                    .isEqualTo(2);
        } finally {
            scenario.bench().machines().thawKubelet(node);
        }
        scenario.check(pair).replaced(lost, LIMIT);
        canaries.assertAll();
    }

    @Test
    void noSlotMovesUntilItsMoveIsNotedOnTheClaim(Scenario scenario, @TempDir Path folder) throws IOException {
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 0));
        spec.put("storage", Map.of("size", "1Gi"));
        ValkeyClusterHandle stored = scenario.handle("stored").create(spec);
        scenario.check(stored).settled(LIMIT);
        Canaries canaries = stored.writeCanaries();
        Pod source = stored.member(0, true);
        String notesAMove = "'valkey.gomomento.com/leaving' in object.metadata.annotations";

        try (Denial _ = Denial.of("persistentvolumeclaims", notesAMove, scenario, folder)) {
            stored.patch(Map.of("shards", 2));
            stored.awaitMessage("the test denies it", LIMIT);
            Patience.pause(Duration.ofSeconds(3));
            assertThat(stored.view(source).owners()).hasSize(1);
        }

        scenario.check(stored).settled(LIMIT);
        canaries.assertAll();
    }
}
