package com.gomomento.valkey.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Obscured;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import com.gomomento.valkey.operator.kubernetes.cache.Budgets;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A cluster gets all of its claims or no list, because a shard whose claim is missing would start empty. */
class VolumeListTest {

    private static final String STORAGE = ", \"storage\": {\"size\": \"1Gi\"}";

    private static final String REFILLS =
            ", \"backup\": {\"onShardLoss\": \"Restore\", \"store\": {\"volume\": {\"claimName\": \"b\"}}}";

    /** Objects by the plural of their kind, and by their name. */
    private final Map<String, Map<String, String>> objects = new ConcurrentHashMap<>();

    private final List<String> wakes = new CopyOnWriteArrayList<>();
    private volatile String forbidden = "unlisted";
    private final Mirror mirror = new Mirror(new Budgets(12 << 20));
    private final FakeApiServer server = new FakeApiServer(this::answer);
    private final Fabric8KubernetesPort port =
            Fabric8KubernetesPort.connect(server.config(), _ -> {}, InstantSource.system(), CallTimeouts.USUAL, mirror);

    VolumeListTest() throws IOException {}

    @AfterEach
    void close() {
        port.close();
        server.close();
    }

    @Test
    void claimsAreFoundByTheNameInTheirLabels() throws Exception {
        cluster("orders", STORAGE);
        claim("mine", "orders", "0", "");
        claim("other", "carts", "0", "");
        put("persistentvolumeclaims", "backups", ", \"labels\": {\"app.kubernetes.io/instance\": \"orders\"}}");
        start();

        assertThat(present("orders").view().volumes().volumes()).containsOnlyKeys("mine");
    }

    @Test
    void theOperatorStartsWithoutTheRightOnClaimsAndWakesClustersOnceItHasIt() throws Exception {
        forbidden = "persistentvolumeclaims";
        cluster("orders", STORAGE);
        start();
        assertThat(present("orders").view().details().volumes()).isEmpty();

        forbidden = "nothing";
        await(() -> wakes.size() == 2);
        assertThat(present("orders").view().details().volumes()).contains(VolumeView.NONE);
    }

    @Test
    void aClaimThatCannotBeReadHaltsOnlyAClusterWithVolumes() throws Exception {
        cluster("orders", STORAGE);
        cluster("carts", "");
        claim("a", "orders", "first", "");
        claim("b", "carts", "first", "");
        start();

        assertThat(reason("orders")).startsWith("PersistentVolumeClaim a: label valkey.gomomento.com/shard is first");
        assertThat(present("carts").view().details().volumes()).isEmpty();
    }

    @Test
    void aClaimWithoutRoomHaltsItsClusterAndALaterOneOfThatName() throws Exception {
        cluster("orders", STORAGE);
        cluster("carts", STORAGE);
        for (int i = 0; i < 8; i++) {
            claim("large-" + i, "orders", "0", "x".repeat(200_000));
        }
        start();
        assertThat(reason("orders")).contains("have used up");
        assertThat(present("carts").view().details().volumes()).isPresent();

        String successor =
                Objects.requireNonNull(all("valkeyclusters").get("orders")).replace("uid-of-", "second-");
        mirror.clusters.observed(
                mirror.clusters.read(new KubeObject(Json.read(successor.getBytes(StandardCharsets.UTF_8)))));
        assertThat(reason("orders")).contains("have used up");
    }

    @Test
    void onlyAnUnfinishedPodOfAnotherOwnerIsAStranger() throws Exception {
        cluster("orders", STORAGE);
        for (String name : List.of("own", "ended", "old")) {
            claim(name, "orders", "0", "");
        }
        pod("own", "uid-of-orders", "Running");
        pod("ended", "earlier", "Failed");
        pod("old", "earlier", "Running");
        start();

        assertThat(present("orders").view().volumes().volumes().values())
                .flatMap(volume -> volume.stranger().stream().toList())
                .containsExactly("orders-old");
    }

    @Test
    void aMembersClaimIsNotTakenForGoneUnlessTheApiServerSaysSo() throws Exception {
        cluster("orders", "");
        pod("unlisted", "uid-of-orders", "Failed");
        start();

        assertThat(reason("orders")).startsWith("PersistentVolumeClaim unlisted can't be read");
    }

    @Test
    void aRefreshFindsTheClaimsAndBackupsThatTheWatchesHaveNotReported() throws Exception {
        cluster("orders", STORAGE + REFILLS);
        start();
        ClusterDeclaration cluster = present("orders").declaration();
        claim("late", "orders", "0", "");
        backup("nightly");

        assertThat(port.refresh(cluster)).isTrue();
        assertThat(present("orders").view().volumes().volumes()).containsOnlyKeys("late");
        assertThat(mirror.backupsOf(cluster.key())).hasSize(1);

        forbidden = "persistentvolumeclaims";
        assertThat(port.refresh(cluster)).isFalse();
    }

