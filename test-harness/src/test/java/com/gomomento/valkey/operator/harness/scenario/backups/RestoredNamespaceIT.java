package com.gomomento.valkey.operator.harness.scenario.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.History;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.Standalone;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters beside the tools of a company: its labels and accounts, Velero, and tools that create a ValkeyCluster anew. */
@ScenarioTest
@LeavesOperatorAlone
class RestoredNamespaceIT {

    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String KINDS =
            "pods,valkeynodes,services,endpointslices,configmaps,secrets,poddisruptionbudgets,networkpolicies,persistentvolumeclaims";

    @Test
    void anAutoscaledClusterComesBackFromItsBackup(Scenario scenario, @TempDir Path folder) throws Exception {
        Backups backups = new Backups(scenario);
        TlsFiles files = Authority.root(folder)
                .issue("shop." + scenario.namespace() + ".svc.cluster.local", Duration.ofDays(90));
        scenario.secret("shop-tls", files.data(""));
        Door door = Door.OPEN.as("app", "of-the-app").over(Authority.client(files));
        ValkeyClusterHandle cluster = scenario.handle("shop")
                .through(door)
                .create(Backups.spec(
                        scenario.plainConfig(),
                        1,
                        0,
                        Map.of(
                                "tls", Map.of("secretRef", "shop-tls"),
                                "acl", List.of(door.binding(scenario.fullRole(), "*")),
                                "autoscaling", Map.of("minShards", 2, "maxShards", 3, "targetMemoryPercent", 80),
                                "backup",
                                        Map.of(
                                                "store",
                                                backups.volume(),
                                                "onShardLoss",
                                                "Restore",
                                                "retention",
                                                Map.of("count", 1)))));
        awaitShards(cluster, 2);
        // Now only the status has the size.
        kubectl(
                scenario,
                "patch",
                "valkeycluster/shop",
                "--subresource=status",
                "--type=merge",
                "-p",
                "{\"status\":{\"autoscaling\":{\"shards\":2}}}");
        cluster.patch(Map.of("autoscaling", Map.of("minShards", 1)));
        awaitShards(cluster, 2);
        cluster.writeCanaries();
        backups.take("nightly", cluster);
        Patience.until(
                LIMIT,
                "the note on the backup",
                () -> kubectl(scenario, "get", "valkeybackup/nightly", "-o", "yaml")
                        .contains("/completed:"));
        String takenAt = backups.status("nightly", "takenAt");
        String password = cluster.operatorLogin().password();

        Velero velero = Velero.backUp(scenario, folder);
        scenario.deleteNamespace(LIMIT);
        scenario.makeNamespace();
        velero.restore(scenario.namespace());

        awaitShards(cluster, 2);
        cluster.canaries().assertAll();
        assertThat(backups.condition(cluster, "DataLost")).contains("the data of backup nightly");
        assertThat(backups.status("nightly", "takenAt")).isEqualTo(takenAt);
        assertThat(cluster.operatorLogin().password()).isNotEqualTo(password);
        assertThat(cluster.records()).hasSize(2);
        scenario.check(cluster).calmWithin(LIMIT, Duration.ofSeconds(2));
        velero.expire();
    }

    @Test
    void serversOutliveTheirValkeyClusterAndVolumesTheirNamespace(Scenario scenario, @TempDir Path folder)
            throws Exception {
        kubectl(scenario, "create", "serviceaccount", "valkey");
        Map<String, Object> spec = Backups.spec(
                scenario.plainConfig(),
                1,
                1,
                Map.of(
                        "storage", Map.of("size", "128Mi", "whenDeleted", "Delete"),
                        "serviceAccountName", "valkey",
                        "commonLabels", Map.of("team", "shop", "old", "yes"),
                        "commonAnnotations", Map.of("example.com/owner", "a, b")));
        Standalone jobs = Standalone.create(scenario, Door.USUAL, spec);
        jobs.settled();
        jobs.store("kept");
        Set<String> pods = jobs.cluster().podNames();
        assertThat(names(scenario, "team=shop,old")).isEqualTo(names(scenario, "app.kubernetes.io/instance=jobs"));
        assertThat(jobs.cluster().pods()).allSatisfy(pod -> {
            assertThat(pod.getSpec().getServiceAccountName()).isEqualTo("valkey");
            assertThat(pod.getMetadata().getLabels()).containsEntry("istio.io/dataplane-mode", "none");
            assertThat(pod.getMetadata().getAnnotations()).containsEntry("example.com/owner", "a, b");
        });

        kubectl(scenario, "label", "service/jobs-primary", "foreign=yes");
        kubectl(scenario, "delete", "valkeycluster/jobs", "--cascade=orphan");
        spec.put("commonLabels", Map.of("team", "jobs"));
        Standalone.create(scenario, Door.USUAL, spec).settled();

        assertThat(jobs.cluster().podNames()).isEqualTo(pods);
        assertThat(new Backups(scenario).condition(jobs.cluster(), "DataLost")).isEmpty();
        assertThat(names(scenario, "foreign")).contains("service/jobs-primary");
        Patience.until(
                LIMIT,
                "the new labels",
                () -> names(scenario, "team=jobs,!old").equals(names(scenario, "app.kubernetes.io/instance=jobs")));

        Velero velero = Velero.backUp(scenario, folder);
        scenario.deleteNamespace(LIMIT);
        try (Scenario other = scenario.bench().begin("restored")) {
            velero.restore(other.namespace());
            Standalone copy = new Standalone(other, other.handle("jobs"), Door.USUAL);
            copy.settled();
            copy.awaitKey("replicas", "kept");
            assertThat(copy.cluster().podNames()).doesNotContainAnyElementsOf(pods);
            assertThat(other.unexpected()).isEmpty();
            aMissingAccountHoldsUpNoRepair(copy);
            velero.expire();
        }
    }

    private static void aMissingAccountHoldsUpNoRepair(Standalone jobs) {
        Set<String> pods = jobs.cluster().podNames();
        jobs.cluster().patch(Map.of("serviceAccountName", "misspelt"));
        jobs.cluster().awaitMessage("serviceaccount \"misspelt\" not found", LIMIT);
        assertThat(jobs.cluster().podNames()).isEqualTo(pods);

        String replica = jobs.behind("replicas").getFirst();
        jobs.scenario().faults().delete(jobs.cluster().pod(replica));
        Patience.until(LIMIT, "a new replica", () -> !pods.containsAll(jobs.behind("replicas")));
        assertThat(jobs.cluster().pods())
                .allMatch(pod -> pod.getSpec().getServiceAccountName().equals("valkey"));
    }

    private static void awaitShards(ValkeyClusterHandle cluster, int shards) {
        cluster.awaitState("Active", LIMIT);
        assertThat(cluster.slotCounts()).hasSize(shards);
    }

    private static List<String> names(Scenario scenario, String selector) {
        return kubectl(scenario, "get", KINDS, "-l", selector, "-o", "name")
                .lines()
                .filter(name -> !History.isImageTrial(name))
                .toList();
    }

    private static String kubectl(Scenario scenario, String... arguments) {
        return scenario.bench()
                .kubectl()
                .run(Stream.concat(Stream.of("-n", scenario.namespace()), Stream.of(arguments))
                        .toArray(String[]::new));
    }
}
