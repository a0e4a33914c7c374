package com.gomomento.valkey.operator.harness.scenario.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.Canaries;
import com.gomomento.valkey.operator.harness.scenario.Claims;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every kind of pod starts in a namespace with a LimitRange, a platform's policies, and a quota for just one more server. */
@ScenarioTest
@LeavesOperatorAlone
class TightNamespaceIT {

    private static final Duration LIMIT = Backups.LIMIT;

    /** The servers of scenarios have 100m and 96Mi. The defaults are too small for a JVM. */
    private static final String LIMITS = """
            apiVersion: v1
            kind: LimitRange
            metadata: {name: limits, namespace: NAME}
            spec:
              limits:
                - type: Container
                  min: {cpu: 50m, memory: 16Mi}
                  max: {cpu: 1, memory: 512Mi}
                  default: {cpu: 50m, memory: 16Mi}
                  maxLimitRequestRatio: {cpu: 2, memory: 2}
            """;

    private static final int DOCUMENTS = 300;

    @Test
    void backupsRecoveriesAndRefillsFitWhereOneMoreServerFits(Scenario scenario, @TempDir Path folder)
            throws IOException {
        String rules = Manifests.apply("rules", EnvironmentsIT.RULES, scenario, folder);
        try (SeaweedFs s3 = Backups.s3Server(folder)) {
            Manifests.apply("limits", LIMITS, scenario, folder);
            roomFor(1, scenario, folder);
            // The API server takes up policies once a second.
            Patience.pause(Duration.ofSeconds(3));
            Backups backups = new Backups(scenario);
            String config = scenario.plainConfig();
            Map<String, Object> backup = Map.of("store", backups.s3(s3), "onShardLoss", "Restore");
            Claims shop = Claims.create(scenario, config, 1, 0, meetingPolicies(scenario, "backup", backup));
            ValkeyClusterHandle cluster = shop.cluster();
            shop.settled();
            Canaries canaries = cluster.writeCanaries();
            writeDocuments(cluster);

            aRollingUpdateWaitsForABackupThatWaits(shop, backups, folder);

            shop.killAll();
            shop.settled();
            canaries.assertAll();
            assertThat(shop.condition("DataLost")).isEmpty();
            // A quota counts an init container for the whole life of its pod.
            Pod last = cluster.member(0, true);
            assertThat(last.getSpec().getInitContainers().getFirst().getResources())
                    .isEqualTo(last.getSpec().getContainers().getFirst().getResources());

            kubectl(scenario, "delete", "pvc", Claims.of(last).orElseThrow(), "--wait=false");
            scenario.faults().kill(last);
            Patience.until(LIMIT, "the refill", () -> shop.condition("DataLost").contains("backup before-the-update"));
            shop.settled();
            canaries.assertAll();
            try (ClusterClient client = new ClusterClient(cluster::addresses)) {
                assertThat(client.call(LIMIT, "document:0", "GET", "document:0").text())
                        .isEqualTo(document(0));
            }

            anImportFits(config, scenario, folder);
            aMoverHasTheResourcesThatAreSet(cluster, backups, folder);
        } finally {
            scenario.bench().kubectl().run("delete", "-f", rules);
        }
    }

    private static void aRollingUpdateWaitsForABackupThatWaits(Claims shop, Backups backups, Path folder)
            throws IOException {
        Scenario scenario = shop.scenario();
        Set<String> pods = shop.cluster().podNames();
        backups.ask("before-the-update", "shop");
        backups.await("before-the-update", "message", "exceeded quota");
        assertThat(backups.status("before-the-update", "state")).isEqualTo("Pending");
        kubectl(
                scenario,
                "annotate",
                "valkeycluster/shop",
                "valkey.gomomento.com/restart-at=" + Instant.now().truncatedTo(ChronoUnit.SECONDS));
        assertThat(shop.cluster()
                        .awaitMessage("once ValkeyBackup before-the-update is over", LIMIT)
                        .message())
                .contains("exceeded quota", "delete it");

        roomFor(2, scenario, folder);
        backups.await("before-the-update", "state", "Completed");
        shop.awaitGone(pods);
        shop.settled();
        assertThat(Instant.parse(shop.cluster().member(0, true).getMetadata().getCreationTimestamp()))
                .isAfterOrEqualTo(Instant.parse(backups.status("before-the-update", "takenAt")));
    }

    private static void anImportFits(String config, Scenario scenario, Path folder) throws IOException {
        roomFor(3, scenario, folder);
        Map<String, Object> source = Map.of(
                "address",
                "shop." + scenario.namespace() + ".svc.cluster.local:6379",
                "cutOver",
                true,
                "pauseSeconds",
                10);
        ValkeyClusterHandle copy = scenario.handle("copy")
                .create(Backups.spec(config, 1, 0, meetingPolicies(scenario, "bootstrap", Map.of("import", source))));
        scenario.check(copy).settled(LIMIT);
        copy.canaries().assertAll();
    }

    private static Map<String, Object> meetingPolicies(Scenario scenario, String field, Object value) {
        return Map.of(
                field,
                value,
                "podLabels",
                Map.of("team", "shop"),
                "livenessProbe",
                Map.of(),
                "priorityClassName",
                scenario.namespace());
    }

    private static void aMoverHasTheResourcesThatAreSet(ValkeyClusterHandle cluster, Backups backups, Path folder)
            throws IOException {
        cluster.patch(Map.of("mover", Map.of("resources", Map.of("cpu", "700m", "memory", "200Mi"))));
        backups.ask("larger", "shop");
        backups.await("larger", "message", "limits.cpu=700m");
        roomFor(9, backups.scenario(), folder);
        Pod mover = Patience.untilFound(LIMIT, "the mover", () -> backups.mover("shop-backup"));
        assertThat(mover.getSpec().getContainers().getFirst().getResources().getLimits())
                .isEqualTo(Map.of("cpu", new Quantity("700m"), "memory", new Quantity("200Mi")));
        backups.await("larger", "state", "Completed");
    }

    /** Writes 30 MB, which are several parts of an upload. */
    private static void writeDocuments(ValkeyClusterHandle cluster) throws IOException {
        try (ClusterClient client = new ClusterClient(cluster::addresses)) {
            for (int i = 0; i < DOCUMENTS; i++) {
                String key = "document:" + i;
                assertThat(client.call(LIMIT, key, "SET", key, document(i)).text())
                        .isEqualTo("OK");
            }
        }
    }

    private static String document(int number) {
        byte[] content = new byte[50_000];
        new Random(number).nextBytes(content);
        return "{\"id\":" + number + ",\"thumbnail\":\"" + HexFormat.of().formatHex(content) + "\"}";
    }

    private static void roomFor(int servers, Scenario scenario, Path folder) throws IOException {
        String quota = """
            apiVersion: v1
            kind: ResourceQuota
            metadata: {name: cpu-and-memory, namespace: NAME}
            spec:
              hard: {pods: %1$d, requests.cpu: %2$dm, limits.cpu: %2$dm, requests.memory: %3$dMi, limits.memory: %3$dMi}
            """.formatted(servers, 100 * servers, 96 * servers);
        Manifests.apply("quota", quota, scenario, folder);
    }

    private static void kubectl(Scenario scenario, String verb, String... arguments) {
        String[] all = new String[arguments.length + 3];
        all[0] = verb;
        all[1] = "-n";
        all[2] = scenario.namespace();
        System.arraycopy(arguments, 0, all, 3, arguments.length);
        scenario.bench().kubectl().run(all);
    }
}
