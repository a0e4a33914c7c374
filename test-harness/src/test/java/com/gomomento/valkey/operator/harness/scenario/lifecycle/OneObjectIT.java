package com.gomomento.valkey.operator.harness.scenario.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.gomomento.valkey.operator.core.declare.DefaultConfig;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Binding;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.EachServerVersion;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Machines;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.PlainWriter;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.SecretScan;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** A team has only a ValkeyCluster, with overrides and a password, and its application has only the Secret for applications. */
@ScenarioTest
@LeavesOperatorAlone
class OneObjectIT {
    private static final Duration LIMIT = Standalone.LIMIT;
    private static final String BINDING = "shop-app";
    private static final String GENERATED = "shop-generated-password";

    private static Map<String, Object> spec(Scenario scenario, String version, Map<String, Object> further) {
        Map<String, Object> config = new HashMap<>(Manifests.config(scenario.image(version), Map.of()));
        config.put("overrides", Map.of("maxCpu", "1", "maxMemory", "256Mi", "directives", List.of("hz", "databases")));
        Map<String, Object> spec = new HashMap<>(further);
        spec.put("configRef", scenario.make(ValkeyKind.CONFIG, scenario.namespace() + "-open", config));
        spec.putIfAbsent("password", Map.of());
        return spec;
    }

    private static Optional<Secret> secret(Scenario scenario, String name) {
        return Optional.ofNullable(scenario.bench()
                .client()
                .secrets()
                .inNamespace(scenario.namespace())
                .withName(name)
                .get());
    }

    private static String bound(Scenario scenario, String key) {
        return new Binding(scenario, "shop").value(key);
    }

    private static Door door(Scenario scenario) {
        return new Binding(scenario, "shop").door();
    }

    private static Standalone standalone(Scenario scenario, Map<String, Object> spec) {
        Map<String, Object> whole = new HashMap<>(spec);
        whole.put("mode", "Standalone");
        ValkeyClusterHandle cluster = scenario.handle("shop").create(whole);
        cluster.awaitState("Active", LIMIT);
        Standalone shop = new Standalone(scenario, cluster, door(scenario));
        shop.settled();
        return shop;
    }

    @ParameterizedTest(name = "server {0}")
    @EachServerVersion
    void thePasswordGivesTheRightsOfAnApplicationAndChangesWithoutAnOutage(String version, Scenario scenario)
            throws IOException {
        Standalone shop = standalone(scenario, spec(scenario, version, Map.of("replicasPerShard", 1)));
        String host = URI.create(bound(scenario, "uri")).getHost();
        assertThat(host).isEqualTo(shop.host("primary"));
        assertRights(shop);

        String special = "p@ss:w/rd?#%41 +\u00e4";
        try (PlainWriter writer = new PlainWriter(shop)) {
            scenario.secret("own", Map.of("word", special + "\n"));
            shop.cluster().patch(Map.of("password", Map.of("secretRef", Map.of("name", "own", "key", "word"))));
            Patience.until(
                    LIMIT, "the new password", () -> bound(scenario, "password").equals(special));
            assertThat(shop.cluster().addresses())
                    .allMatch(door(scenario)::opens)
                    .allMatch(shop.door()::opens);
            shop.cluster().awaitState("Active", LIMIT);
            assertThat(shop.cluster().view().conditions()).contains("OldPasswordValid=True");
            writer.assertNothingLost();
        }
        try (RespConnection early = shop.connect(host)) {
            shop.cluster().patch(Map.of("password", Map.of("gracePeriodSeconds", 1)));
            Patience.until(LIMIT, "the old password to end", () -> !shop.door().opens(host));
            assertThat(early.call("PING")).isEqualTo(new Reply.Text("PONG"));
        }
        assertThat(SecretScan.of(scenario.bench(), scenario.namespace())
                        .password("own", special)
                        .password("generated", shop.door().login().orElseThrow().password())
                        .findings())
                .isEmpty();

        shop.cluster().patch(Collections.singletonMap("password", null));
        shop.cluster().awaitState("Active", LIMIT);
        assertThat(Door.OPEN.opens(host)).isFalse();
        assertThat(door(scenario).opens(host)).isTrue();

        shop.cluster().patch(Map.of("authentication", "None"));
        Patience.until(
                LIMIT,
                "an open cluster without the Secret",
                () -> Door.OPEN.opens(host) && secret(scenario, BINDING).isEmpty());
        shop.cluster().delete();
        Patience.until(
                LIMIT,
                "the generated password to go with its cluster",
                () -> secret(scenario, GENERATED).isEmpty());
    }