    @Test
    void backupsWithoutRoomFailNoRefresh() throws Exception {
        cluster("orders", REFILLS);
        start();
        ClusterDeclaration cluster = present("orders").declaration();
        for (int i = 0; i < 1100; i++) {
            backup("hourly-" + i);
        }

        assertThat(port.refresh(cluster)).isTrue();
        assertThat(mirror.backupsOf(cluster.key())).hasSizeBetween(1, 1099);
    }

    @Test
    void backupsThatWereNeverListedFailNoRefresh() throws Exception {
        forbidden = "valkeybackups";
        cluster("orders", REFILLS);
        start();

        assertThat(present("orders").view().details().backups()).isEmpty();
        assertThat(port.refresh(present("orders").declaration())).isTrue();
    }

    @Test
    void theInputsAreConfirmedAfterTheRightOnBackupsWasWithdrawn() throws Exception {
        cluster("orders", REFILLS);
        start();
        ClusterDeclaration cluster = present("orders").declaration();
        forbidden = "valkeybackups";

        assertThat(port.refresh(cluster)).isFalse();
        assertThat(port.refreshInputs(cluster)).isTrue();
    }

    @Test
    void aSecretThatMayNotBeReadHidesNoClaim() throws Exception {
        forbidden = "certificate";
        cluster("orders", STORAGE + ", \"tls\": {\"secretRef\": \"certificate\"}");
        claim("mine", "orders", "0", "");
        start();

        assertThat(present("orders").view().volumes().volumes()).containsOnlyKeys("mine");
        assertThat(present("orders")
                        .catalog()
                        .tenant()
                        .unreadSecret("certificate")
                        .orElseThrow())
                .startsWith("Secret certificate could not be read: ");
    }

    private void backup(String name) {
        put(
                "valkeybackups",
                name,
                ", \"creationTimestamp\": \"2026-11-30T12:00:00Z\"}, \"spec\": {\"clusterRef\": \"orders\"}");
    }

    private void start() throws InterruptedException {
        port.start((key, _) -> wakes.add(key.name()));
        assertThat(port.awaitSynced(Duration.ofMinutes(1))).isTrue();
    }

    private Present present(String name) {
        return (Present) port.observe(new ClusterKey("shop", name));
    }

    private String reason(String name) {
        return ((Obscured) port.observe(new ClusterKey("shop", name))).reason();
    }

    private void cluster(String name, String spec) {
        put("valkeyclusters", name, "}, \"spec\": {\"configRef\": \"small\", \"shards\": 1" + spec + "}");
    }

    private void claim(String name, String cluster, String shard, String note) {
        put("persistentvolumeclaims", name, """
                , "labels": {"app.kubernetes.io/instance": "%s", "valkey.gomomento.com/shard": "%s"},
                "annotations": {"valkey.gomomento.com/note": "%s"}}""".formatted(cluster, shard, note));
    }

    private void pod(String claim, String owner, String phase) {
        put("pods", "orders-" + claim, """
                , "labels": {"valkey.gomomento.com/shard": "0"}, "ownerReferences": [{"kind": "ValkeyCluster",
                "apiVersion": "valkey.gomomento.com/v1alpha1", "name": "orders", "uid": "%s", "controller": true}]},
                "spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "%s"}}]},
                "status": {"phase": "%s"}""".formatted(owner, claim, phase));
    }

    /** {@code rest} closes the metadata. */
    private void put(String plural, String name, String rest) {
        all(plural)
                .put(
                        name,
                        "{\"metadata\": {\"namespace\": \"shop\", \"name\": \"%s\", \"uid\": \"uid-of-%s\", \"resourceVersion\": \"1\"%s}"
                                .formatted(name, name, rest));
    }

    private Map<String, String> all(String plural) {
        return objects.computeIfAbsent(plural, _ -> new ConcurrentHashMap<>());
    }

    /** Watches stay silent. */
    private void answer(HttpExchange exchange) throws IOException, InterruptedException {
        String last = exchange.getRequestURI().getPath().replaceAll(".*/", "");
        boolean movers = String.valueOf(exchange.getRequestURI().getQuery()).contains(ResourceKind.MOVER_LABEL);
        if (FakeApiServer.isWatch(exchange)) {
            FakeApiServer.stream(exchange);
            Thread.sleep(Duration.ofMinutes(5));
        } else if (last.equals(forbidden)) {
            FakeApiServer.json(exchange, 403, FakeApiServer.status(403, "Forbidden", "no right on claims"));
        } else if (all("valkeyclusters").containsKey(last)) {
            FakeApiServer.json(exchange, 200, all("valkeyclusters").getOrDefault(last, ""));
        } else if (last.equals("small") || last.startsWith("orders-")) {
            FakeApiServer.json(exchange, 404, "{\"details\": {\"name\": \"small\"}}");
        } else {
            String[] items = movers ? new String[0] : all(last).values().toArray(String[]::new);
            FakeApiServer.json(exchange, 200, FakeApiServer.list(5, items));
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("gave up waiting").isLessThan(end);
            Thread.sleep(20);
        }
    }
}
