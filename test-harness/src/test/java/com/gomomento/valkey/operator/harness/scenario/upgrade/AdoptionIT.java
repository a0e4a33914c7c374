package com.gomomento.valkey.operator.harness.scenario.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.reconcile.LoadLoop;
import com.gomomento.valkey.operator.harness.scenario.AuditLog;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.CommonChecks;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Json;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Leftovers;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.scenario.Writer;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Made-up clusters of Momento's operator with TLS and users, and with a member whose pod is gone. */
@ScenarioTest
@LeavesOperatorAlone
class AdoptionIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String HOLD = "valkey.gomomento.com/hold-adoption";
    private static final String UNDO = "valkey.gomomento.com/undo-adoption";
    private static final List<String> OLD = List.of("shop-0000a", "shop-0000b", "shop-0000c", "shop-0000d");

    /** The cluster is in the midst of a scale-out and of a roll. */
    @Test
    @Timeout(value = 8, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void isRolledInPlaceAtTheHourThatItsTeamChooses(Scenario scenario, @TempDir Path folder) throws Exception {
        Kubectl kubectl = scenario.bench().kubectl();
        String namespace = scenario.namespace();
        ValkeyClusterHandle cluster = make(scenario, door(scenario, folder), OLD, 1);
        Canaries canaries = cluster.writeCanaries();
        cluster.awaitMessage("remove " + HOLD + " to begin", LIMIT);
        assertThat(scenario.requests())
                .filteredOn(AuditLog.Request::isWrite)
                .allMatch(request -> request.resource().equals("valkeyclusters/status"));
        assertThat(cluster.records())
                .allMatch(node -> Json.text(node, "spec", "lifecycle").equals("Active"));

        try (Writer writer = cluster.startWriter()) {
            kubectl.run("-n", namespace, "annotate", "valkeycluster/shop", HOLD + "-");
            scenario.check(cluster).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
        }

        canaries.assertAll();
        assertThat(cluster.podNames()).doesNotContainAnyElementsOf(OLD);
        awaitCleanup(scenario);
    }

    @Test
    void goesBackWhileNoMemberIsReplacedAndForwardAgain(Scenario scenario, @TempDir Path folder) throws Exception {
        Door door = door(scenario, folder);
        ValkeyClusterHandle cluster = make(scenario, door, OLD.subList(0, 1), 0);
        Canaries canaries = cluster.writeCanaries();
        Kubectl kubectl = scenario.bench().kubectl();
        // The missing replica joins, and the quota stops the roll.
        cluster.patch(Map.of("shards", 1));
        scenario.faults().limitPods(2);
        kubectl.run("-n", scenario.namespace(), "annotate", "valkeycluster/shop", HOLD + "-");

        goBack(scenario, cluster, door);

        scenario.faults().limitPods(9);
        kubectl.run("-n", scenario.namespace(), "annotate", "valkeycluster/shop", UNDO + "-");
        scenario.check(cluster).replaced(cluster.pod(OLD.getFirst()), LIMIT);
        canaries.assertAll();
        awaitCleanup(scenario);
    }

    /** The autoscaler of v0.9 has added a shard, and {@code spec.shards} is still the first size. */
    @Test
    @Timeout(value = 8, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void keepsTheSizeToWhichItHasGrown(Scenario scenario, @TempDir Path folder) throws Exception {
        Door door = door(scenario, folder);
        Kubectl kubectl = scenario.bench().kubectl();
        String namespace = scenario.namespace();
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 0));
        spec.put(
                "autoscaling",
                Map.of(
                        "minShards", 1,
                        "maxShards", 1,
                        "scaleOut", Map.of("memoryPercent", 90),
                        "scaleIn", Map.of("memoryPercent", 10),
                        "scaleInWindowSeconds", 900));
        ValkeyClusterHandle cluster = start(scenario, door, spec, OLD.subList(0, 2));
        List<String> ips = cluster.addresses();
        try (RespConnection first = RespConnection.open(ips.getFirst(), door, LIMIT);
                RespConnection second = RespConnection.open(ips.getLast(), door, LIMIT)) {
            first.call("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
            second.call("CLUSTER", "ADDSLOTSRANGE", "8192", "16383");
            first.call("CLUSTER", "MEET", ips.getLast(), "6379");
        }
        awaitCoverage(cluster);
        Canaries canaries = cluster.writeCanaries();

        // While maxShards would remove a shard, neither the adoption nor the autoscaler changes anything.
        kubectl.run("-n", namespace, "annotate", "valkeycluster/shop", HOLD + "-");
        cluster.awaitMessage("2 shards own slots, but spec.autoscaling.maxShards is 1", LIMIT);
        Patience.pause(LoadLoop.EVERY);
        assertThat(field(scenario, "{.status.autoscaling}")).isBlank();
        assertThat(scenario.requests())
                .filteredOn(request -> request.isWrite() && request.namespace().equals(namespace))
                .allMatch(request -> request.resource().equals("valkeyclusters/status"));

        kubectl.run(
                "-n",
                namespace,
                "patch",
                "valkeycluster/shop",
                "--subresource=status",
                "--type=merge",
                "--patch={\"status\":{\"autoscaling\":{\"desiredShards\":2}}}");
        try (Writer writer = cluster.startWriter()) {
            cluster.patch(Map.of("autoscaling", Map.of("maxShards", 3)));
            scenario.check(cluster).settled(LIMIT);
            writer.stop();
            writer.assertNothingLost();
        }

        canaries.assertAll();
        assertThat(cluster.podNames()).hasSize(2).doesNotContainAnyElementsOf(OLD);
        assertThat(cluster.ask().firstEntry().getValue().owners()).containsOnlyKeys(0, 8192);
        assertThat(cluster.events()).noneMatch(event -> event.startsWith("ScaleIn") || event.startsWith("ScaleOut"));
        assertThat(field(scenario, "{.spec.shards} {.status.autoscaling.desiredShards}"))
                .isEqualTo("1 2");
        assertThat(field(
                        scenario,
                        "{.spec.autoscaling.scaleOut.memoryPercent} {.spec.autoscaling.scaleIn.memoryPercent}"))
                .isEqualTo("90 10");
        awaitCleanup(scenario);
    }

    private static String field(Scenario scenario, String path) {
        return scenario.bench()
                .kubectl()
                .run("-n", scenario.namespace(), "get", "valkeycluster/shop", "-o", "jsonpath=" + path)
                .strip();
    }

    private static void awaitCleanup(Scenario scenario) {
        Patience.until(
                LIMIT,
                "the finalizer to go",
                () -> field(scenario, "{.metadata.finalizers}").isBlank());
        assertThat(Leftovers.of(scenario)).doesNotContain("configmap/shop-acl", "secret/shop-operator-auth");
    }

    private static Door door(Scenario scenario, Path folder) throws Exception {
        TlsFiles files = Authority.root(folder).issue(host(scenario), Duration.ofDays(90));
        scenario.secret("shop-tls", files.data(""));
        return Door.OPEN.as("app", "of-the-app").over(Authority.trusting(files.authorities()));
    }

    private static void goBack(Scenario scenario, ValkeyClusterHandle cluster, Door door) throws IOException {
        cluster.awaitMessage("quota", LIMIT);
        Patience.until(
                LIMIT, "a new server", () -> !OLD.containsAll(cluster.ask().keySet()));

        cluster.annotate(UNDO, "please");
        cluster.awaitMessage("remove " + UNDO + " to begin", LIMIT);

        assertThat(cluster.podNames()).isNotEmpty().isSubsetOf(OLD);
        assertThat(scenario.bench()
                        .kubectl()
                        .run("-n", scenario.namespace(), "get", "service/shop", "-o", "jsonpath={.spec.selector}"))
                .doesNotContain("managed-by");
        for (Pod pod : cluster.pods()) {
            assertThat(pod.getMetadata().getOwnerReferences().getFirst().getKind())
                    .isEqualTo("ValkeyNode");
            try (RespConnection server = RespConnection.open(pod.getStatus().getPodIP(), door, LIMIT)) {
                assertThat(server.call("CONFIG", "GET", "primaryauth").toString())
                        .contains("old-replication");
                assertThat(server.call("CLUSTER", "INFO").toString())
                        .contains("cluster_known_nodes:" + cluster.pods().size());
            }
        }
    }

    /** Creates a held cluster, whose servers do not know each other yet. */
    private static ValkeyClusterHandle start(
            Scenario scenario, Door door, Map<String, Object> size, List<String> members) throws IOException {
        scenario.bench()
                .kubectl()
                .run("label", "namespace", scenario.namespace(), "pod-security.kubernetes.io/enforce-");
        Map<String, Object> spec = new HashMap<>(size);
        spec.putAll(
                Map.of("tls", Map.of("secretRef", "shop-tls"), "acl", List.of(door.binding(scenario.fullRole(), "*"))));
        GenericKubernetesResource wish = Manifests.object(ValkeyKind.CLUSTER, scenario.namespace(), "shop", spec);
        wish.getMetadata().setFinalizers(List.of("valkey.gomomento.com/cleanup"));
        wish.getMetadata().setAnnotations(Map.of(HOLD, "until tonight"));
        HasMetadata owner = scenario.bench().client().resource(wish).create();
        create(scenario, "shared", "shop", owner);
        create(scenario, "node", "shop-0dead", owner);
        for (String name : members) {
            create(scenario, "pod", name, create(scenario, "node", name, owner));
        }
        ValkeyClusterHandle cluster = scenario.handle("shop").through(door);
        Patience.until(LIMIT, "the old servers", () -> cluster.ask().size() == members.size());
        return cluster;
    }

    private static void awaitCoverage(ValkeyClusterHandle cluster) {
        Patience.untilNone(
                LIMIT,
                "the old cluster to serve",
                () -> CommonChecks.coverage(List.copyOf(cluster.ask().values())));
    }

    /** The last member owns all slots. The first {@code empty} ones are primaries without any, and the others are replicas. */
    private static ValkeyClusterHandle make(Scenario scenario, Door door, List<String> members, int empty)
            throws IOException {
        ValkeyClusterHandle cluster = start(scenario, door, Manifests.cluster(scenario.plainConfig(), 2, 1), members);
        List<String> ips = cluster.addresses();
        try (RespConnection primary = RespConnection.open(ips.getLast(), door, LIMIT)) {
            primary.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            for (String ip : ips.subList(0, ips.size() - 1)) {
                primary.call("CLUSTER", "MEET", ip, "6379");
            }
        }
        awaitCoverage(cluster);
        for (String ip : ips.subList(empty, ips.size() - 1)) {
            try (RespConnection replica = RespConnection.open(ip, door, LIMIT)) {
                replica.call(
                        "CLUSTER",
                        "REPLICATE",
                        cluster.ask().lastEntry().getValue().id());
            }
        }
        return cluster;
    }

    private static HasMetadata create(Scenario scenario, String file, String name, HasMetadata owner)
            throws IOException {
        String text = Files.readString(Path.of("src/test/resources/v06", file + ".yaml"))
                .replace("$NAME", name)
                .replace("$HOST", host(scenario))
                .replace(
                        "$OWNER",
                        "{apiVersion: %s, kind: %s, name: %s, uid: %s, controller: true}"
                                .formatted(
                                        owner.getApiVersion(),
                                        owner.getKind(),
                                        owner.getMetadata().getName(),
                                        owner.getMetadata().getUid()));
        return scenario.bench()
                .client()
                .resourceList(text)
                .inNamespace(scenario.namespace())
                .create()
                .getFirst();
    }

    private static String host(Scenario scenario) {
        return "shop." + scenario.namespace() + ".svc.cluster.local";
    }
}
