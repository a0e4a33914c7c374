package com.gomomento.valkey.operator.harness.scenario.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.Kubectl;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.NetworkCut;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.PlainWriter;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Servers;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Standalone servers go through what clusters go through, and clients know only a Service. */
@ScenarioTest
@LeavesOperatorAlone
class StandaloneIT {

    private static final Duration LIMIT = Standalone.LIMIT;

    @Test
    void plannedChangesLoseNoWrite(Scenario scenario) {
        String config = scenario.config("own", scenario.image("8.1.1"), Map.of());
        Standalone jobs = Standalone.formed(scenario, config, 1);
        ValkeyClusterHandle cluster = jobs.cluster();
        assertThat(cluster.view().endpoint()).isEqualTo(jobs.host("primary") + ":6379");
        assertThat(jobs.call(jobs.host("primary"), "MSET", "a", "1", "b", "2")).isEqualTo(new Reply.Text("OK"));

        try (PlainWriter writer = new PlainWriter(jobs)) {
            Set<String> pods = cluster.podNames();
            long before = maxmemory(jobs);
            scenario.change(ValkeyKind.CONFIG, config, Map.of("resources", Map.of("memory", "192Mi")));
            Patience.until(LIMIT, "more memory", () -> maxmemory(jobs) > before);
            jobs.settled();
            assertThat(cluster.podNames()).isEqualTo(pods);

            Pod deleted = jobs.primary();
            scenario.faults().delete(deleted);
            jobs.replaced(Set.of(deleted.getMetadata().getName()));

            Pod evicted = jobs.primary();
            Patience.until(LIMIT, "the eviction", () -> scenario.faults().evict(evicted));
            jobs.replaced(Set.of(evicted.getMetadata().getName()));

            pods = cluster.podNames();
            scenario.change(ValkeyKind.CONFIG, config, Map.of("imageRef", scenario.image(Scenario.SERVER_VERSION)));
            jobs.replaced(pods);
            writer.assertNothingLost();
        }
        scenario.check(cluster).calmWithin(LIMIT, Duration.ofSeconds(3));
    }

    private static long maxmemory(Standalone jobs) {
        return Long.parseLong(Servers.directive(jobs.primary(), "maxmemory"));
    }

    @Test
    void aSingleServerIsReplacedWithItsData(Scenario scenario) {
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 0);
        try (PlainWriter writer = new PlainWriter(jobs)) {
            Set<String> first = jobs.cluster().podNames();
            scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("valkey", Map.of("databases", "3")));
            jobs.replaced(first);

