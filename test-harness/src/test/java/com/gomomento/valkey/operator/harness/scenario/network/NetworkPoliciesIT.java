package com.gomomento.valkey.operator.harness.scenario.network;

import static com.gomomento.valkey.operator.harness.scenario.Plugin.kubectl;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.logs.GuestOperator;
import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Operator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The shipped NetworkPolicies are enough in namespaces that deny everything else, and they keep strangers out. The test changes in them
 * only what their comments tell users to change: names, and the ports of the API server and the store.
 */
@ScenarioTest
@DisturbsKubernetes
class NetworkPoliciesIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String API_SERVER = "10.96.0.1:443";

    private static final String DENY_ALL = """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: deny-all, namespace: %s}
            spec: {podSelector: {}, policyTypes: [Ingress, Egress]}
            """;

    private static final String IDLE_POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: visitor, namespace: NAME, labels: {valkey-client: orders}}
            spec:
              terminationGracePeriodSeconds: 0
              securityContext: {runAsNonRoot: true, runAsUser: 999, seccompProfile: {type: RuntimeDefault}}
              containers:
                - name: idle
                  image: docker.io/valkey/valkey:VERSION
                  command: [sleep, "86400"]
                  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            """;

    @Test
    void bothModesWorkUnderADefaultOfDeny(Scenario scenario, @TempDir Path folder) throws IOException {
        try (SeaweedFs store = Backups.s3Server(folder);
                Scenario elsewhere = scenario.bench().begin("without-policies");
                EnforcedPolicies network = new EnforcedPolicies(scenario)) {
            confineTheOperator(scenario, network);
            network.create(DENY_ALL.formatted(scenario.namespace()));
            for (String cluster : List.of("orders", "jobs")) {
                network.create(sample(scenario, "network-policies.yaml")
                        .replace("orders", cluster)
                        .replace("namespace: shop", "namespace: " + scenario.namespace())
                        .replace("name: monitoring", "name: " + elsewhere.namespace())
                        .replace("port: 443", "port: " + store.port()));
            }
            Backups backups = new Backups(scenario);
            ValkeyClusterHandle orders = scenario.handle("orders")
                    .create(Backups.spec(scenario.plainConfig(), 2, 1, backup("orders", backups, store)));
            Standalone jobs = Standalone.create(
                    scenario, Door.USUAL, Backups.spec(withExporter(scenario), 1, 1, backup("jobs", backups, store)));
            Pod client = idlePod(scenario, network);
            Pod stranger = idlePod(elsewhere, network);
            scenario.check(orders).settled(LIMIT);
            jobs.settled();

            Pod server = orders.member(0, true);
            Pod operator = scenario.bench().operator().pods().getFirst();
            for (int port : List.of(6379, 16379)) {
                network.awaitOpen(operator, at(server, port));
                network.awaitRefused(stranger, at(server, port));
                network.awaitRefused(jobs.primary(), at(server, port));
            }
            network.awaitRefused(client, at(server, 16379));
            network.awaitRefused(client, at(jobs.primary(), 6379));
            network.awaitRefused(server, API_SERVER);
            network.awaitRefused(operator, store.endpoint().replace("http://", ""));
            network.awaitRefused(stranger, at(jobs.primary(), 9121));
            elsewhere.faults().relabel(stranger, "app.kubernetes.io/name", "prometheus");
            network.awaitOpen(stranger, at(jobs.primary(), 9121));
            network.awaitRefused(stranger, at(jobs.primary(), 6379));

            network.awaitOpen(client, at(server, 6379));
            goBackToABackup(backups, orders, "orders");
            scenario.check(orders).settled(LIMIT);
            Pod killed = orders.member(0, true);
            scenario.faults().kill(killed);
            Patience.until(
                    LIMIT, "the dead pod to be gone", () -> !orders.podNames().contains(name(killed)));
            scenario.check(orders).settled(LIMIT);
            assertServesTheBackup(scenario, "orders");

            scenario.faults().relabel(client, "valkey-client", "jobs");
            network.awaitOpen(client, jobs.host("primary") + ":6379");
            goBackToABackup(backups, jobs.cluster(), "jobs-primary");
            jobs.settled();
            Pod primary = jobs.primary();
            scenario.faults().kill(primary);
            jobs.replaced(Set.of(name(primary)));
            assertServesTheBackup(scenario, "jobs-primary");
        }
    }

    @Test
    void theOperatorClosesTheBusUnlessSomebodyElseHasRules(Scenario scenario) throws IOException {
        Backups status = new Backups(scenario);
        try (EnforcedPolicies network = new EnforcedPolicies(scenario)) {
            ValkeyClusterHandle first = closedCluster(scenario, "first");
            Pod stranger = idlePod(scenario, network);
            first.awaitState("Active", LIMIT);
            Pod server = first.livePods().getFirst();
            network.awaitRefused(stranger, at(server, 16379));
            network.awaitOpen(stranger, at(server, 6379));
            first.patch(Map.of("replicasPerShard", 1));
            first.awaitState("Active", LIMIT);

            // The operator's policy would open the port 6379 again.
            network.create(DENY_ALL.replace(", Egress", "").formatted(scenario.namespace()));
            network.awaitRefused(stranger, at(server, 6379));
            status.awaitAdvice(first, "NetworkPolicy deny-all selects these pods");
            ValkeyClusterHandle second = closedCluster(scenario, "second");
            status.awaitAdvice(second, "NetworkPolicy deny-all selects these pods");
            assertThat(policies(scenario)).containsExactly("deny-all");

            kubectl(scenario, "delete networkpolicy deny-all -n");
            second.awaitState("Active", LIMIT);
            network.awaitRefused(stranger, at(second.livePods().getFirst(), 16379));
            first.patch(Map.of("networkPolicy", "None"));
            network.awaitOpen(stranger, at(server, 16379));
            assertThat(policies(scenario)).containsExactly("second-bus");
        }
    }

    @Test
    void anOperatorWithoutTheRightSaysSo(Scenario scenario) {
        scenario.bench().operator().scale(0);
        try (GuestOperator _ = GuestOperator.start(
                scenario,
                "earlier-rights",
                rules -> rules.stream()
                        .filter(rule -> !List.of("networkpolicies").equals(rule.getResources()))
                        .toList(),
                Map.of("RUST_LOG", "info"))) {
            ValkeyClusterHandle cluster = closedCluster(scenario, "shop");
            cluster.awaitState("Active", LIMIT);
            new Backups(scenario).awaitAdvice(cluster, "it can't list NetworkPolicies");
            assertThat(policies(scenario)).isEmpty();
        } finally {
            scenario.bench().operator().scale(1);
        }
    }

    private static ValkeyClusterHandle closedCluster(Scenario scenario, String name) {
        return scenario.handle(name).create(Backups.spec(scenario.plainConfig(), 1, 0, Map.of("password", Map.of())));
    }

    private static List<String> policies(Scenario scenario) {
        return kubectl(scenario, "get networkpolicies -n -o name")
                .replaceAll("\\S+/", "")
                .lines()
                .toList();
    }

    /** The operator starts anew, because its open connections would outlast the policies. */
    private static void confineTheOperator(Scenario scenario, EnforcedPolicies network) throws IOException {
        Operator operator = scenario.bench().operator();
        network.create(DENY_ALL.formatted(Operator.NAMESPACE));
        network.awaitRefused(operator.pods().getFirst(), API_SERVER);
        network.create(sample(scenario, "operator-network-policy.yaml")
                .replace(
                        "port: 6443",
                        "port: " + scenario.bench().client().getMasterUrl().getPort()));
        network.awaitOpen(operator.pods().getFirst(), API_SERVER);
        operator.kill();
        operator.awaitRunning(1);
    }

    /** With two shards, the keys "a" and "b" are in different ones. */
    private static void goBackToABackup(Backups backups, ValkeyClusterHandle cluster, String host) {
        Scenario scenario = backups.scenario();
        List.of("a", "b")
                .forEach(key ->
                        assertThat(cli(scenario, host, "set " + key + " good")).isEqualTo("OK"));
        backups.take(cluster.name() + "-good", cluster);
        List.of("a", "b")
                .forEach(key ->
                        assertThat(cli(scenario, host, "set " + key + " bad")).isEqualTo("OK"));
        assertThat(backups.awaitRestore(backups.askForRestore(cluster.name() + "-good", cluster), cluster))
                .isTrue();
    }

    private static void assertServesTheBackup(Scenario scenario, String host) {
        for (String key : List.of("a", "b")) {
            Patience.untilNone(LIMIT, key + " at " + host, () -> {
                String answer = cli(scenario, host, "get " + key);
                return answer.equals("good") ? List.of() : List.of(answer);
            });
            Patience.until(
                    LIMIT,
                    "a write at " + host,
                    () -> cli(scenario, host, "getset " + key + " good").equals("good"));
        }
    }

    private static String cli(Scenario scenario, String host, String command) {
        return kubectl(scenario, "exec visitor -n -- valkey-cli -c -h " + host + " " + command + " || true")
                .strip();
    }

    private static Pod idlePod(Scenario scenario, EnforcedPolicies network) {
        network.create(IDLE_POD.replace("NAME", scenario.namespace()).replace("VERSION", Scenario.SERVER_VERSION));
        return Patience.untilFound(
                LIMIT,
                "the pod visitor to run",
                () -> Optional.of(scenario.bench()
                                .client()
                                .pods()
                                .inNamespace(scenario.namespace())
                                .withName("visitor")
                                .require())
                        .filter(Readiness::isPodReady));
    }

    /** CoreDNS answers this name with the address in it. So the mover needs DNS, as it does for a real store. */
    private static Map<String, Object> backup(String prefix, Backups backups, SeaweedFs store) {
        Map<Object, Object> s3 = new HashMap<>(
                (Map<?, ?>) Objects.requireNonNull(backups.s3(store, prefix).get("s3")));
        s3.put("endpoint", "http://10-244-0-1.default.pod.cluster.local:" + store.port());
        return Map.of("backup", Map.of("store", Map.of("s3", s3)));
    }

    private static String withExporter(Scenario scenario) {
        Map<String, Object> config = new HashMap<>(Manifests.config(scenario.image(Scenario.SERVER_VERSION), Map.of()));
        config.put("exporter", Map.of("image", "docker.io/local/redis-exporter:1"));
        return scenario.make(ValkeyKind.CONFIG, scenario.namespace() + "-watched", config);
    }

    private static String sample(Scenario scenario, String file) throws IOException {
        return Files.readString(scenario.bench()
                .cluster()
                .repository()
                .resolve("deploy/samples")
                .resolve(file));
    }

    private static String at(Pod pod, int port) {
        return pod.getStatus().getPodIP() + ":" + port;
    }

    private static String name(Pod pod) {
        return pod.getMetadata().getName();
    }
}
