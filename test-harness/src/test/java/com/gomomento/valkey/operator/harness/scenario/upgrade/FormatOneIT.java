package com.gomomento.valkey.operator.harness.scenario.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The operator of a released commit forms a cluster, under the CRDs of that commit. Today's takes it over as it is. */
@ScenarioTest
@DisturbsOperator
class FormatOneIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String LEAKED_PASSWORD = "a password that got out";

    @TempDir
    private Path folder = Path.of(".");

    @Test
    void noPodIsReplacedAndUsersGoLive(Scenario scenario) throws IOException {
        Door leaked = Door.OPEN.as("leaked", LEAKED_PASSWORD);
        ValkeyClusterHandle cluster = scenario.handle("shop").through(Door.TESTER);
        try (EarlierOperator old = EarlierOperator.start(scenario.bench(), "25bd4fb", folder.resolve("log"))) {
            scenario.check(cluster.create(spec(scenario, 2, leaked))).settled(LIMIT);
            Canaries canaries = cluster.writeCanaries();
            try (RespConnection held = RespConnection.open(cluster.addresses().getFirst(), Door.TESTER, LIMIT)) {
                old.kill();
                keepOnlyTheTester(scenario, cluster);
                scenario.bench().operator().install();
                scenario.check(cluster).settled(LIMIT);
                assertThat(held.call("PING").text()).isEqualTo("PONG");
            }
            assertThat(cluster.addresses()).noneMatch(leaked::opens);
            assertThat(scenario.history().podNames()).hasSize(4);
            canaries.assertAll();
        }
    }

    @Test
    void usersTlsAndAutoscalingGoOn(Scenario scenario) throws IOException, GeneralSecurityException {
        TlsFiles files = Authority.root(folder.resolve("ca"))
                .issue("shop." + scenario.namespace() + ".svc.cluster.local", Duration.ofDays(365));
        scenario.secret("shop-tls", files.data(""));
        Door tester = Door.TESTER.over(Authority.trusting(files.authorities()));
        Door leaked = tester.as("leaked", LEAKED_PASSWORD);
        ValkeyClusterHandle cluster = scenario.handle("shop").through(tester);
        Map<String, Object> spec = spec(scenario, 1, leaked);
        spec.put("tls", Map.of("secretRef", "shop-tls"));
        spec.put("autoscaling", Map.of("minShards", 1, "maxShards", 3, "targetMemoryPercent", 70));
        try (EarlierOperator old = EarlierOperator.start(scenario.bench(), "6594c212", folder.resolve("log"))) {
            scenario.check(cluster.create(spec)).settled(LIMIT);
            Canaries canaries = cluster.writeCanaries();
            // Afterwards, only the status that the old operator wrote says that there are two shards.
            bound(scenario, cluster, 2, 2);
            bound(scenario, cluster, 1, 2);
            Set<String> pods = cluster.podNames();
            assertThat(cluster.addresses()).hasSize(4).allMatch(leaked::opens);

            try (Writer writer = cluster.startWriter();
                    RespConnection held =
                            RespConnection.open(cluster.addresses().getFirst(), tester, LIMIT)) {
                // As in a rolling update of the Deployment, both operators work for a while.
                scenario.bench().operator().install();
                Patience.until(
                        LIMIT,
                        "today's operator to look at the cluster",
                        () -> !scenario.operatorLines().isEmpty());
                Patience.pause(Duration.ofSeconds(5));
                old.kill();
                keepOnlyTheTester(scenario, cluster);
                scenario.check(cluster).settled(LIMIT);
                writer.stop();
                writer.assertNothingLost();
                assertThat(held.call("PING").text()).isEqualTo("PONG");
            }
            assertThat(cluster.addresses()).noneMatch(leaked::opens).noneMatch(Door.TESTER::opens);
            assertThat(cluster.podNames())
                    .isEqualTo(pods)
                    .isEqualTo(scenario.history().podNames());

            bound(scenario, cluster, 3, 3);
            assertThat(cluster.podNames()).containsAll(pods);
            canaries.assertAll();
        }
    }

    private static Map<String, Object> spec(Scenario scenario, int shards, Door leaked) {
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), shards, 1));
        String role = scenario.fullRole();
        spec.put("acl", List.of(Door.TESTER.binding(role, "*"), leaked.binding(role, "*")));
        return spec;
    }

    private static void keepOnlyTheTester(Scenario scenario, ValkeyClusterHandle cluster) {
        cluster.patch(Map.of("acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*"))));
    }

    private static void bound(Scenario scenario, ValkeyClusterHandle cluster, int minShards, int expectedShards) {
        cluster.patch(Map.of("autoscaling", Map.of("minShards", minShards)));
        // The size is recorded with the next sample of the load, up to 30 s after the cluster has begun to grow.
        scenario.bench()
                .kubectl()
                .run(
                        "-n",
                        scenario.namespace(),
                        "wait",
                        "valkeycluster/shop",
                        "--timeout=120s",
                        "--for=jsonpath={.status.autoscaling.shards}=" + expectedShards);
        Patience.until(LIMIT, expectedShards + " shards", () -> cluster.view().servingShards() == expectedShards);
        scenario.check(cluster).settled(LIMIT);
    }
}
