package com.gomomento.valkey.operator.harness.scenario.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.Expectations;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Leftovers;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What somebody takes away of a cluster's own objects comes back, and no server is replaced for it. */
@ScenarioTest
@LeavesOperatorAlone
class OwnedObjectsIT {

    private static final Duration LIMIT = Duration.ofSeconds(90);

    @Test
    void deletedObjectsComeBack(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.cluster("shop", 3, 1);
        CommonChecks checks = scenario.check(cluster);
        checks.settled(LIMIT);
        String namespace = scenario.namespace();
        KubernetesClient client = scenario.bench().client();

        client.services().inNamespace(namespace).withName("shop").delete();
        client.configMaps().inNamespace(namespace).withName("shop-config").delete();
        client.secrets().inNamespace(namespace).withName("shop-access").delete();
        client.policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(namespace)
                .withName("shop")
                .delete();
        Patience.until(
                LIMIT,
                "all four to be there again",
                () -> Leftovers.of(scenario)
                        .containsAll(List.of(
                                "service/shop",
                                "configmap/shop-config",
                                "secret/shop-access",
                                "poddisruptionbudget.policy/shop")));
        checks.settled(LIMIT);

        String node = cluster.member(1, false).getMetadata().getName();
        client.genericKubernetesResources(Manifests.context(ValkeyKind.NODE))
                .inNamespace(namespace)
                .withName(node)
                .delete();
        Patience.until(
                LIMIT,
                "the ValkeyNode to be there again",
                () -> Leftovers.of(scenario).contains("valkeynode.valkey.gomomento.com/" + node));
        checks.settled(LIMIT);
        Expectations.podsMade(scenario, 6, "no server was replaced");
    }

    @Test
    void changedLabelsAndFilesAreSetRight(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.cluster("shop", 1, 1);
        CommonChecks checks = scenario.check(cluster);
        checks.settled(LIMIT);
        Pod replica = cluster.member(0, false);
        scenario.faults().relabel(replica, "valkey.gomomento.com/role", "primary");
        Patience.until(
                LIMIT,
                "the role to be right again",
                () -> "replica"
                        .equals(cluster.pod(replica.getMetadata().getName())
                                .getMetadata()
                                .getLabels()
                                .get("valkey.gomomento.com/role")));
        scenario.faults().relabel(replica, "app.kubernetes.io/instance", "another");
        Patience.until(
                LIMIT, "the pod to be the cluster's again", () -> cluster.pods().size() == 2);
        checks.settled(LIMIT);
        scenario.bench()
                .client()
                .configMaps()
                .inNamespace(scenario.namespace())
                .withName("shop-config")
                .edit(map -> {
                    map.setData(Map.of("valkey.conf", "appendonly yes\n"));
                    return map;
                });
        Patience.until(
                LIMIT,
                "the configuration to be the operator's again",
                () -> scenario.bench()
                        .kubectl()
                        .run("-n", scenario.namespace(), "get", "configmap", "shop-config", "-o", "yaml")
                        .contains("cluster-enabled yes"));
        checks.settled(LIMIT);
        assertThat(scenario.history().podNames()).as("no server was replaced").hasSize(2);
    }

    /** What an apply can't put right, since the API server refuses our fields beside those of others. */
    @Test
    void editsThatContradictOursAreSetRightAndKeepNobodyFromBeingReplaced(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        Kubectl kubectl = scenario.bench().kubectl();
        String namespace = scenario.namespace();
        kubectl.run(
                "-n",
                namespace,
                "patch",
                "service",
                "shop",
                "--type=json",
                "-p",
                "[{\"op\": \"replace\", \"path\": \"/spec/ports/0/port\", \"value\": 6380}]");
        kubectl.run(
                "-n",
                namespace,
                "patch",
                "poddisruptionbudget",
                "shop",
                "--type=merge",
                "-p",
                "{\"spec\": {\"minAvailable\": null, \"maxUnavailable\": 1}}");
        // The passwords come back as they were: servers that run know no others.
        kubectl.run("-n", namespace, "delete", "secret", "shop-internal");
        Pod replica = cluster.member(0, false);
        scenario.faults().kill(replica);
        scenario.check(cluster).replaced(replica, LIMIT);
        assertThat(kubectl.run("-n", namespace, "get", "service", "shop", "-o", "jsonpath={.spec.ports[*].port}"))
                .contains("6379")
                .doesNotContain("6380");
        assertThat(kubectl.run(
                        "-n", namespace, "get", "poddisruptionbudget", "shop", "-o", "jsonpath={.spec.maxUnavailable}"))
                .isBlank();
    }
}
