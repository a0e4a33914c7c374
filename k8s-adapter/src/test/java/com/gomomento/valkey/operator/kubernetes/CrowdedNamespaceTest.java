package com.gomomento.valkey.operator.kubernetes;

import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.isWatch;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.json;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.list;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.stream;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Obscured;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Snapshot;
import com.gomomento.valkey.operator.kubernetes.cache.Budgets;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.cache.MirrorAdmission;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.watch.ReferencedSecrets;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The budgets of the shipped heap. What exceeds them affects one cluster or one namespace, and is never taken for absent. */
class CrowdedNamespaceTest {

    private static final CallTimeouts QUICK = new CallTimeouts(
            Duration.ofSeconds(20), Duration.ofSeconds(60), Duration.ofSeconds(1), Duration.ofMinutes(5));
    private static final String GROUP = "/apis/valkey.gomomento.com/v1alpha1";

    /** Objects by their path. */
    private final Map<String, String> objects = new ConcurrentSkipListMap<>();

    private final List<String> patches = new CopyOnWriteArrayList<>();
    private final Set<String> watchedSecrets = ConcurrentHashMap.newKeySet();
    private final Mirror mirror = new Mirror(new Budgets(192 << 20));
    private final FakeApiServer server = new FakeApiServer(this::answer);
    private final Fabric8KubernetesPort port =
            Fabric8KubernetesPort.connect(server.config(), _ -> {}, InstantSource.system(), QUICK, mirror);

    CrowdedNamespaceTest() throws IOException {}

    @AfterEach
    void close() {
        port.close();
        server.close();
    }

    @Test
    void aClusterWithTooManyPodsIsHaltedUntilTheyAreGone() throws Exception {
        cluster("loud", "forged", "");
        cluster("loud", "beside", "");
        pods("loud", "forged", "forged", MirrorAdmission.MOST_PER_CLUSTER + 1);
        pods("loud", "real", "beside", 2);
        start();

        assertThat(observe("loud", "forged"))
                .isInstanceOfSatisfying(
                        Obscured.class,
                        halted -> assertThat(halted.reason()).contains("more than 1100 objects of the kind Pod"));
        assertThat(present("loud", "beside").view().pods()).hasSize(2);

        ObjectName first = new ObjectName("loud", "forged-0");
        objects.remove(ResourceKind.POD.path(first));
        mirror.pods.observedGone(first, "forged-0", System.nanoTime());
        await(() -> observe("loud", "forged") instanceof Present);
        assertThat(present("loud", "forged").view().pods()).hasSize(MirrorAdmission.MOST_PER_CLUSTER);
    }

    @Test
    void podsOfNoClusterHaltNoneThatIsKnownAndOneThatComesLateWaitsForItsOwn() throws Exception {
        cluster("loud", "beside", "");
        pods("loud", "a-junk", "nobody", 1_000);
        pods("loud", "late", "late", 3);
        pods("loud", "real", "beside", 2);
        start();
        assertThat(present("loud", "beside").view().pods()).hasSize(2);
        assertThat(mirror.pods.ownedBy("loud", "late")).isEmpty();

        cluster("loud", "late", "");
        try (ApiServer api = new ApiServer(server.config(), QUICK)) {
            mirror.clusters.reread(api, new ObjectName("loud", "late"));
        }
        await(() -> observe("loud", "late") instanceof Present);
        assertThat(present("loud", "late").view().pods()).hasSize(3);
    }

    @Test
    void backupsWithoutRoomAreToldHaltNoClusterAndAreReadOnceThereIsRoom() throws Exception {
        cluster("loud", "orders", "");
        put(ResourceKind.BACKUP, "loud", "nightly", 1, "}, \"spec\": {\"clusterRef\": \"orders\"}");
        Budgets.Charge earlier = new Budgets.Charge(new Budgets.Account("loud", Budgets.Purpose.OTHERS, ""), 4 << 20);
        mirror.memory.force(earlier);
        start();
        Supplier<ActionResult> create = () -> port.backups()
                .orElseThrow()
                .run(present("loud", "orders").declaration(), new BackupAction.Create("nightly"));

        assertThat(create.get())
                .isInstanceOfSatisfying(
                        ActionResult.Rejected.class,
                        refused -> assertThat(refused.reason()).contains("spec.backup.retention"));
        mirror.memory.release(earlier);
        await(() -> !mirror.backups.in("loud").isEmpty());
        assertThat(create.get()).isInstanceOf(ActionResult.AlreadyDone.class);
    }

