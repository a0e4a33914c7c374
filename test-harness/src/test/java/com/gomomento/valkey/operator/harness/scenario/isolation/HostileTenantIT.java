package com.gomomento.valkey.operator.harness.scenario.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.DisturbsKubernetes;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Operator;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/**
 * One tenant exceeds every budget at once, and the operator has its shipped 384 MiB. Without the budgets it runs out of memory,
 * and does so again at each start.
 */
@ScenarioTest
@DisturbsKubernetes
class HostileTenantIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String FORCED = "primary has ended, issued FAILOVER FORCE on replica";
    private static final int WIDE = 30;

    @Test
    void anotherTenantIsStillRepaired(Scenario scenario) throws IOException {
        KubernetesClient client = scenario.bench().client();
        Operator operator = scenario.bench().operator();
        Clutter clutter = new Clutter(client, scenario.namespace() + "-loud");
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(clutter.namespace())
                        .endMetadata()
                        .build())
                .create();
        AtomicBoolean over = new AtomicBoolean();
        try {
            ValkeyClusterHandle shop = scenario.cluster("shop", 3, 1);
            Pod first = operator.pods().getFirst();
            exceedEveryBudget(scenario, clutter);
            scenario.check(shop).settled(LIMIT);
            Canaries canaries = shop.writeCanaries();
            CompletableFuture<Void> changes = CompletableFuture.runAsync(
                    () -> {
                        for (int round = 0; !over.get(); round++) {
                            clutter.changeBudget(round);
                            Patience.pause(Duration.ofMillis(50));
                        }
                    },
                    Thread::startVirtualThread);

            losePrimary(0, shop, scenario);
            assertNotRestartedSince(first, operator);

            Instant killed = Instant.now();
            operator.kill();
            Patience.until(
                    LIMIT,
                    "a new operator to look after the other tenant's cluster",
                    () -> scenario.operatorLines().stream()
                            .anyMatch(line -> line.says("active tick")
                                    && !line.pod().equals(first.getMetadata().getName())
                                    && Instant.parse(line.writtenAt()).isAfter(killed)));
            System.out.println("The operator was back after " + Duration.between(killed, Instant.now()));
            operator.awaitRunning(1);
            Pod second = operator.pods().getFirst();
            losePrimary(1, shop, scenario);
            assertNotRestartedSince(second, operator);
            canaries.assertAll();
            over.set(true);
            changes.join();

            client.pods().inNamespace(clutter.namespace()).withName("forged-0").delete();
            Patience.until(
                    LIMIT,
                    "the cluster to be read again without the large pod",
                    () -> !scenario.handle(clutter.namespace(), "forged")
                            .view()
                            .message()
                            .contains("too large"));
        } finally {
            over.set(true);
            client.namespaces().withName(clutter.namespace()).delete();
        }
    }

    private static void exceedEveryBudget(Scenario scenario, Clutter clutter) throws IOException {
        String roomy = scenario.make(
                ValkeyKind.CONFIG,
                scenario.namespace() + "-roomy",
                Map.of("imageRef", scenario.image(Scenario.SERVER_VERSION), "resources", Map.of("memory", "1Gi")));
        ValkeyClusterHandle open = scenario.handle(clutter.namespace(), "open").create(Manifests.cluster(roomy, 1, 0));
        ValkeyClusterHandle forged =
                scenario.handle(clutter.namespace(), "forged").create(spec(scenario, "paused", true));
        ValkeyClusterHandle named =
                scenario.handle(clutter.namespace(), "named").create(spec(scenario, "acl", clutter.largeSecrets()));
        clutter.largeConfigMaps();
        clutter.forgedPods("forged");
        clutter.largeClusters(WIDE);

        open.awaitState("Active", LIMIT);
        try (RespConnection anybody = RespConnection.open(open.addresses().getFirst(), LIMIT)) {
            anybody.call("ACL", "SETUSER", "big", "~" + "x".repeat(70 << 20));
            Patience.until(
                    LIMIT,
                    "the operator to meet the large user",
                    () -> scenario.bench().log().of(clutter.namespace()).stream()
                            .anyMatch(line -> line.says("users of a server are too large to read")));
            // The operator removes that user. This stays, also while the operator restarts.
            anybody.call("CONFIG", "SET", "availability-zone", "z".repeat(5 << 20));
        }

        open.awaitMessage("its reply to INFO exceeds", LIMIT);
        forged.awaitMessage("Pod forged-0: spec.containers is too large", LIMIT);
        scenario.handle(clutter.namespace(), "wide-" + (WIDE - 1)).awaitMessage("have used up their", LIMIT);
        named.awaitState("Active", LIMIT);
    }

    private static Map<String, Object> spec(Scenario scenario, String field, Object value) {
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 0));
        spec.put(field, value);
        return spec;
    }

    private static void losePrimary(int shard, ValkeyClusterHandle cluster, Scenario scenario) {
        Pod primary = cluster.member(shard, true);
        Pod replica = cluster.member(shard, false);
        Instant killed = Instant.now();
        scenario.faults().kill(primary);
        scenario.check(cluster).replaced(primary, LIMIT);
        List<Instant> orders = scenario.operatorLines().stream()
                .filter(line -> line.says(FORCED)
                        && line.text().contains(replica.getMetadata().getName()))
                .map(line -> Instant.parse(line.writtenAt()))
                .toList();
        assertThat(orders).as("the operator's order to take over").isNotEmpty();
        System.out.println("Shard " + shard + ": failover ordered after " + Duration.between(killed, orders.getFirst())
                + ", pod replaced after " + Duration.between(killed, Instant.now()));
    }

    private static void assertNotRestartedSince(Pod before, Operator operator) throws IOException {
        assertThat(operator.pods()).singleElement().satisfies(now -> {
            assertThat(now.getMetadata().getUid())
                    .isEqualTo(before.getMetadata().getUid());
            assertThat(restarts(now)).isEqualTo(restarts(before));
        });
        for (long pid : operator.processesOfOne()) {
            Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
                    .filter(line -> line.startsWith("VmHWM"))
                    .forEach(line -> System.out.println("The operator's peak memory, " + line));
        }
    }

    /** The pod may have some from a scenario that ran before, such as a power cut. */
    private static int restarts(Pod pod) {
        return pod.getStatus().getContainerStatuses().getFirst().getRestartCount();
    }
}
