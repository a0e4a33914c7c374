package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the manual says about the operator's Deployment. The chart's test checks that its defaults give the same objects. */
class ShippedOperatorTest {
    private static final List<String> DOCUMENTS =
            List.of(String.join("\n", Pages.lines("deploy/operator.yaml")).split("(?m)^---$"));

    private final Deployment deployment = DOCUMENTS.stream()
            .filter(document -> document.contains("\nkind: Deployment\n"))
            .map(document -> Serialization.unmarshal(document, Deployment.class))
            .findFirst()
            .orElseThrow();
    private final PodSpec pod = deployment.getSpec().getTemplate().getSpec();

    @Test
    void logsAtInfo() {
        assertThat(pod.getContainers().getFirst().getEnv())
                .filteredOn(variable -> variable.getName().equals("RUST_LOG"))
                .singleElement()
                .satisfies(variable -> assertThat(variable.getValue()).isEqualTo("info"));
    }

    @Test
    void hasNowhereToKeepALogAndNoCollector() {
        assertThat(pod.getContainers())
                .singleElement()
                .satisfies(
                        container -> assertThat(container.getSecurityContext().getReadOnlyRootFilesystem())
                                .isTrue());
        assertThat(pod.getVolumes()).allMatch(volume -> volume.getEmptyDir() != null);
    }

    @Test
    void isOneReplicaUnlessSomebodyScalesIt() {
        assertThat(deployment.getMetadata().getNamespace() + "/"
                        + deployment.getMetadata().getName())
                .isEqualTo("valkey-operator/valkey-operator");
        assertThat(deployment.getSpec().getReplicas())
                .as("Kubernetes' default is 1")
                .isNull();
    }
}
