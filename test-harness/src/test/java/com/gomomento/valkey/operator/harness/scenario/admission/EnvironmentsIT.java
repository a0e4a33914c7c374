package com.gomomento.valkey.operator.harness.scenario.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kubernetes with stricter rules than the usual ones. */
@ScenarioTest
@LeavesOperatorAlone
class EnvironmentsIT {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    /** Like OpenShift, it gives pods their ids and refuses others. Like many companies, it wants a label. */
    static final String RULES = """
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicy
            metadata: {name: NAME}
            spec:
              matchConstraints: PODS
              reinvocationPolicy: Never
              matchConditions: [{name: open, expression: "!has(object.spec.securityContext.runAsUser)"}]
              mutations:
                - patchType: JSONPatch
                  jsonPatch:
                    expression: >-
                      ['runAsUser', 'fsGroup'].map(id, JSONPatch{op: 'add', path: '/spec/securityContext/' + id, value: 1000680000})
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: MutatingAdmissionPolicyBinding
            metadata: {name: NAME}
            spec: {policyName: NAME}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicy
            metadata: {name: NAME}
            spec:
              matchConstraints: PODS
              validations:
                - {expression: object.spec.securityContext.runAsUser == 1000680000, message: runAsUser must be in the range}
                - {expression: "'team' in object.metadata.labels", message: every pod needs the label team}
                - {expression: "has(object.spec.containers[0].livenessProbe)"}
                - {expression: "has(object.spec.containers[0].readinessProbe)"}
                - {expression: "has(object.spec.priorityClassName)"}
            ---
            apiVersion: admissionregistration.k8s.io/v1
            kind: ValidatingAdmissionPolicyBinding
            metadata: {name: NAME}
            spec: {policyName: NAME, validationActions: [Deny]}
            ---
            apiVersion: scheduling.k8s.io/v1
            kind: PriorityClass
            metadata: {name: NAME}
            value: 0
            """.replace(
                    "PODS",
                    "{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAME}},"
                            + " resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}");

    @Test
    void rulesOfAPlatformAreToldAndCanBeMet(Scenario scenario, @TempDir Path folder) throws IOException {
        String rules = Manifests.apply("rules", RULES, scenario, folder);
        try {
            // The API server takes up policies once a second.
            Patience.pause(Duration.ofSeconds(3));
            ValkeyClusterHandle cluster = scenario.cluster("shop", 1, 1);
            cluster.awaitMessage("every pod needs the label team", LIMIT);

            cluster.patch(Map.of(
                    "podLabels",
                    Map.of("team", "shop"),
                    "livenessProbe",
                    Map.of(),
                    "priorityClassName",
                    scenario.namespace(),
                    "imagePullSecrets",
                    List.of(Map.of("name", "registry"))));

            scenario.check(cluster).settled(LIMIT);
            assertThat(cluster.pods()).extracting(Pod::getSpec).allSatisfy(spec -> {
                assertThat(spec.getPriorityClassName()).isEqualTo(scenario.namespace());
                assertThat(spec.getImagePullSecrets()).hasSize(1);
            });
        } finally {
            scenario.bench().kubectl().run("delete", "-f", rules);
        }
    }

    @Test
    void editorsOfANamespaceMayMakeClustersAndNotNodes(Scenario scenario) {
        Kubectl kubectl = scenario.bench().kubectl();
        kubectl.run("-n", scenario.namespace(), "create", "rolebinding", "ann", "--clusterrole=edit", "--user=ann");

        Supplier<String> rights = () -> kubectl.run("-n", scenario.namespace(), "auth", "can-i", "--list", "--as=ann");
        Patience.until(LIMIT, "her rights", () -> rights.get().contains("valkeynodes"));
        assertThat(rights.get())
                .containsPattern("valkeyclusters.valkey.gomomento.com .*create")
                .containsPattern("valkeynodes.* \\[get list watch]");
    }
}