    private static void assertRights(Standalone shop) throws IOException {
        try (RespConnection application = shop.connect(shop.host("primary"))) {
            for (String allowed : List.of(
                    "SELECT 15",
                    "RPUSH list 2 1",
                    "SORT list",
                    "KEYS *",
                    "EVAL return(1) 0",
                    "SCRIPT FLUSH",
                    "FUNCTION FLUSH",
                    "SWAPDB 14 15",
                    "PUBLISH news x",
                    "CLIENT LIST",
                    "TIME",
                    "ROLE",
                    "INFO",
                    "SLOWLOG GET",
                    "FLUSHDB",
                    "FLUSHALL")) {
                assertThat(application.call(allowed.split(" "))).as(allowed).isNotInstanceOf(Reply.Failure.class);
            }
            for (String refused : List.of(
                    "CONFIG GET primaryauth",
                    "CONFIG SET hz 20",
                    "ACL LIST",
                    "REPLICAOF NO ONE",
                    "FAILOVER",
                    "BGSAVE",
                    "CLIENT PAUSE 1",
                    "CLIENT NO-EVICT ON",
                    "SCRIPT DEBUG YES",
                    "SHUTDOWN")) {
                assertThat(application.call(refused.split(" ")).words())
                        .as(refused)
                        .contains("NOPERM");
            }
        }
    }

    @Test
    void overridesChangeARunningClusterAndOneThatIsNotAllowedChangesNothing(Scenario scenario) {
        Map<String, Object> resources = Map.of("cpu", "50m", "cpuLimit", "None", "memory", "96Mi");
        Standalone shop = standalone(
                scenario,
                spec(scenario, Scenario.SERVER_VERSION, Map.of("replicasPerShard", 1, "resources", resources)));
        ValkeyClusterHandle cluster = shop.cluster();
        Set<String> first = cluster.podNames();
        try (PlainWriter writer = new PlainWriter(shop)) {
            cluster.patch(Map.of("resources", Map.of("memory", "160Mi"), "valkey", Map.of("hz", 20)));
            shop.settled();
            assertThat(shop.call(shop.host("primary"), "INFO", "server").text()).contains("configured_hz:20");
            assertThat(cluster.podNames()).isEqualTo(first);
            assertThat(cluster.pods())
                    .extracting(pod -> pod.getSpec().getContainers().getFirst().getResources())
                    .allSatisfy(size -> {
                        assertThat(size.getLimits()).isEqualTo(Map.of("memory", new Quantity("160Mi")));
                        assertThat(size.getRequests()).containsEntry("cpu", new Quantity("50m"));
                    });

            cluster.patch(Map.of("resources", Map.of("memory", "1Gi")));
            cluster.awaitInvalid("ask an administrator of the Kubernetes cluster to raise overrides.maxMemory", LIMIT);
            Door before = shop.door();
            scenario.deleteSecret(BINDING);
            assertThat(door(scenario)).isEqualTo(before);
            String replica = shop.behind("replicas").getFirst();
            scenario.faults().delete(cluster.pod(replica));
            Patience.until(
                    LIMIT,
                    "a new replica",
                    () -> shop.behind("replicas").stream().anyMatch(name -> !name.equals(replica)));
            assertThat(cluster.pod(shop.behind("replicas").getFirst())
                            .getSpec()
                            .getContainers()
                            .getFirst()
                            .getResources()
                            .getLimits())
                    .isEqualTo(Map.of("memory", new Quantity("160Mi")));

            Set<String> second = cluster.podNames();
            cluster.patch(Map.of(
                    "resources",
                    Map.of("memory", "160Mi"),
                    "securityContext",
                    Map.of("runAsUser", 1001, "fsGroup", 1002)));
            shop.replaced(second);
            assertThat(cluster.pods())
                    .extracting(pod -> pod.getSpec().getSecurityContext())
                    .extracting(
                            PodSecurityContext::getRunAsUser,
                            PodSecurityContext::getRunAsGroup,
                            PodSecurityContext::getFsGroup)
                    .containsOnly(tuple(1001L, 999L, 1002L));
            writer.assertNothingLost();
        }
    }