    @Test
    void aPodInAnotherNamespaceIsNoMember() throws Exception {
        cluster("shop", "orders", "");
        pods("loud", "intruder", "orders", 1);
        start();

        assertThat(present("shop", "orders").view().pods()).isEmpty();
    }

    @Test
    void clustersPastTheBudgetAreToldAndOtherNamespacesAreKept() throws Exception {
        IntStream.range(10, 50).forEach(i -> cluster("loud", "wide-" + i, ", \"replicasPerShard\": 499"));
        cluster("shop", "orders", ", \"replicasPerShard\": 499");
        pods("shop", "orders", "orders", 1_000);
        start();

        assertThat(mirror.clusters.in("loud")).hasSizeBetween(20, 25);
        assertThat(present("shop", "orders").view().pods()).hasSize(1_000);
        await(() -> patches.stream()
                .anyMatch(patch -> patch.contains("wide-49/status")
                        && patch.contains("the objects of namespace loud have used up their 32 MiB")));
    }

    @Test
    void aClusterThatOutgrowsItsNamespaceStaysAndIsHaltedUntilThereIsRoom() throws Exception {
        cluster("loud", "a-growing", "");
        start();
        Budgets.Charge others = new Budgets.Charge(new Budgets.Account("loud", Budgets.Purpose.OTHERS, ""), 32 << 20);
        mirror.memory.force(others);
        put(ResourceKind.CLUSTER, "loud", "a-growing", 2, "}, \"spec\": {\"configRef\": \"small\", \"shards\": 500}");
        port.refresh(present("loud", "a-growing").declaration());

        assertThat(observe("loud", "a-growing"))
                .isInstanceOfSatisfying(
                        Obscured.class, halted -> assertThat(halted.reason()).contains("namespace loud"));
        mirror.memory.release(others);
        await(() -> observe("loud", "a-growing") instanceof Present);
        assertThat(present("loud", "a-growing").declaration().shards()).isEqualTo(500);
    }

    /** Steps remember passwords after their Secret is deleted. Otherwise a tenant could fill the heap one Secret after the other. */
    @Test
    void whatStepsRememberIsBookedUntilItsClusterIsGone() {
        String password = "YWFh".repeat(200_000);
        int kept = 0;
        for (int i = 0; i < 30; i++) {
            kept += keepsAndLoses("c" + i, password) ? 1 : 0;
        }
        assertThat(kept).isBetween(10, 15);

        mirror.clusters.observedGone(new ObjectName("loud", "c0"), "c0", System.nanoTime());
        mirror.secrets.sweep();
        assertThat(keepsAndLoses("next", password)).isTrue();
    }

    private boolean keepsAndLoses(String cluster, String password) {
        ObjectName secret = Names.credentials(new ClusterKey("loud", cluster));
        mirror.clusters.written(
                new KubeObject(Map.of(
                        "metadata", Map.of("namespace", "loud", "name", cluster, "uid", cluster),
                        "spec", Map.of("configRef", "small", "shards", 1),
                        "status", Map.of("formedAt", "2026-01-01T00:00:00Z"))),
                System.nanoTime());
        Map<String, Object> owner = Map.of(
                "apiVersion",
                "valkey.gomomento.com/v1alpha1",
                "kind",
                "ValkeyCluster",
                "name",
                cluster,
                "uid",
                cluster,
                "controller",
                true);
        Optional<String> refusal = mirror.secrets.seen(
                new KubeObject(Map.of(
                        "metadata",
                                Map.of(
                                        "namespace",
                                        "loud",
                                        "name",
                                        secret.name(),
                                        "uid",
                                        secret.name(),
                                        "ownerReferences",
                                        List.of(owner)),
                        "data",
                                Map.of(
                                        Names.OPERATOR_PASSWORD_KEY,
                                        password,
                                        Names.REPLICATION_PASSWORD_KEY,
                                        password))),
                System.nanoTime());
        mirror.secrets.observedGone(secret, secret.name(), System.nanoTime());
        return refusal.isEmpty();
    }

    @Test
    void aClusterWhoseUsersAreTooLargeIsRefusedAndStillRepaired() throws Exception {
        cluster("loud", "users", ", \"acl\": [" + "{\"username\": \"a\"},".repeat(30_000) + "{}]");
        start();

        assertThat(refusal(present("loud", "users"))).startsWith("spec.acl is too large");
    }

