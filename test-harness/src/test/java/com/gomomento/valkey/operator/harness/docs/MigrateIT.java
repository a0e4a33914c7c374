package com.gomomento.valkey.operator.harness.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.docs.Migration.Chart;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the section "From a Helm chart" of the page "Migrate" with real Helm, while clients write to the old address. */
@ScenarioTest
@LeavesOperatorAlone
class MigrateIT {
    static final String PAGE = "docs/user/MIGRATE.md";

    private static final String KEEP = "Keep the address";
    private static final String ALIAS = "Keep the address as an alias";
    private static final String NEW_ADDRESS = "Move to a new address";
    private static final String DELETE = "Delete the cluster";
    private static final String PRIMARY = "shop-valkey-primary";

    /** A client with this time-out waits in the old server's pause until that server ends. */
    private static final Duration PATIENT = Duration.ofMinutes(5);

    private static final Duration HASTY = Duration.ofSeconds(1);
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private Migration move;

    @BeforeEach
    void prepare(Scenario scenario, @TempDir Path folder) {
        move = new Migration(scenario, folder);
    }

    @Test
    void bitnamisChartKeepsItsAddressAndItsPassword(Scenario scenario) throws IOException, InterruptedException {
        String password = move.install(Chart.BITNAMI);
        String ip = move.clusterIp(PRIMARY);
        String replicasIp = move.clusterIp("shop-valkey-replicas");

        // The second client stands for a DNS cache that never forgets.
        try (OldClient byName = OldClient.start(move.host(PRIMARY), password, PATIENT);
                OldClient byIp = OldClient.start(ip, password, HASTY)) {
            move.follow(KEEP, 1, 2, 3);
            move.follow("Bitnami's headless name");
            move.follow(KEEP, 4);

            assertMoved("Bitnami's chart", scenario.handle("shop-valkey"), password, byName, byIp);
        }
        move.run("getent hosts " + move.host("shop-valkey-headless"), ip);
        assertThat(move.clusterIp("shop-valkey-replicas")).isEqualTo(replicasIp);
        assertThat(move.password(Chart.BITNAMI)).isEqualTo(password);
        move.run("helm list -n default -o json", "[]");
    }

    /** Otherwise a cache would stop evicting, and an application would fail at its next start, both without a warning. */
    @Test
    void theStatusSaysWhatApplicationsWouldMissBeforeTheCutOver(Scenario scenario)
            throws IOException, InterruptedException {
        String password = move.install(Chart.BITNAMI_CACHE);
        try (RespConnection application = connect(password)) {
            assertThat(application
                            .call("CONFIG", "GET", "notify-keyspace-events")
                            .items())
                    .hasSize(2);
            assertThat(application.call("KEYS", "*").items()).hasSize(1);
        }
        ValkeyClusterHandle cluster = scenario.handle("shop-valkey");

        move.follow(KEEP, 1, 2);

        cluster.awaitMessage("add {maxmemory-policy: allkeys-lru, notify-keyspace-events: xE} to spec.valkey", LIMIT);
        cluster.awaitMessage("clients ran CONFIG GET, which this cluster's user may not run", LIMIT);

        cluster.patch(Map.of("valkey", Map.of("maxmemory-policy", "allkeys-lru", "notify-keyspace-events", "xE")));
        cluster.awaitMessage("ready for the cut-over (the source's clients ran CONFIG GET, which", LIMIT);

        move.follow(KEEP, 3);
        try (RespConnection application = connect(password)) {
            assertThat(application.call("INFO", "memory").text()).contains("maxmemory_policy:allkeys-lru");
        }
    }

    @Test
    void theOfficialChartKeepsItsAddressAsAnAlias(Scenario scenario) throws IOException, InterruptedException {
        String password = move.install(Chart.OFFICIAL);

        try (OldClient byName = OldClient.start(move.host("shop-valkey"), password, PATIENT);
                OldClient byIp = OldClient.start(move.clusterIp("shop-valkey"), password, HASTY)) {
            move.follow(ALIAS, 1, 2, 3);

            assertMoved("the official chart", scenario.handle("store"), password, byName, byIp);
        }
        move.follow(ALIAS, 4);
        // This chart has other objects than those in the output that the page shows.
        for (String command : Migration.commands(KEEP, 4)) {
            move.run(command, "");
        }
        move.run("getent hosts " + move.host("shop-valkey"), move.clusterIp("store-primary"));
        assertThat(move.password(Chart.OFFICIAL)).isEqualTo(password);
        assertHasVolumes(scenario.handle("store"));
    }

