package com.gomomento.valkey.operator.harness.scenario.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** {@code spec.external} on a running cluster. Real clients in a second network namespace are in {@code ./dev bench outside}. */
@ScenarioTest
@LeavesOperatorAlone
class ExternalIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String DOMAIN = "shop.example.com";
    private static final Map<String, Object> EXTERNAL = Map.of("external", Map.of("domain", "Shop.Example.com."));

    @Test
    void isSwitchedOnAndOff(Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.formed("shop", 1, 1);
        cluster.patch(Map.of("acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*"))));
        cluster.through(Door.TESTER);
        scenario.check(cluster).settled(LIMIT);
        Canaries canaries = cluster.writeCanaries();
        Set<String> pods = cluster.podNames();

        cluster.patch(EXTERNAL);
        cluster.awaitMessage("the load balancer of the Service shop-external has an address", LIMIT);
        assertAnnouncesAddresses(cluster);
        scenario.bench()
                .kubectl()
                .run(
                        "-n",
                        scenario.namespace(),
                        "patch",
                        "service",
                        "shop-external",
                        "--subresource=status",
                        "-p",
                        "{\"status\":{\"loadBalancer\":{\"ingress\":[{\"ip\":\"203.0.113.7\"}]}}}");
        awaitPorts(scenario, cluster);
        assertThat(cluster.podNames()).isEqualTo(pods);
        assertThat(scenario.bench()
                        .kubectl()
                        .run(
                                "-n",
                                scenario.namespace(),
                                "get",
                                "valkeycluster",
                                "shop",
                                "-o",
                                "jsonpath={.status.external.endpoint} {.status.external.dnsRecord}"))
                .isEqualTo("shop.shop.example.com:32000 *.shop.example.com A 203.0.113.7");

        String version = service(scenario).orElseThrow().getMetadata().getResourceVersion();
        scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("valkey", Map.of("databases", "3")));
        Patience.until(LIMIT, "the rolling update", () -> Collections.disjoint(cluster.podNames(), pods));
        awaitPorts(scenario, cluster);
        assertThat(service(scenario).orElseThrow().getMetadata().getResourceVersion())
                .isEqualTo(version);

        cluster.patch(Collections.singletonMap("external", null));
        Patience.until(LIMIT, "the Service to be gone", () -> service(scenario).isEmpty());
        assertAnnouncesAddresses(cluster);
        assertThat(announced(cluster).values()).containsOnly(6379L);
        scenario.check(cluster).settled(LIMIT);
        canaries.assertAll();
    }

    @Test
    void aPodWhoseNodePortIsTakenGetsNoSlots(Scenario scenario) {
        // Kubernetes picks no node port this low by itself.
        int firstPort = 30_020;
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 0));
        spec.put("acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*")));
        spec.put("external", Map.of("domain", DOMAIN, "firstPort", firstPort, "service", Map.of("type", "NodePort")));
        ValkeyClusterHandle cluster =
                scenario.handle("shop").through(Door.TESTER).create(spec);
        awaitPorts(scenario, cluster);
        Kubectl kubectl = scenario.bench().kubectl();
        kubectl.run(
                "-n",
                scenario.namespace(),
                "create",
                "service",
                "nodeport",
                "web",
                "--tcp=80",
                "--node-port=" + (firstPort + 4));

        cluster.patch(Map.of("shards", 3));
        cluster.awaitMessage("already allocated", LIMIT);
        Patience.until(
                LIMIT,
                "the pod with the spare port to get its slots",
                () -> cluster.slotCounts().stream().anyMatch(slots -> slots == 5461));
        cluster.awaitMessage("once clients outside of Kubernetes reach pod", LIMIT);

        assertThat(cluster.slotCounts()).hasSize(2);
        assertThat(announced(cluster).keySet()).hasSize(2).allMatch(host -> host.endsWith(DOMAIN));

        kubectl.run("-n", scenario.namespace(), "delete", "service", "web");
        awaitPorts(scenario, cluster);
        assertThat(cluster.slotCounts()).hasSize(3);
    }

    @Test
    void aNewPrimaryTakesThePortOfAReplicaIfTheServiceCannotGrow(Scenario scenario) {
        int firstPort = 30_040;
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 0));
        spec.put("acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*")));
        spec.put("external", Map.of("domain", DOMAIN, "firstPort", firstPort, "service", Map.of("type", "NodePort")));
        ValkeyClusterHandle cluster =
                scenario.handle("shop").through(Door.TESTER).create(spec);
        awaitPorts(scenario, cluster);
        Kubectl kubectl = scenario.bench().kubectl();
        String taken = "--node-port=" + (firstPort + 3);
        kubectl.run("-n", scenario.namespace(), "create", "service", "nodeport", "web", "--tcp=80", taken);
        cluster.patch(Map.of("replicasPerShard", 2));
        Patience.until(
                LIMIT,
                "three pods in sync, and a port for two of them",
                () -> new Backups(scenario).status(cluster, "ready").equals("3/3")
                        && withoutPort(scenario, cluster).size() == 1);
        Pod heir = withoutPort(scenario, cluster).getFirst();

        assertThat(ask(heir.getStatus().getPodIP(), 6379, "CLUSTER", "FAILOVER").text())
                .isEqualTo("OK");

        Patience.until(LIMIT, "a port for the new primary and for one replica", () -> {
            List<Pod> without = withoutPort(scenario, cluster);
            return cluster.view(heir).self().slotCount() > 0
                    && without.size() == 1
                    && cluster.view(without.getFirst()).self().slotCount() == 0;
        });
        kubectl.run("-n", scenario.namespace(), "delete", "service", "web");
        awaitPorts(scenario, cluster);
    }

    @Test
    void isRefusedOnValkey8(Scenario scenario) {
        Map<String, Object> spec =
                new HashMap<>(Manifests.cluster(scenario.config("old", scenario.image("8.1.1"), Map.of()), 1, 0));
        spec.putAll(EXTERNAL);
        ValkeyClusterHandle cluster = scenario.handle("shop").create(spec);

        assertThat(cluster.awaitState("Invalid", LIMIT).message())
                .contains("spec.external needs Valkey 9.0 or newer, but the image has 8.1.1");
        assertThat(service(scenario)).isEmpty();
    }

    /** {@code CLUSTER SLOTS} lists a replica only once gossip has told that it has data, which may be seconds after its first sync. */
    private static void assertAnnouncesAddresses(ValkeyClusterHandle cluster) {
        String inside = "shop-0[abc]\\." + cluster.namespace() + "\\.svc\\.cluster\\.local";
        Patience.until(
                LIMIT,
                "all pods to be listed under stable addresses",
                () -> announced(cluster).keySet().stream()
                                .filter(host -> host.matches(inside))
                                .count()
                        == cluster.addresses().size());
    }

    /** Waits until each pod is announced with its name, and with a port of the Service that leads to it. */
    private static void awaitPorts(Scenario scenario, ValkeyClusterHandle cluster) {
        scenario.check(cluster).settled(LIMIT);
        Patience.until(
                LIMIT,
                "a port for each pod",
                () -> withoutPort(scenario, cluster).isEmpty());
    }

    /** Returns the pods that are not announced with a port of the Service that leads to them. */
    private static List<Pod> withoutPort(Scenario scenario, ValkeyClusterHandle cluster) {
        String address = service(scenario).orElseThrow().getSpec().getClusterIP();
        Map<String, Long> ports = announced(cluster);
        return cluster.livePods().stream()
                .filter(pod -> {
                    Long port = ports.get(pod.getMetadata().getName() + "." + DOMAIN);
                    return port == null
                            || !ask(address, port, "CLUSTER", "MYID")
                                    .text()
                                    .equals(cluster.view(pod).id());
                })
                .toList();
    }

    /** Returns the port for each host in {@code CLUSTER SLOTS}. */
    private static Map<String, Long> announced(ValkeyClusterHandle cluster) {
        Map<String, Long> ports = new HashMap<>();
        for (Reply range : items(ask(cluster.addresses().getFirst(), 6379, "CLUSTER", "SLOTS"))) {
            items(range).stream()
                    .skip(2)
                    .map(ExternalIT::items)
                    .forEach(node -> ports.put(node.getFirst().text(), ((Reply.Amount) node.get(1)).value()));
        }
        return ports;
    }

    private static List<Reply> items(Reply reply) {
        return ((Reply.Items) reply).values();
    }

    private static Reply ask(String address, long port, String... command) {
        try (RespConnection connection = RespConnection.open(address, (int) port, Door.TESTER, Duration.ofSeconds(2))) {
            return connection.call(command);
        } catch (IOException e) {
            throw new UncheckedIOException(address + ":" + port, e);
        }
    }

    private static Optional<Service> service(Scenario scenario) {
        return Optional.ofNullable(scenario.bench()
                .client()
                .services()
                .inNamespace(scenario.namespace())
                .withName("shop-external")
                .get());
    }
}