    @Test
    void onlyNamedKeysAreKeptAndSecretsWithoutAWatchArePolled() throws Exception {
        int count = ReferencedSecrets.WATCHES_PER_NAMESPACE + 1;
        IntStream.range(0, count).forEach(i -> secret(i, "YQ==", 1));
        secret(0, "YWFh".repeat(250_000), 1);
        cluster("loud", "named", users(count));
        start();

        Present named = present("loud", "named");
        assertThat(refusal(named))
                .contains("data.password of Secret s0 is too large")
                .doesNotContain("no Secret");
        assertThat(named.catalog().secrets())
                .hasSize(count - 1)
                .allSatisfy((_, secret) -> assertThat(secret.data()).isEqualTo(Map.of("password", "a", "other", "")));
        await(() -> watchedSecrets.size() == count - 1);

        secret(count - 1, "Yg==", 2);
        await(() -> present("loud", "named").catalog().secrets().values().stream()
                .anyMatch(secret -> secret.data().containsValue("b")));
        assertThat(watchedSecrets).hasSize(count - 1);
    }

    @Test
    void aBundleOfCasIsLargerThanOtherKeysAndIsNoSecretOfTheSameName() throws Exception {
        String rest = "}, \"binaryData\": {\"jks\": \"%s\"}, \"data\": {\"ca.crt\": \"%s\"}";
        put(
                ResourceKind.CONFIG_MAP,
                "loud",
                "s0",
                1,
                rest.formatted("YWFh".repeat(80_000), "ő" + "a".repeat(500 << 10)));
        put(ResourceKind.CONFIG_MAP, "loud", "huge", 1, rest.formatted("", "a".repeat(900 << 10)));
        put(ResourceKind.SECRET, "loud", "s0", 1, rest.formatted("", "YWFh".repeat(170 << 10)));
        cluster("loud", "map", ", \"tls\": {\"secretRef\": \"s0\", \"caConfigMapRef\": {\"name\": \"s0\"}}");
        cluster("loud", "own", ", \"tls\": {\"secretRef\": \"s0\"}");
        cluster("loud", "huge", ", \"tls\": {\"secretRef\": \"s0\", \"caConfigMapRef\": {\"name\": \"huge\"}}");
        start();

        Map<String, Catalog.Secret> ofMap = present("loud", "map").catalog().secrets();
        assertThat(ofMap)
                .hasEntrySatisfying(
                        "ConfigMap/s0",
                        map -> assertThat(map.data().get("ca.crt")).hasSize((500 << 10) + 2));
        assertThat(ofMap)
                .hasEntrySatisfying("s0", secret -> assertThat(secret.data()).containsEntry("ca.crt", ""));
        assertThat(present("loud", "own").catalog().secrets())
                .hasEntrySatisfying(
                        "s0", secret -> assertThat(secret.data().get("ca.crt")).hasSize(510 << 10));
        assertThat(present("loud", "huge")
                        .catalog()
                        .tenant()
                        .unreadSecret("ConfigMap/huge")
                        .orElseThrow())
                .contains("data.ca.crt of ConfigMap huge is too large", "512 KiB for CAs");
    }

    @Test
    void aClusterKeepsOneMebibyteOfItsSecrets() throws Exception {
        IntStream.range(0, 80).forEach(i -> secret(i, "YWFh".repeat(5_000), 1));
        cluster("loud", "named", users(80));
        start();

        Present named = present("loud", "named");
        assertThat(named.catalog().secrets()).hasSizeBetween(60, 70);
        assertThat(refusal(named)).contains("more than 1 MiB").doesNotContain("no Secret");
    }

    @Test
    void withoutTheRightOnNamespacesASelectorRefuses() throws Exception {
        objects.put(GROUP + "/valkeyconfigs/small", """
                {"metadata": {"name": "small", "uid": "k", "resourceVersion": "1"},
                 "spec": {"namespaceSelector": {"matchExpressions": [{"key": "banned", "operator": "DoesNotExist"}]}}}""");
        cluster("shop", "orders", "");
        start();

        assertThat(refusal(present("shop", "orders"))).contains("may not read the labels of namespace 'shop'");
    }

