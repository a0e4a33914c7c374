package com.gomomento.valkey.operator.harness.scenario.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.ClusterView;
import com.gomomento.valkey.operator.harness.scenario.HostCommand;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster is a part of an application's chart, and has the application's name. The real Helm takes the release through its life. */
@ScenarioTest
@LeavesOperatorAlone
class ApplicationChartIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final String CHART = "charts/shop";
    private static final String PASSWORD_SECRET = "shop-valkey-password";

    /** The short name of an image means the same image, so no registry is needed. */
    private static final String PLATFORM = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: NAME-images}
            spec:
              matchConstraints:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAME}}
                resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}]
              reinvocationPolicy: Never
              mutations:
                - patchType: JSONPatch
                  jsonPatch:
                    expression: >-
                      [JSONPatch{op: 'replace', path: '/spec/containers/0/image',
                      value: object.spec.containers[0].image.replace('docker.io/', '')}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: NAME-images}
            spec: {policyName: NAME-images}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: NAME-labels}
            spec:
              matchConstraints:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAME}}
                resourceRules:
                  - apiGroups: ['', apps, policy, networking.k8s.io, valkey.gomomento.com]
                    apiVersions: ['*']
                    operations: [CREATE, UPDATE]
                    resources: [pods, services, secrets, configmaps, persistentvolumeclaims, deployments,
                                poddisruptionbudgets, networkpolicies, valkeyclusters, valkeynodes]
              reinvocationPolicy: Never
              mutations:
                - patchType: JSONPatch
                  jsonPatch:
                    expression: >-
                      has(object.metadata.labels)
                      ? [JSONPatch{op: 'add', path: '/metadata/labels/cost-center', value: 'retail'}]
                      : [JSONPatch{op: 'add', path: '/metadata/labels', value: {'cost-center': 'retail'}}]
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: NAME-labels}
            spec: {policyName: NAME-labels}
            ---
            apiVersion: v1
            kind: LimitRange
            metadata: {name: limits, namespace: NAME}
            spec:
              limits:
                - type: Container
                  min: {cpu: 50m, memory: 16Mi}
                  max: {cpu: 1, memory: 512Mi}
                  default: {cpu: 100m, memory: 32Mi}
                  maxLimitRequestRatio: {cpu: 2, memory: 2}
            """;

    @Test
    void theApplicationKeepsItsDataThroughTheLifeOfItsRelease(Scenario scenario, @TempDir Path folder)
            throws IOException {
        String platform = Manifests.apply("platform", PLATFORM, scenario, folder);
        try {
            Shop shop = new Shop(scenario, scenario.handle("shop"));
            String[] probe = {"create", "configmap", "probe", "--dry-run=server", "-o=yaml"};
            Patience.until(LIMIT, "the policies", () -> shop.kubectl(probe).contains("cost-center"));

            shop.install();
            long count = shop.servesBeyond(0);

            shop.replacingPods(
                    "upgrade",
                    "shop",
                    CHART,
                    "--reuse-values",
                    "--rollback-on-failure",
                    "--set=valkey.podAnnotations.release=two",
                    "--set=valkey.tolerations[0].key=shop,valkey.tolerations[0].operator=Exists");
            count = shop.servesBeyond(count);

            shop.replacingPods("rollback", "shop", "1");
            assertThat(shop.cluster().livePods())
                    .noneMatch(pod -> pod.getMetadata().getAnnotations().containsKey("release"));
            count = shop.servesBeyond(count);

            shop.helm("uninstall", "shop");
            scenario.deleteSecret(PASSWORD_SECRET);
            shop.install();
            shop.servesBeyond(count);
            assertThat(shop.orders().getFirst()).isGreaterThan(count);
            assertThat(scenario.history().statuses("shop"))
                    .flatMap(ClusterView::conditions)
                    .doesNotContain("Stalled=True", "DataLost=True");
        } finally {
            scenario.bench().kubectl().run("delete", "-f", platform);
        }
    }

    /** The release {@code shop}. */
    private record Shop(Scenario scenario, ValkeyClusterHandle cluster) {

        /** Delivers the password only after Helm has had time to see the Invalid cluster. */
        void install() {
            String config = "--set=valkey.config=" + scenario.plainConfig();
            String image = "--set=image=docker.io/valkey/valkey:" + Scenario.SERVER_VERSION;
            CompletableFuture<Void> installed = CompletableFuture.runAsync(
                    () -> helm("install", "shop", CHART, "--rollback-on-failure", config, image),
                    Thread.ofVirtual()::start);
            Patience.until(
                    LIMIT,
                    "the cluster to miss its password",
                    () -> installed.isDone()
                            || cluster.find()
                                    .filter(view -> view.state().equals("Invalid")
                                            && view.message().contains(PASSWORD_SECRET))
                                    .isPresent());
            Patience.pause(Duration.ofSeconds(8));
            assertThat(installed).isNotDone();
            scenario.secret(PASSWORD_SECRET, Map.of("password", "delivered-by-another-controller"));
            installed.join();
            assertActive();
        }

        /** Helm must return only when the rolling update is over. */
        void replacingPods(String... arguments) {
            Set<String> before = cluster.podNames();
            helm(arguments);
            assertActive();
            assertThat(cluster.view().nodes()).hasSize(2).noneMatch(node -> before.contains(node.name()));
        }

        private void assertActive() {
            ClusterView view = cluster.view();
            assertThat(view.state()).as(view.message()).isEqualTo("Active");
            assertThat(view.observedGeneration()).isEqualTo(view.generation());
        }

        /** Waits for a new order, checks the application's own objects, and returns the count of orders. */
        long servesBeyond(long count) {
            int known = orders().size();
            Patience.until(LIMIT, "a new order", () -> orders().size() > known);
            assertThat(orders().getLast()).isGreaterThan(count);
            assertThat(log()).contains("database postgresql://").doesNotContain("LOST");
            assertThat(kubectl("get", "secret/shop-app", "service/shop", "-o=yaml"))
                    .contains("targetPort: 8080")
                    .doesNotContain("valkey.gomomento.com", "6379");
            assertThat(cluster.livePods()).isNotEmpty().allSatisfy(pod -> {
                assertThat(pod.getMetadata().getLabels()).containsEntry("cost-center", "retail");
                assertThat(pod.getSpec().getContainers().getFirst().getImage()).startsWith("valkey/valkey:");
                assertThat(pod.getStatus().getContainerStatuses()).allMatch(status -> status.getRestartCount() == 0);
            });
            return orders().getLast();
        }

        List<Long> orders() {
            return log().lines()
                    .filter(line -> line.startsWith("order "))
                    .map(line -> Long.valueOf(line.substring("order ".length())))
                    .toList();
        }

        private String log() {
            return kubectl("logs", "deployment/shop");
        }

        String kubectl(String... arguments) {
            return scenario.bench()
                    .kubectl()
                    .run(Stream.concat(Stream.of("-n", scenario.namespace()), Stream.of(arguments))
                            .toArray(String[]::new));
        }

        void helm(String... arguments) {
            List<String> command = new ArrayList<>(List.of(Objects.requireNonNull(
                    System.getenv("VALKEY_OPERATOR_IT_HELM"), "./dev test it sets VALKEY_OPERATOR_IT_HELM")));
            command.addAll(List.of(arguments));
            command.addAll(List.of(
                    "--wait",
                    "--namespace=" + scenario.namespace(),
                    "--kubeconfig=" + scenario.bench().cluster().kubeconfig()));
            scenario.history().note("helm " + String.join(" ", arguments));
            // Helm waits five minutes, and as long again for a rollback.
            HostCommand.run(660, command, "");
        }
    }
}
