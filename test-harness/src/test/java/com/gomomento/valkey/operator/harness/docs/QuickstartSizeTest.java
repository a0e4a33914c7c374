package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Docker often has two CPUs. If the first manifest asked for more than kind leaves of them, its replica would stay Pending. */
class QuickstartSizeTest {
    /** The API server requests 250m, the controller manager 200m, and the scheduler, etcd, kindnet and two CoreDNS pods 100m each. */
    private static final int KIND_MILLIS = 950;

    /** A rolling update adds one server to the primary and its replica. */
    private static final int SERVERS = 3;

    @Test
    void theFirstClusterCanBeUpdatedOnKindWithTwoCpus() {
        GenericKubernetesResource cluster = read(Pages.oneObject().commands());
        Object server = Optional.<Object>ofNullable(cluster.get("spec", "resources", "cpu"))
                .orElseGet(() -> shipped("deploy/catalog.yaml", "ValkeyConfig").get("spec", "resources", "cpu"));
        Object operator = shipped("deploy/operator.yaml", "Deployment")
                .get("spec", "template", "spec", "containers", 0, "resources", "requests", "cpu");

        assertThat(KIND_MILLIS + millis(operator) + SERVERS * millis(server)).isLessThanOrEqualTo(2000);
    }

    private static GenericKubernetesResource shipped(String file, String kind) {
        return Pattern.compile("(?m)^---$")
                .splitAsStream(String.join("\n", Pages.lines(file)))
                .filter(document -> document.contains("\nkind: " + kind + "\n"))
                .map(QuickstartSizeTest::read)
                .findFirst()
                .orElseThrow();
    }

    private static GenericKubernetesResource read(String manifest) {
        return Serialization.unmarshal(manifest, GenericKubernetesResource.class);
    }

    private static int millis(Object cpu) {
        return new Quantity(cpu.toString())
                .getNumericalAmount()
                .movePointRight(3)
                .intValue();
    }
}