    @Test
    void aGeneratedPasswordOutlivesItsSecretsAndAClusterWithRetainedVolumes(Scenario scenario) throws IOException {
        Map<String, Object> spec = spec(
                scenario,
                Scenario.SERVER_VERSION,
                Map.of(
                        "storage",
                        Map.of("size", "128Mi", "fsync", "Always", "storageClassName", Machines.DISK),
                        "securityContext",
                        Map.of("runAsUser", 1001)));
        Standalone shop = standalone(scenario, spec);
        shop.store("order");
        scenario.deleteSecret(GENERATED);
        Patience.untilFound(LIMIT, GENERATED, () -> secret(scenario, GENERATED));

        // A drain may now evict the only copy, which starts again from its volume.
        assertThat(scenario.faults().evict(shop.primary())).isFalse();
        shop.cluster().patch(Map.of("disruptionBudget", "None"));
        shop.settled();
        Set<String> evicted = shop.cluster().podNames();
        assertThat(scenario.faults().evict(shop.primary())).isTrue();
        shop.replaced(evicted);
        shop.awaitKey("primary", "order");

        new Claims(scenario, shop.cluster()).deleteCluster();
        Patience.until(
                LIMIT,
                BINDING + " to go with its cluster",
                () -> secret(scenario, BINDING).isEmpty());
        // The files on the volume belong to the earlier user.
        spec.remove("securityContext");
        Standalone again = standalone(scenario, spec);
        assertThat(again.door()).isEqualTo(shop.door());
        again.awaitKey("primary", "order");

        again.cluster().patch(Map.of("storage", Map.of("whenDeleted", "Delete")));
        Patience.until(
                LIMIT,
                "an owner of " + GENERATED,
                () -> !secret(scenario, GENERATED)
                        .orElseThrow()
                        .getMetadata()
                        .getOwnerReferences()
                        .isEmpty());
    }

    /** No other scenario leaves out {@code configRef}, so these defaults reach no other cluster. */
    @Test
    void theAdministratorOfANamespaceTakesTheDefaultAndTheClusterKeepsIt(Scenario scenario, @TempDir Path folder)
            throws IOException {
        Kubectl kubectl = scenario.bench().kubectl();
        String namespace = scenario.namespace();
        kubectl.run("create", "rolebinding", "team", "-n", namespace, "--clusterrole=admin", "--user=team");
        String first = makeDefault(scenario, "first");
        Path manifest = Files.writeString(folder.resolve("shop.yaml"), """
            apiVersion: valkey.gomomento.com/v1alpha1
            kind: ValkeyCluster
            metadata: {name: shop}
            spec: {mode: Standalone, replicasPerShard: 0, password: {}}
            """);
        kubectl.run("apply", "--as=team", "-n", namespace, "-f", manifest.toString());
        ValkeyClusterHandle cluster = scenario.handle("shop");
        cluster.awaitState("Active", LIMIT);
        Set<String> pods = cluster.podNames();

        kubectl.run("annotate", "valkeyconfig", first, DefaultConfig.MARK + "-");
        String second = makeDefault(scenario, "second");
        kubectl.run("replace", "--as=team", "-n", namespace, "-f", manifest.toString());
        scenario.handle("later").create(Map.of("shards", 1)).awaitState("Active", LIMIT);

        String choices = "-o=jsonpath={.items[*].metadata.annotations.valkey\\.gomomento\\.com/config}";
        assertThat(kubectl.run("get", "valkeyclusters", "-n", namespace, choices)
                        .strip())
                .isEqualTo(second + " " + first);
        assertThat(cluster.view().notActive()).isEmpty();
        assertThat(cluster.podNames()).isEqualTo(pods);
    }

    private static String makeDefault(Scenario scenario, String suffix) {
        String name = scenario.config(suffix, scenario.image(Scenario.SERVER_VERSION), Map.of());
        scenario.bench().kubectl().run("annotate", "valkeyconfig", name, DefaultConfig.MARK + "=true");
        return name;
    }

    @Test
    void aShardedClusterWithTlsAndFurtherUsersSaysWhyItHasNoSecretYet(Scenario scenario, @TempDir Path folder)
            throws Exception {
        String host = "shop." + scenario.namespace() + ".svc.cluster.local";
        scenario.secret(
                "shop-tls",
                Authority.root(folder).issue(host, Duration.ofDays(90)).data(""));
        scenario.secret(BINDING, Map.of("theirs", "kept"));
        ValkeyClusterHandle cluster = scenario.handle("shop")
                .create(spec(
                        scenario,
                        Scenario.SERVER_VERSION,
                        Map.of(
                                "shards",
                                2,
                                "tls",
                                Map.of("secretRef", "shop-tls"),
                                "acl",
                                List.of(Door.TESTER.binding(scenario.fullRole(), "*")))));
        cluster.awaitMessage(
                "Secret shop-app exists and belongs to somebody else; set spec.password.secret.name", LIMIT);
        assertThat(bound(scenario, "theirs")).isEqualTo("kept");

        scenario.deleteSecret(BINDING);
        cluster.awaitState("Active", LIMIT);

        assertThat(bound(scenario, "uri")).startsWith("rediss://default:").endsWith("@" + host + ":6379");
        SSLContext trusting = Authority.trusting(bound(scenario, "ca.crt"));
        assertThat(Door.TESTER.over(trusting).opens(host)).isTrue();
        try (RespConnection application =
                RespConnection.open(host, door(scenario).over(trusting), LIMIT)) {
            assertThat(application.call("CLUSTER", "SHARDS")).isInstanceOf(Reply.Items.class);
            assertThat(application.call("CLUSTER", "RESET").words()).contains("NOPERM");
        }
    }
}