            writer.assertNothingLost();
        }

        Set<String> last = jobs.cluster().podNames();
        scenario.faults().kill(jobs.primary());
        jobs.replaced(last);
        assertThat(jobs.cluster().view().conditions()).contains("DataLost=True");
    }

    @Test
    void replicasTakeOverFromCrashedAndHungPrimaries(Scenario scenario) throws IOException {
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 2);
        jobs.store("first");
        jobs.awaitKey("replicas", "first");

        Pod killed = jobs.primary();
        scenario.faults().kill(killed);
        jobs.awaitHeirOf(killed);
        jobs.cluster().awaitEvent("FailedOver", LIMIT);
        jobs.replaced(Set.of(killed.getMetadata().getName()));
        jobs.store("second");

        Pod hung = jobs.primary();
        scenario.faults().freeze(hung);
        jobs.awaitHeirOf(hung);
        jobs.replaced(Set.of(hung.getMetadata().getName()));

        jobs.awaitKey("primary", "first");
        jobs.awaitKey("replicas", "second");
        assertThat(jobs.cluster().view().conditions()).doesNotContain("DataLost=True");
    }

    @Test
    void aReplicaWithoutItsLinkServesNoReads(Scenario scenario) throws IOException {
        Standalone jobs = Standalone.formed(scenario, scenario.plainConfig(), 2);
        Pod primary = jobs.primary();
        List<String> replicas = jobs.behind("replicas");
        try (NetworkCut _ = scenario.faults()
                .cut(jobs.cluster().pod(replicas.getFirst()), NetworkCut.Way.BOTH, NetworkCut.Traffic.of(primary))) {
            Patience.until(
                    LIMIT,
                    "the replica to leave the Service",
                    () -> jobs.behind("replicas").equals(List.of(replicas.getLast())));
        }
        jobs.settled();
        assertThat(jobs.behind("primary")).containsExactly(primary.getMetadata().getName());
    }

    @Test
    void withTlsAndUsers(Scenario scenario, @TempDir Path folder) throws IOException, GeneralSecurityException {
        Authority ca = Authority.root(folder);
        String domain = "." + scenario.namespace() + ".svc.cluster.local";
        TlsFiles narrow = ca.issue("jobs" + domain, Duration.ofDays(365));
        scenario.secret("tls", narrow.data(""));
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(scenario.plainConfig(), 1, 1));
        spec.put("tls", Map.of("secretRef", "tls"));
        spec.put("acl", List.of(Door.TESTER.binding(scenario.fullRole(), "*")));
        Standalone jobs = Standalone.create(scenario, Door.TESTER.over(Authority.trusting(narrow.authorities())), spec);
        assertThat(jobs.cluster().awaitState("Invalid", LIMIT).message()).contains(jobs.host("primary"));

        String names = "subjectAltName=DNS:*" + domain + ",DNS:jobs" + domain + ",DNS:*.jobs" + domain + "\n";
        scenario.secret(
                "tls",
                ca.issue("valkey", Authority.P256, names, Duration.ZERO, Duration.ofDays(365))
                        .data(""));
        jobs.settled();
        assertThat(Door.OPEN.over(Authority.trusting(narrow.authorities())).opens(jobs.host("primary")))
                .isFalse();
        assertThat(scenario.bench()
                        .client()
                        .configMaps()
                        .inNamespace(scenario.namespace())
                        .withName("jobs-connection")
                        .get()
                        .getData())
                .containsEntry("VALKEY_MODE", "Standalone")
                .containsEntry("VALKEY_URL", "rediss://" + jobs.host("primary") + ":6379")
                .containsEntry("VALKEY_READ_HOST", jobs.host("replicas"))
                .containsEntry("ca.crt", narrow.authorities());

        try (PlainWriter writer = new PlainWriter(jobs)) {
            Set<String> pods = jobs.cluster().podNames();
            scenario.change(ValkeyKind.CONFIG, scenario.plainConfig(), Map.of("valkey", Map.of("databases", "3")));
            jobs.replaced(pods);
            writer.assertNothingLost();
        }
    }

    /** Helm charts for Valkey give their Services the same names. */
    @Test
    void objectsOfOthersAreLeftAlone(Scenario scenario) {
        Kubectl kubectl = scenario.bench().kubectl();
        String namespace = scenario.namespace();
        kubectl.run("-n", namespace, "create", "service", "clusterip", "jobs-primary", "--tcp=6379");
        kubectl.run("-n", namespace, "create", "configmap", "jobs-connection", "--from-literal=mine=yes");
        Standalone jobs = Standalone.create(scenario, Door.USUAL, Manifests.cluster(scenario.plainConfig(), 1, 1));

        jobs.cluster().awaitMessage("jobs-primary", LIMIT);
        Patience.until(LIMIT, "a promotion", () -> jobs.cluster().view().slotsAssigned() > 0);
        Patience.throughout(Duration.ofSeconds(2), "pods behind the other Service", () -> jobs.behind("primary"));

        kubectl.run("-n", namespace, "delete", "service", "jobs-primary");
        jobs.settled();
        Patience.until(
                LIMIT,
                "the ConfigMap to be named",
                () -> kubectl.run(
                                "-n",
                                namespace,
                                "get",
                                "valkeycluster",
                                "jobs",
                                "-o",
                                "jsonpath={.status.conditions[?(@.type=='NeedsAttention')].message}")
                        .contains("jobs-connection"));
        assertThat(kubectl.run("-n", namespace, "get", "configmap", "jobs-connection", "-o", "jsonpath={.data}"))
                .isEqualTo("{\"mine\":\"yes\"}");
    }
}
