package com.gomomento.valkey.operator.harness.scenario.availability;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Expectations;
import com.gomomento.valkey.operator.harness.scenario.Leftovers;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Operator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ServerView;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** While no operator runs, clusters serve on and can be deleted; the next operator mends what happened meanwhile. */
@ScenarioTest
@DisturbsOperator
class OperatorAwayIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Test
    void deletionNeedsNoOperator(Scenario scenario) {
        scenario.check(scenario.cluster("shop", 1, 1)).settled(LIMIT);
        Operator operator = scenario.bench().operator();
        operator.killAndHold();
        try {
            scenario.deleteNamespace(LIMIT);
        } finally {
            operator.scale(1);
        }
        scenario.makeNamespace();
        scenario.check(scenario.cluster("shop", 1, 1)).settled(LIMIT);
    }

    @Test
    void lossesAreMendedLater(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.cluster("shop", 3, 1);
        scenario.check(cluster).settled(LIMIT);
        Canaries canaries = cluster.writeCanaries();
        Operator operator = scenario.bench().operator();
        operator.killAndHold();
        Pod vanished = cluster.member(0, false);
        Pod killed = cluster.member(1, false);
        try (Writer writer = cluster.startWriter()) {
            scenario.faults().deleteAtOnce(vanished);
            scenario.faults().kill(killed);
            Patience.pause(Duration.ofSeconds(3));
            operator.scale(1);
            scenario.check(cluster).replaced(killed, LIMIT);
            writer.stop();
            assertThat(writer.acknowledged()).isGreaterThan(50);
            assertThat(writer.failures()).isEmpty();
            writer.assertNothingLost();
        } finally {
            operator.scale(1);
        }
        canaries.assertAll();
        Expectations.podsMade(scenario, 8, "a pod for each that was lost");
    }

    /** The next operator has never seen the passwords, and servers that run know no others. */
    @Test
    void passwordsThatAreDeletedMeanwhileComeBackAsTheyWere(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        Canaries canaries = cluster.writeCanaries();
        ServerView.Login before = cluster.operatorLogin();
        Operator operator = scenario.bench().operator();
        operator.killAndHold();
        try {
            scenario.bench().kubectl().run("-n", scenario.namespace(), "delete", "secret", "shop-internal");
            operator.scale(1);
            Patience.until(
                    LIMIT,
                    "the Secret to be there again",
                    () -> Leftovers.of(scenario).contains("secret/shop-internal"));
        } finally {
            operator.scale(1);
        }
        assertThat(cluster.operatorLogin().equals(before))
                .as("the passwords are the same")
                .isTrue();
        Pod killed = cluster.member(0, false);
        scenario.faults().kill(killed);
        scenario.check(cluster).replaced(killed, LIMIT);
        assertThat(scenario.history().podNames())
                .as("only the killed one was replaced")
                .hasSize(3);
        canaries.assertAll();
    }

    /** The next operator has never seen the configuration, and reads from the pods what a lost one was made from. */
    @Test
    void lossesAreMendedThoughTheConfigurationIsGone(Scenario scenario) {
        String image = scenario.image(Scenario.SERVER_VERSION);
        String config = scenario.config("own", image, Map.of("maxmemory-policy", "allkeys-lru"));
        ValkeyClusterHandle cluster = scenario.handle("shop").create(Manifests.cluster(config, 1, 1));
        scenario.check(cluster).settled(LIMIT);
        Canaries canaries = cluster.writeCanaries();
        Operator operator = scenario.bench().operator();
        operator.killAndHold();
        try {
            scenario.delete(ValkeyKind.CONFIG, config);
            Pod lost = cluster.member(0, false);
            scenario.faults().kill(lost);
            operator.scale(1);
            scenario.check(cluster).replacedThough(lost, "Invalid", LIMIT);
        } finally {
            operator.scale(1);
        }
        assertThat(cluster.view().message()).contains(config);
        Set<String> repaired = cluster.podNames();
        scenario.config("own", image, Map.of("maxmemory-policy", "allkeys-lru"));
        scenario.check(cluster).settled(LIMIT);
        assertThat(cluster.podNames()).isEqualTo(repaired);
        canaries.assertAll();
    }

    /** An upgrade: what an older release did not note on its pods is found out, and none is replaced for it. */
    @Test
    void podsWithoutTheOperatorsNotesAreAdopted(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.cluster("shop", 2, 1);
        scenario.change(
                ValkeyKind.CONFIG,
                scenario.plainConfig(),
                Map.of("valkey", Map.of("maxmemory", "64mb", "databases", "4", "maxmemory-policy", "allkeys-lru")));
        scenario.check(cluster).settled(LIMIT);
        Set<String> before = cluster.podNames();
        Operator operator = scenario.bench().operator();
        operator.killAndHold();
        try {
            String[] notes = {
                "-n",
                scenario.namespace(),
                "annotate",
                "pods",
                "--all",
                "valkey.gomomento.com/template-",
                "valkey.gomomento.com/resources-",
                "valkey.gomomento.com/directives-",
                "valkey.gomomento.com/directives-told-"
            };
            scenario.bench().kubectl().run(notes);
            scenario.bench()
                    .kubectl()
                    .run("-n", scenario.namespace(), "label", "pods", "--all", "valkey.gomomento.com/node-");
            scenario.bench()
                    .kubectl()
                    .run(
                            "-n",
                            scenario.namespace(),
                            "patch",
                            "valkeycluster",
                            cluster.name(),
                            "--subresource=status",
                            "--type=json",
                            "--patch=[{\"op\":\"remove\",\"path\":\"/status/formedAt\"}]");
            operator.scale(1);
            Patience.until(
                    LIMIT,
                    "every pod to be known again",
                    () -> cluster.pods().stream()
                            .allMatch(pod -> "databases 4\nmaxmemory 64mb\nmaxmemory-policy allkeys-lru\n"
                                    .equals(pod.getMetadata()
                                            .getAnnotations()
                                            .get("valkey.gomomento.com/directives"))));
            scenario.check(cluster).settled(LIMIT);
        } finally {
            operator.scale(1);
        }
        assertThat(cluster.podNames()).isEqualTo(before);
        String[] formedAt = {
            "-n", scenario.namespace(), "get", "valkeycluster", cluster.name(), "-o", "jsonpath={.status.formedAt}"
        };
        assertThat(scenario.bench().kubectl().run(formedAt)).isNotBlank();
        assertThat(cluster.pods())
                .allMatch(pod -> pod.getMetadata().getAnnotations().containsKey("valkey.gomomento.com/resources"))
                .allMatch(pod -> pod.getMetadata()
                        .getName()
                        .equals(pod.getMetadata().getLabels().get("valkey.gomomento.com/node")));
        scenario.check(cluster).calm(Duration.ofSeconds(5));
    }
}
