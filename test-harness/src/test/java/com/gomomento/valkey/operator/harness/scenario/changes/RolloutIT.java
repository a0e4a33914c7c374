package com.gomomento.valkey.operator.harness.scenario.changes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Two clusters with a ValkeyConfig each share a ValkeyImage, whose change fails in the first. docs/user/CATALOG.md shows the rest. */
@ScenarioTest
@LeavesOperatorAlone
class RolloutIT {

    private static final Duration LIMIT = Duration.ofMinutes(3);

    @Test
    void aClusterThatWaitsIsRepairedScaledAndLosesRevokedUsers(Scenario scenario) throws IOException {
        String image = scenario.make(ValkeyKind.IMAGE, scenario.namespace(), Manifests.image(Scenario.SERVER_VERSION));
        Door revoked = Door.OPEN.as("revoked", "leaked");
        Map<String, Object> tester = Door.TESTER.binding(scenario.fullRole(), "*");
        String secondConfig = scenario.config("second", image, Map.of());
        scenario.change(
                ValkeyKind.CONFIG,
                secondConfig,
                Map.of("acl", List.of(tester, revoked.binding(scenario.fullRole(), "*"))));
        ValkeyClusterHandle first =
                scenario.handle("first").create(Manifests.cluster(scenario.config("first", image, Map.of()), 1, 0));
        ValkeyClusterHandle second =
                scenario.handle("second").through(Door.TESTER).create(Manifests.cluster(secondConfig, 1, 1));
        first.awaitState("Active", LIMIT);
        second.awaitState("Active", LIMIT);
        Canaries canaries = second.writeCanaries();
        Pod primary = second.member(0, true);
        Pod replica = second.member(0, false);

        scenario.change(
                ValkeyKind.IMAGE, image, Map.of("modules", List.of(Map.of("name", "missing", "path", "/missing.so"))));
        second.awaitEvent("RolloutPending", LIMIT);
        first.awaitMessage("missing.so", LIMIT);
        scenario.change(ValkeyKind.CONFIG, secondConfig, Map.of("acl", List.of(tester)));
        Patience.until(
                LIMIT,
                "the user to be revoked",
                () -> !revoked.opens(primary.getStatus().getPodIP()));
        scenario.faults().delete(replica);
        second.patch(Map.of("replicasPerShard", 2));
        scenario.check(second).settled(LIMIT);

        assertThat(second.view().conditions()).contains("RolloutPending=True");
        assertThat(second.podNames())
                .hasSize(3)
                .contains(primary.getMetadata().getName())
                .doesNotContain(replica.getMetadata().getName());

        scenario.change(ValkeyKind.IMAGE, image, Map.of("modules", List.of()));
        first.awaitState("Active", LIMIT);
        Patience.until(
                LIMIT, "the wait to end", () -> !second.view().conditions().contains("RolloutPending=True"));
        assertThat(second.podNames()).contains(primary.getMetadata().getName());
        canaries.assertAll();
    }
}
