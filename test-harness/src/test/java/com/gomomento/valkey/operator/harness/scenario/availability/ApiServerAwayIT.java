package com.gomomento.valkey.operator.harness.scenario.availability;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Expectations;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The API server answers nobody for a while, and a primary dies in the meantime: clients go on with whoever is elected, and the
 * operator does what is to be done once it can, from fresh news. For longer outages: VALKEY_OPERATOR_IT_API_AWAY_SECONDS.
 */
@ScenarioTest
@DisturbsKubernetes
class ApiServerAwayIT {

    private static final Duration AWAY = Duration.ofSeconds(
            Long.parseLong(System.getenv().getOrDefault("VALKEY_OPERATOR_IT_API_AWAY_SECONDS", "60")));
    private static final Duration ELECTION = Duration.ofSeconds(30);
    private static final Duration HEALING = Duration.ofMinutes(2);

    @Test
    void aPrimaryDiesMeanwhile(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 3, 1);
        Canaries canaries = cluster.writeCanaries();
        Pod primary = cluster.member(0, true);
        Pod replica = cluster.member(0, false);
        List<String> addresses = cluster.addresses();
        Machines machines = scenario.bench().machines();
        try (Writer writer = cluster.startWriter(() -> addresses)) {
            Instant frozen = Instant.now();
            machines.freezeApiServer();
            scenario.history().note("the API server is frozen");
            try {
                writer.excuse(primary);
                scenario.faults().kill(primary);
                Patience.until(
                        ELECTION,
                        "the replica to be elected",
                        () -> cluster.view(replica).self().slotCount() > 0);
                long before = writer.acknowledged();
                Patience.until(ELECTION, "clients to go on", () -> writer.acknowledged() > before + 100);
                Patience.pause(Duration.between(Instant.now(), frozen.plus(AWAY)));
            } finally {
                machines.thawApiServer();
                scenario.history().note("the API server is back");
            }
            scenario.check(cluster).replaced(primary, HEALING);
            writer.stop();
            writer.assertNothingLost();
        }
        canaries.assertAll();
        Expectations.podsMade(scenario, 7, "one was lost, one was made");
        scenario.check(cluster).calmWithin(HEALING, Duration.ofSeconds(5));
    }
}