    private void start() throws InterruptedException {
        port.start((_, _) -> {});
        assertThat(port.awaitSynced(Duration.ofMinutes(1))).isTrue();
    }

    private Snapshot observe(String namespace, String name) {
        return port.observe(new ClusterKey(namespace, name));
    }

    private Present present(String namespace, String name) {
        return (Present) observe(namespace, name);
    }

    private static String refusal(Present cluster) {
        return ((Resolution.Unusable)
                        SpecResolver.resolve(cluster.declaration(), cluster.catalog(), ZoneSpread.BEST_EFFORT))
                .sentence();
    }

    private static String users(int secrets) {
        return IntStream.range(0, secrets)
                .mapToObj(i -> "{\"name\": \"s" + i + "\"}")
                .collect(Collectors.joining(
                        ",", ", \"acl\": [{\"username\": \"app\", \"passwordSecretRefs\": [", "]}]"));
    }

    private void cluster(String namespace, String name, String spec) {
        put(
                ResourceKind.CLUSTER,
                namespace,
                name,
                1,
                "}, \"spec\": {\"configRef\": \"small\", \"shards\": 1" + spec + "}");
    }

    private void secret(int index, String password, int version) {
        put(
                ResourceKind.SECRET,
                "loud",
                "s" + index,
                version,
                "}, \"data\": {\"other\": \"YQ==\", \"password\": \"" + password + "\"}");
    }

    private void pods(String namespace, String prefix, String owner, int count) {
        IntStream.range(0, count)
                .forEach(i -> put(ResourceKind.POD, namespace, prefix + "-" + i, 1, """
                , "labels": {"valkey.gomomento.com/shard": "0"}, "ownerReferences": [{"kind": "ValkeyCluster",
                "apiVersion": "valkey.gomomento.com/v1alpha1", "name": "%s", "uid": "%s", "controller": true}]}""".formatted(owner, owner)));
    }

    /** An object's UID is its name. {@code rest} closes the metadata. */
    private void put(ResourceKind kind, String namespace, String name, int version, String rest) {
        objects.put(
                kind.path(new ObjectName(namespace, name)),
                "{\"metadata\": {\"namespace\": \"%s\", \"name\": \"%s\", \"uid\": \"%s\", \"resourceVersion\": \"%d\"%s}"
                        .formatted(namespace, name, name, version, rest));
    }

    /** Watches stay silent. */
    private void answer(HttpExchange exchange) throws IOException, InterruptedException {
        String path = exchange.getRequestURI().getPath();
        String query = String.valueOf(exchange.getRequestURI().getQuery());
        String name = query.contains("metadata.name=") ? query.replaceAll(".*metadata.name=", "") : "";
        if (isWatch(exchange)) {
            if (!name.isEmpty()) {
                watchedSecrets.add(name);
            }
            stream(exchange);
            Thread.sleep(Duration.ofMinutes(5));
        } else if (exchange.getRequestMethod().equals("PATCH")) {
            patches.add(path + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            json(exchange, 200, "{}");
        } else if (exchange.getRequestMethod().equals("POST")) {
            json(exchange, 409, FakeApiServer.status(409, "AlreadyExists", "it exists"));
        } else if (objects.containsKey(path)) {
            json(exchange, 200, objects.getOrDefault(path, ""));
        } else if (path.matches("/api/v1/namespaces/[^/]+")) {
            json(exchange, 403, FakeApiServer.status(403, "Forbidden", "may not get namespaces"));
        } else if (path.endsWith("/small")) {
            json(exchange, 404, "{\"details\": {\"name\": \"small\"}}");
        } else {
            json(
                    exchange,
                    200,
                    list(
                            5,
                            path.equals(ResourceKind.SECRET.path()) || query.contains(ResourceKind.MOVER_LABEL)
                                    ? new String[0]
                                    : listed(path, name)));
        }
    }

    private String[] listed(String path, String name) {
        return objects.entrySet().stream()
                .filter(object -> name.isEmpty()
                        ? object.getKey().startsWith(path + "/")
                                || object.getKey()
                                        .replaceFirst("/namespaces/[^/]+", "")
                                        .startsWith(path + "/")
                        : object.getKey().equals(path + "/" + name))
                .map(Map.Entry::getValue)
                .toArray(String[]::new);
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + Duration.ofMinutes(1).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("gave up waiting").isLessThan(end);
            Thread.sleep(20);
        }
    }
}
