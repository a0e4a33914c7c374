package com.gomomento.valkey.operator.harness.scenario.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.logs.GuestOperator;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A cluster says that it can't pull the operator's image while it is healthy, and not only after a power cut. */
@ScenarioTest
@DisturbsOperator
class ImageTrialIT {

    @Test
    void anImageThatCannotBePulledIsToldUntilAnotherRuns(Scenario scenario) {
        Kubectl kubectl = scenario.bench().kubectl();
        kubectl.run(
                "-n",
                scenario.namespace(),
                "create",
                "configmap",
                "valkey-operator-config",
                "--from-literal=moverImage=unpublished.invalid/private:1");
        scenario.bench().operator().killAndHold();
        Claims claims = Claims.create(scenario, scenario.plainConfig(), 1, 0, Map.of());
        try (GuestOperator guest =
                GuestOperator.start(scenario, "private", rules -> rules, Map.of("RUST_LOG", "info"))) {
            guest.awaitRunning();
            Patience.until(
                    Claims.LIMIT,
                    "the warning",
                    () -> !claims.condition("VolumeAtRisk").isEmpty());
            assertThat(claims.condition("VolumeAtRisk"))
                    .contains("unpublished.invalid/private:1", "spec.imagePullSecrets");
            claims.active();
        } finally {
            scenario.bench().operator().scale(1);
        }
        Set<String> pods = claims.cluster().podNames();

        Patience.until(
                Claims.LIMIT,
                "the end of the warning",
                () -> claims.condition("VolumeAtRisk").isEmpty());
        Patience.until(
                Claims.LIMIT,
                "the trial's pod to be gone",
                () -> !kubectl.run("-n", scenario.namespace(), "get", "pods", "-o", "name")
                        .contains("-read"));
        assertThat(claims.cluster().podNames()).isEqualTo(pods);
    }
}
