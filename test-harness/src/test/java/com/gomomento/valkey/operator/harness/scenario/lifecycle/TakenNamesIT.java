package com.gomomento.valkey.operator.harness.scenario.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Leftovers;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster is called shop, like its application. Whichever comes first, the application's objects stay the application's. */
@ScenarioTest
@LeavesOperatorAlone
class TakenNamesIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String REFLECT = "reflector.v1.k8s.emberstack.com/reflection-allowed";
    private static final String SELECTOR = "{\"app\":\"shop\",\"app.kubernetes.io/instance\":\"shop\"}";
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: %s}
            spec:
              selector: {app: shop, app.kubernetes.io/instance: shop}
              ports: [{name: http, port: 80, targetPort: 8080}]
            """;
    private static final String APPLICATION = SERVICE.formatted("shop") + """
            ---
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: shop}
            spec: {minAvailable: 7, selector: {matchLabels: {app: shop}}}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: shop-app}
            stringData: {uri: postgresql://db}
            """;

    @TempDir
    private Path folder = Path.of(".");

    @Test
    void aStandaloneClusterBecomesReadyBesideTheApplication(Scenario scenario) throws IOException {
        apply(scenario, APPLICATION, "--server-side");
        ValkeyClusterHandle cluster = create(scenario, "Standalone");
        cluster.awaitMessage(
                "Secret shop-app exists and belongs to somebody else; set spec.password.secret.name", LIMIT);
        cluster.patch(Map.of("password", Map.of("secret", Map.of("name", "cache"))));
        cluster.awaitState("Active", LIMIT);

        assertApplicationHasItsObjects(scenario);
        assertThat(door(scenario, "cache").opens(value(scenario, "cache", "host")))
                .isTrue();
        assertThat(cluster.view().conditions()).contains("Ready=True");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--server-side=false", "--server-side --force-conflicts"})
    void theOperatorLeavesWhatTheApplicationAppliesLater(String way, Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = create(scenario, "Standalone");
        cluster.awaitState("Active", LIMIT);
        Door door = door(scenario, "shop-app");

        apply(scenario, APPLICATION, way);
        cluster.awaitMessage("set spec.password.secret.name", LIMIT);
        cluster.patch(Map.of("password", Map.of("secret", Map.of("name", "cache"))));
        cluster.awaitState("Active", LIMIT);

        assertApplicationHasItsObjects(scenario);
        assertThat(door(scenario, "cache")).isEqualTo(door);
        Patience.until(
                LIMIT,
                "an Event with the remedy",
                () -> cluster.events().stream().anyMatch(event -> event.contains("delete it and apply it again")));

        kubectl(scenario, "delete", "service", "shop");
        awaitStep(cluster);
        apply(scenario, APPLICATION, way);
        assertThat(get(scenario, "service/shop", ".spec.clusterIP")).isNotEqualTo("None");

        // This Service has no selector, so the operator's EndpointSlices would lead the application's clients to
        // Valkey.
        apply(scenario, SERVICE.formatted("shop-primary"), way);
        cluster.awaitMessage("to keep it, create this cluster under another name", LIMIT);
        awaitNoEndpoint(scenario, "shop-primary");
        kubectl(scenario, "delete", "service", "shop-primary");
        cluster.awaitState("Active", LIMIT);
        String host = value(scenario, "cache", "host");
        Patience.until(LIMIT, "the primary behind its Service", () -> door.opens(host));
    }

    @Test
    void aShardedClusterSaysWhatItLacksAndSharesItsConfigMap(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = create(scenario, "Cluster");
        cluster.awaitState("Active", LIMIT);

        apply(scenario, SERVICE.formatted("shop") + """
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: shop-config}
                data: {color: red}
                ---
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: shop-bus}
                spec: {podSelector: {matchLabels: {app: bus}}}
                """, "--server-side=false");
        cluster.awaitMessage("Service shop exists and belongs to somebody else; rename it", LIMIT);

        assertThat(get(scenario, "service/shop", ".spec.selector")).isEqualTo(SELECTOR);
        assertThat(get(scenario, "configmap/shop-config", ".data")).contains("red", "valkey.conf");
        Patience.until(
                LIMIT,
                "a NetworkPolicy that admits nobody",
                () -> get(scenario, "networkpolicy/shop-bus", ".spec")
                        .equals("{\"podSelector\":{\"matchLabels\":{\"app\":\"bus\"}},\"policyTypes\":[\"Ingress\"]}"));
        kubectl(scenario, "delete", "service", "shop");
        cluster.awaitState("Active", LIMIT);
    }

    /** With TLS, an EndpointSlice of the operator gives the stable addresses names below the headless Service. */
    @Test
    void noStableAddressStaysBehindTheServiceOfTheApplication(Scenario scenario) throws IOException {
        String host = "shop." + scenario.namespace() + ".svc.cluster.local";
        scenario.secret(
                "tls", Authority.root(folder).issue(host, Duration.ofDays(90)).data(""));
        scenario.handle("shop")
                .create(Map.of("configRef", scenario.plainConfig(), "shards", 1, "tls", Map.of("secretRef", "tls")))
                .awaitState("Active", LIMIT);
        assertThat(kubectl(scenario, "get", "endpointslices", "-o", "name")).contains("shop-addresses");

        apply(scenario, SERVICE.formatted("shop"), "--server-side --force-conflicts");

        awaitNoEndpoint(scenario, "shop");
    }

    @Test
    void theSecretMovesWithItsPasswordAndIsTheOnlyOneToBeCopied(Scenario scenario) {
        ValkeyClusterHandle cluster = create(scenario, "Standalone");
        cluster.awaitState("Active", LIMIT);
        Door door = door(scenario, "shop-app");
        Set<String> pods = cluster.podNames();

        cluster.patch(Map.of(
                "commonAnnotations",
                Map.of(REFLECT, "true", "owner", "shop"),
                "password",
                Map.of("secret", Map.of("name", "cache", "labels", Map.of("team", "a")))));
        Patience.until(
                LIMIT, "the old Secret to go", () -> !Leftovers.of(scenario).contains("secret/shop-app"));
        cluster.awaitState("Active", LIMIT);

        assertThat(door(scenario, "cache")).isEqualTo(door);
        assertThat(get(scenario, "valkeycluster/shop", ".status.binding.name")).isEqualTo("cache");
        assertThat(get(scenario, "secret/cache", ".metadata.annotations")).contains(REFLECT);
        assertThat(kubectl(scenario, "get", "secrets", "-l", "team=a", "-o", "name")
                        .strip())
                .isEqualTo("secret/cache");
        for (String internal : List.of("shop-internal", "shop-access", "shop-generated-password")) {
            assertThat(get(scenario, "secret/" + internal, ".metadata.annotations"))
                    .contains("owner")
                    .doesNotContain(REFLECT);
        }

        cluster.patch(Map.of("password", Map.of("secret", Collections.singletonMap("labels", null))));
        Patience.until(
                LIMIT,
                "the label to go",
                () -> get(scenario, "secret/cache", ".metadata.labels.team").isEmpty());
        assertThat(cluster.podNames()).isEqualTo(pods);
    }

    private static void assertApplicationHasItsObjects(Scenario scenario) {
        assertThat(get(scenario, "service/shop", ".spec.selector")).isEqualTo(SELECTOR);
        assertThat(get(scenario, "service/shop", ".spec.ports[*].port")).isEqualTo("80");
        assertThat(get(scenario, "pdb/shop", ".spec"))
                .isEqualTo("{\"minAvailable\":7,\"selector\":{\"matchLabels\":{\"app\":\"shop\"}}}");
        assertThat(get(scenario, "pdb/shop-servers", ".spec.selector")).contains("valkey-operator");
        assertThat(value(scenario, "shop-app", "uri")).isEqualTo("postgresql://db");
        assertThat(value(scenario, "shop-app", "password")).isEmpty();
        for (String object : List.of("service/shop", "pdb/shop", "secret/shop-app")) {
            assertThat(get(scenario, object, ".metadata.ownerReferences") + get(scenario, object, ".metadata.labels"))
                    .as(object)
                    .isEmpty();
        }
    }

    private static void awaitNoEndpoint(Scenario scenario, String service) {
        String label = "kubernetes.io/service-name=" + service;
        String addresses = "jsonpath={.items[*].endpoints[*].addresses}";
        Patience.until(
                LIMIT,
                "no Valkey pod behind the application's Service",
                () -> kubectl(scenario, "get", "endpointslices", "-l", label, "-o", addresses)
                        .isBlank());
    }

    /** Returns once the operator has planned again. */
    private static void awaitStep(ValkeyClusterHandle cluster) {
        cluster.patch(Map.of("commonLabels", Map.of("step", "next")));
        cluster.awaitState("Active", LIMIT);
    }

    private static ValkeyClusterHandle create(Scenario scenario, String mode) {
        return scenario.handle("shop")
                .create(Map.of(
                        "configRef",
                        scenario.plainConfig(),
                        "mode",
                        mode,
                        "shards",
                        1,
                        "replicasPerShard",
                        0,
                        "password",
                        Map.of()));
    }

    private void apply(Scenario scenario, String yaml, String way) throws IOException {
        Path file = Files.writeString(Files.createTempFile(folder, "application", ".yaml"), yaml);
        kubectl(scenario, ("apply -f " + file + " " + way).split(" ", -1));
    }

    private static Door door(Scenario scenario, String secret) {
        return Door.OPEN.as("default", value(scenario, secret, "password"));
    }

    private static String value(Scenario scenario, String secret, String key) {
        return new String(
                Base64.getDecoder().decode(get(scenario, "secret/" + secret, ".data." + key)), StandardCharsets.UTF_8);
    }

    private static String get(Scenario scenario, String object, String path) {
        return kubectl(scenario, "get", object, "-o", "jsonpath={" + path + "}");
    }

    private static String kubectl(Scenario scenario, String... arguments) {
        return scenario.bench()
                .kubectl()
                .run(Stream.concat(Stream.of("-n", scenario.namespace()), Stream.of(arguments))
                        .toArray(String[]::new));
    }
}
