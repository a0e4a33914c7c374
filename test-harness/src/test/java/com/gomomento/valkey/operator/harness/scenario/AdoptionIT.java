package com.gomomento.valkey.operator.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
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

/** A cluster of v0.6 with TLS and users, in the midst of a scale-out, and with a member whose pod is gone. */
@ScenarioTest
@LeavesOperatorAlone
class AdoptionIT {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String HOLD = "valkey.gomomento.com/hold-adoption";
    private static final List<String> OLD = List.of("shop-0000a", "shop-0000b", "shop-0000c");

    @Test
    @Timeout(value = 8, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void isRolledInPlaceAtTheHourThatItsTeamChooses(Scenario scenario, @TempDir Path folder) throws Exception {
        Kubectl kubectl = scenario.bench().kubectl();
        String namespace = scenario.namespace();
        kubectl.run("label", "namespace", namespace, "pod-security.kubernetes.io/enforce-");
        TlsFiles files = Authority.root(folder).issue(host(scenario), Duration.ofDays(90));
        scenario.secret(
                "shop-tls",
                Map.of("tls.crt", files.certificate(), "tls.key", files.key(), "ca.crt", files.authorities()));
        Door door = Door.OPEN.as("app", "of-the-app").over(Authority.trusting(files.authorities()));
        ValkeyClusterHandle cluster = make(scenario, door);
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
        Patience.until(
                LIMIT,
                "the finalizer to go",
                () -> kubectl.run("-n", namespace, "get", "valkeycluster/shop", "-o", "jsonpath={.metadata.finalizers}")
                        .isBlank());
        assertThat(DeletionIT.left(scenario)).doesNotContain("configmap/shop-acl", "secret/shop-operator-auth");
    }

    private static ValkeyClusterHandle make(Scenario scenario, Door door) throws IOException {
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 2, 1));
        spec.putAll(
                Map.of("tls", Map.of("secretRef", "shop-tls"), "acl", List.of(door.binding(scenario.fullRole(), "*"))));
        GenericKubernetesResource wish = Manifests.object(ValkeyKind.CLUSTER, scenario.namespace(), "shop", spec);
        wish.getMetadata().setFinalizers(List.of("valkey.gomomento.com/cleanup"));
        wish.getMetadata().setAnnotations(Map.of(HOLD, "until tonight"));
        HasMetadata owner = scenario.bench().client().resource(wish).create();
        create(scenario, "shared", "shop", owner);
        create(scenario, "node", "shop-0dead", owner);
        for (String name : OLD) {
            create(scenario, "pod", name, create(scenario, "node", name, owner));
        }
        ValkeyClusterHandle cluster = scenario.handle("shop").through(door);
        Patience.until(LIMIT, "the old servers", () -> cluster.ask().size() == OLD.size());

        List<String> ips = cluster.addresses();
        try (RespConnection primary = RespConnection.open(ips.get(2), door, LIMIT);
                RespConnection replica = RespConnection.open(ips.get(1), door, LIMIT)) {
            primary.call("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            primary.call("CLUSTER", "MEET", ips.get(0), "6379");
            primary.call("CLUSTER", "MEET", ips.get(1), "6379");
            Patience.untilNone(
                    LIMIT,
                    "the old cluster to serve",
                    () -> CommonChecks.coverage(List.copyOf(cluster.ask().values())));
            replica.call(
                    "CLUSTER", "REPLICATE", cluster.ask().lastEntry().getValue().id());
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
