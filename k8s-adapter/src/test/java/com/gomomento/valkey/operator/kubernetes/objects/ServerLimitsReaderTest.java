package com.gomomento.valkey.operator.kubernetes.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.PodView.Limits;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The limits that a pod really has, wherever Kubernetes notes them. */
class ServerLimitsReaderTest {

    private static Map<String, Object> container(Map<String, String> limits) {
        return Map.of("name", PodTemplate.CONTAINER, "resources", Map.of("limits", limits));
    }

    private static KubeObject pod(Map<String, String> inSpec, Map<String, String> inStatus) {
        return new KubeObject(Map.of(
                "spec", Map.of("containers", List.of(container(inSpec))),
                "status", Map.of("containerStatuses", List.of(container(inStatus)))));
    }

    @Test
    void beforeKubernetes133TheSpecHasTheLimits() {
        KubeObject pod = pod(Map.of("cpu", "300m", "memory", "128Mi"), Map.of());

        assertThat(ServerLimitsReader.read(pod)).isEmpty();
        assertThat(ServerLimitsReader.limitsOfServer(pod)).isEqualTo(new Limits(300, 128 << 20));
        assertThat(ServerLimitsReader.isAsCreated(pod)).isFalse();
    }

    @Test
    void aMemoryLimitCountsWithoutOneForCpuAndTheLowerOneWhileItChanges() {
        KubeObject pod = pod(Map.of("memory", "1Gi"), Map.of("memory", "512Mi"));

        assertThat(ServerLimitsReader.limitsOfServer(pod)).isEqualTo(new Limits(0, 512 << 20));
    }

    @Test
    void aLimitOfTheWholePodBindsItsServer() {
        KubeObject pod = new KubeObject(Map.of(
                "metadata", Map.of("generation", 1L),
                "spec",
                        Map.of(
                                "containers",
                                List.of(container(Map.of())),
                                "resources",
                                Map.of("limits", Map.of("memory", "64Mi")))));

        assertThat(ServerLimitsReader.limitsOfServer(pod)).isEqualTo(new Limits(0, 64 << 20));
        assertThat(ServerLimitsReader.isAsCreated(pod)).isTrue();
    }

    @Test
    void anAmountThatNoKubernetesNodeHasIsNoLimit() {
        Map<String, String> huge = Map.of("cpu", "1", "memory", "100Ei");

        assertThat(ServerLimitsReader.read(pod(huge, huge))).isEmpty();
        assertThat(ServerLimitsReader.limitsOfServer(pod(huge, huge))).isEqualTo(new Limits(1000, 0));
    }

    @Test
    void aRequestIsComparedByItsAmounts() {
        KubeObject pod = pod(Map.of("cpu", "1", "memory", "128Mi"), Map.of());

        assertThat(ServerLimitsReader.asksFor(pod, container(Map.of("cpu", "1000m", "memory", "134217728"))))
                .isTrue();
        assertThat(ServerLimitsReader.asksFor(pod, container(Map.of("cpu", "1", "memory", "256Mi"))))
                .isFalse();
    }
}