    @Test
    void anApplicationMovesToANewAddress(Scenario scenario) throws IOException, InterruptedException {
        String password = move.install(Chart.BITNAMI_WITHOUT_REPLICAS);
        move.run("kubectl apply -n default -f " + Migration.CHARTS.resolve("application.yaml"), "created");

        try (OldClient client = OldClient.start(move.host(PRIMARY), password, PATIENT)) {
            move.follow(NEW_ADDRESS, 1, 2, 3, 4);

            assertNothingLost(client, move.clusterIp("orders-primary"), move.password("orders-app", "password"));
        }
        // The old server is gone, so only the cluster can give this answer.
        move.run(
                "until kubectl logs deployment/storefront -n default --tail=1 | grep ^order; do sleep 1; done",
                "order");
        scenario.handle("orders").awaitState("Active", LIMIT);
        assertHasVolumes(scenario.handle("orders"));
    }

    /** If the cluster read the chart's Secret, it would stay Invalid. */
    @Test
    void theClusterKeepsItsPasswordIfTheReleaseIsUninstalled(Scenario scenario)
            throws IOException, InterruptedException {
        String password = move.install(Chart.BITNAMI_WITHOUT_REPLICAS);
        move.follow(KEEP, 1, 2, 3);

        move.run("helm uninstall shop -n default", "uninstalled");

        ValkeyClusterHandle cluster = scenario.handle("shop-valkey");
        long generation = cluster.patch(Map.of("podLabels", Map.of("release", "none")));
        Patience.until(LIMIT, "the change to be seen", () -> cluster.view().observedGeneration() == generation);
        cluster.awaitState("Active", LIMIT);
        assertThat(move.password("shop-valkey-app", "password")).isEqualTo(password);
        try (OldClient client = OldClient.start(move.host(PRIMARY), password, HASTY)) {
            client.awaitWrites();
        }
        assertHasVolumes(cluster);
    }

    @Test
    void goingBackBeforeTheServicesAreDeletedLosesNothing(Scenario scenario) throws IOException, InterruptedException {
        String password = move.install(Chart.BITNAMI_WITHOUT_REPLICAS);

        try (OldClient client = OldClient.start(move.host(PRIMARY), password, PATIENT)) {
            move.follow(KEEP, 1, 2);
            move.follow(DELETE);
            client.awaitWrites();

            move.follow(KEEP, 2);
            String cutOver = Migration.commands(KEEP, 3).getFirst();
            move.run(cutOver.replaceFirst("&& +kubectl delete service .*", ""), "condition met");
            scenario.handle("shop-valkey").awaitMessage(PRIMARY + " belongs to somebody else", LIMIT);
            move.follow(DELETE);
            move.follow("End the pause");

            client.awaitWrites();
            assertNothingLost(client, move.clusterIp(PRIMARY), password);
        }
    }

    @Test
    void theReleaseComesBackWithItsDataFromTheCutOver() throws IOException, InterruptedException {
        String password = move.install(Chart.BITNAMI_WITHOUT_REPLICAS);

        try (OldClient client = OldClient.start(move.host(PRIMARY), password, HASTY)) {
            move.follow(KEEP, 1, 2);
            List<String> before = client.acknowledged();
            move.follow(KEEP, 3);
            move.follow(DELETE);
            move.follow("Bring back the release");

            move.run("kubectl rollout status statefulset/" + PRIMARY + " -n default", "");
            client.awaitWrites();
            assertThat(Migration.members(move.clusterIp(PRIMARY), password, client.key()))
                    .containsAll(before);
        }
    }

