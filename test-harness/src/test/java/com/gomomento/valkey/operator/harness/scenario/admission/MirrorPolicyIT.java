package com.gomomento.valkey.operator.harness.scenario.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.Confinement;
import com.gomomento.valkey.operator.harness.scenario.DisturbsOperator;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An admission policy that renames images arrives while clusters run. Any write to an older pod would now change its image, and the kubelet
 * would restart a server that has its data in memory only.
 */
@ScenarioTest
@DisturbsOperator
class MirrorPolicyIT {
    private static final Duration LIMIT = Duration.ofSeconds(100);

    /** The short name means the same image, so no registry is needed. The kubelet compares only the names. */
    private static final String MIRRORED = "valkey/valkey:";

    private static final String POLICY = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: NAME}
            spec:
              matchConstraints:
                namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAME}}
                resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [OPERATIONS], resources: [pods]}]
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
            metadata: {name: NAME}
            spec: {policyName: NAME}
            """;

    @Test
    void aFailoverKeepsTheDataAndTheNewPrimaryIsReplacedOnce(Scenario scenario, @TempDir Path folder)
            throws IOException {
        failOver(scenario, folder);
    }

    @Test
    void underTheConfinementTheClusterBecomesActiveToo(Scenario scenario, @TempDir Path folder) throws IOException {
        Confinement confinement = scenario.bench().confinement();
        try {
            confinement.impose();
            failOver(scenario, folder);
            // The confinement refuses the dry runs. Any other scenario would fail because of these requests.
            assertThat(scenario.bench().audit().takeForbidden())
                    .isNotEmpty()
                    .allMatch(request ->
                            request.verb().equals("patch") && request.resource().equals("pods"));
        } finally {
            confinement.lift();
        }
    }

    private static void failOver(Scenario scenario, Path folder) throws IOException {
        Standalone jobs = withKey(scenario, 1, Map.of());
        Set<String> older = jobs.cluster().podNames();
        Pod primary = jobs.primary();
        try (Imposed _ = impose("CREATE, UPDATE", primary, scenario, folder)) {
            scenario.faults().kill(primary);
            jobs.awaitHeirOf(primary);
            jobs.replaced(older);
            scenario.check(jobs.cluster()).calmWithin(LIMIT, Duration.ofSeconds(6));

            assertThat(jobs.call(jobs.host("primary"), "GET", "kept")).isEqualTo(new Reply.Text("kept"));
            assertThat(jobs.cluster().view().conditions()).doesNotContain("DataLost=True", "NeedsAttention=True");
            assertThat(jobs.primary().getMetadata().getLabels()).containsEntry("valkey.gomomento.com/role", "primary");
            assertThat(jobs.cluster().pods()).allMatch(pod -> image(pod).startsWith(MIRRORED));
            assertThat(scenario.history().podNames()).hasSize(4);
        }
    }

    /** New pods are no better than old ones under this policy, so a rolling update would never end. */
    @Test
    void aPolicyForUpdatesOnlyCausesOneReplacementAndIsReported(Scenario scenario, @TempDir Path folder)
            throws IOException {
        Standalone jobs = withKey(scenario, 0, Map.of());
        Pod first = jobs.primary();
        try (Imposed _ = impose("UPDATE", first, scenario, folder)) {
            jobs.cluster().patch(Map.of("podAnnotations", Map.of("team", "shop")));
            jobs.replaced(Set.of(first.getMetadata().getName()));
            Claims conditions = new Claims(scenario, jobs.cluster());
            Patience.until(
                    LIMIT,
                    "the advice",
                    () -> conditions.condition("NeedsAttention").contains("admission would change"));
            Patience.pause(Duration.ofSeconds(12));

            assertThat(jobs.cluster().view().state()).isEqualTo("Active");
            assertThat(jobs.call(jobs.host("primary"), "GET", "kept")).isEqualTo(new Reply.Text("kept"));
            assertThat(jobs.primary().getMetadata().getAnnotations()).containsEntry("team", "shop");
            assertThat(scenario.history().podNames()).hasSize(2);
        }
    }

    /** Somebody else's write restarts the server. It has forgotten that it was the primary, but it has loaded its volume. */
    @Test
    void aServerThatRestartsOnItsVolumeIsNotCalledEmpty(Scenario scenario) throws IOException {
        Standalone jobs = withKey(scenario, 0, Map.of("storage", Claims.STORAGE));
        Pod pod = jobs.primary();
        String name = pod.getMetadata().getName();
        String renamed = "valkey=" + image(pod).replace("docker.io/", "");

        scenario.bench().kubectl().run("set", "image", "-n", scenario.namespace(), "pod/" + name, renamed);
        Patience.until(
                LIMIT,
                "the restart",
                () -> jobs.cluster().pod(name).getStatus().getContainerStatuses().stream()
                        .anyMatch(status -> status.getRestartCount() > 0 && status.getReady()));
        scenario.check(jobs.cluster()).calmWithin(LIMIT, Duration.ofSeconds(6));
        jobs.settled();

        jobs.awaitKey("primary", "kept");
        assertThat(new Claims(scenario, jobs.cluster()).condition("DataLost")).isEmpty();
    }

    /** Returns a settled cluster whose servers all have the key {@code kept}. */
    private static Standalone withKey(Scenario scenario, int replicas, Map<String, ?> more) throws IOException {
        Standalone jobs =
                Standalone.create(scenario, Door.USUAL, Backups.spec(scenario.plainConfig(), 1, replicas, more));
        jobs.settled();
        jobs.store("kept");
        return jobs;
    }

    /** A policy that is in force until it is closed. */
    private record Imposed(Scenario scenario, String file) implements AutoCloseable {
        @Override
        public void close() {
            scenario.bench().kubectl().run("delete", "-f", file);
        }
    }

    /** Applies the policy, and waits until it renames the image of this pod. */
    private static Imposed impose(String operations, Pod pod, Scenario scenario, Path folder) throws IOException {
        String policy = Manifests.apply("mirror", POLICY.replace("OPERATIONS", operations), scenario, folder);
        Patience.until(
                Duration.ofSeconds(30),
                "the policy to be in force",
                () -> scenario.bench()
                        .kubectl()
                        .run(
                                "patch",
                                "-n",
                                scenario.namespace(),
                                "pod/" + pod.getMetadata().getName(),
                                "-p={\"metadata\": {\"labels\": {\"tried\": \"yes\"}}}",
                                "--dry-run=server",
                                "-o=jsonpath={.spec.containers[0].image}")
                        .startsWith(MIRRORED));
        return new Imposed(scenario, policy);
    }

    private static String image(Pod pod) {
        return pod.getSpec().getContainers().getFirst().getImage();
    }
}