    @Test
    void aReleaseWithValkeyInItsNameKeepsItsAddress(Scenario scenario) throws IOException, InterruptedException {
        String password = move.installAs("shop-valkey", Chart.BITNAMI_WITHOUT_REPLICAS);
        ValkeyClusterHandle cluster = scenario.handle("shop-valkey");
        try (OldClient client = OldClient.start(move.host(PRIMARY), password, PATIENT)) {
            move.follow(KEEP, 1);
            move.run("export RELEASE=shop-valkey", "");
            move.run("kubectl apply -f shop-valkey.yaml", "created");
            cluster.awaitMessage("no pod is created, because Service shop-valkey-headless ", LIMIT);

            move.follow("The cluster has the release's name");
            move.run(Migration.commands(KEEP, 2).getLast(), "condition met");
            move.follow(KEEP, 3);
            for (String command : Migration.commands(KEEP, 4)) {
                move.run(command, "deleted");
            }

            cluster.awaitState("Active", LIMIT);
            assertMoved("a release with the cluster's name", cluster, password, client);
        }
    }

    @Test
    void aClusterWithTheReleasesNameGetsNoPod(Scenario scenario) throws IOException, InterruptedException {
        move.install(Chart.OFFICIAL);

        ValkeyClusterHandle cluster = scenario.handle("shop").create(importFrom(move.host("shop-valkey")));

        cluster.awaitMessage("Service shop-valkey ", LIMIT);
        move.run("kubectl get pods -n default -l app.kubernetes.io/managed-by=valkey-operator", "No resources found");
    }

    @Test
    void aClusterDoesNotImportFromItself(Scenario scenario) {
        ValkeyClusterHandle cluster = scenario.handle("loop").create(importFrom(move.host("loop-primary")));
        cluster.awaitMessage("names Service loop-primary, which would lead to this cluster", LIMIT);
        Patience.until(
                LIMIT, "the pod to have an address", () -> !cluster.addresses().isEmpty());

        cluster.patch(importFrom(cluster.addresses().getFirst()));

        cluster.awaitMessage("of this cluster, and a cluster can't import from itself", LIMIT);
    }

    /** Connects to the application's address, once that leads to a server that takes writes. */
    private RespConnection connect(String password) throws IOException {
        String ip = move.clusterIp(PRIMARY);
        OldClient.start(ip, password, HASTY).close();
        return RespConnection.open(ip, Door.OPEN.as("default", password), LIMIT);
    }

    private Map<String, Object> importFrom(String host) {
        return Map.of(
                "configRef",
                move.config(),
                "mode",
                "Standalone",
                "bootstrap",
                Map.of("import", Map.of("address", host + ":6379")));
    }

    /**
     * Checks that the page's steps end the pause. The old server pauses writes for an hour, and holds a patient client until it stops. So the old
     * servers must be gone, and each client must write again. The new primary is asked at its pod's address, so that no old server can answer.
     */
    private void assertMoved(String chart, ValkeyClusterHandle cluster, String password, OldClient... clients)
            throws IOException, InterruptedException {
        String oldPods =
                "pod -n default -l app.kubernetes.io/name=valkey,app.kubernetes.io/managed-by!=valkey-operator";
        move.run("kubectl wait --for=delete --timeout=120s " + oldPods + " && kubectl get " + oldPods, "No resources");
        String primary = cluster.livePods().stream()
                .filter(pod -> "primary".equals(pod.getMetadata().getLabels().get("valkey.gomomento.com/role")))
                .map(pod -> pod.getStatus().getPodIP())
                .findFirst()
                .orElseThrow();
        for (OldClient client : clients) {
            client.awaitWrites();
            assertNothingLost(client, primary, password);
            System.out.printf(
                    "The move of %s paused %s for %d ms.%n",
                    chart, client.key(), client.longestPause().toMillis());
        }
    }

    private static void assertHasVolumes(ValkeyClusterHandle cluster) {
        assertThat(cluster.livePods())
                .isNotEmpty()
                .allSatisfy(pod -> assertThat(pod.getSpec().getVolumes())
                        .anyMatch(volume -> volume.getPersistentVolumeClaim() != null));
    }

    private static void assertNothingLost(OldClient client, String server, String password) throws IOException {
        List<String> acknowledged = client.acknowledged();
        assertThat(Migration.members(server, password, client.key())).containsAll(acknowledged);
    }
}
