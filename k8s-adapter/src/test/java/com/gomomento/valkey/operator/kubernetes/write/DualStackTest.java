package com.gomomento.valkey.operator.kubernetes.write;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.cache.OtherServices;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A Service gets the family of the first range of Services, and a pod's first address has that of its Kubernetes node. They may differ. */
class DualStackTest {
    private static final String FIRST = "orders-primary";
    private static final String TWIN = "orders-primary-dual-stack";

    private final ClusterDeclaration owner = Fixtures.declaration();
    private final Mirror mirror = new Mirror();
    private final Map<String, KubeObject> stored = new ConcurrentHashMap<>();
    private final AtomicInteger versions = new AtomicInteger();
    private volatile String refused = "";

    @BeforeEach
    void addPods() {
        for (int pod = 1; pod <= 2; pod++) {
            see(
                    ResourceKind.POD,
                    "orders-" + pod,
                    Map.of(
                            "status",
                            Map.of(
                                    "podIP",
                                    "10.0.0." + pod,
                                    "podIPs",
                                    List.of(Map.of("ip", "10.0.0." + pod), Map.of("ip", "fd00::" + pod)))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"IPv6", "IPv4 IPv6"})
    void aServiceWithTheSecondFamilyFollowsThePrimary(String families) throws IOException {
        service(families.split(" "));
        write(slice(1));
        assertThat(addresses(TWIN)).containsExactly("fd00::1");
        assertThat(object(TWIN).text("addressType")).contains("IPv6");
        assertThat(object(TWIN).labels()).containsEntry("kubernetes.io/service-name", FIRST);

        write(slice(1).emptied());
        assertThat(addresses(TWIN)).isEmpty();

        write(slice(2));
        assertThat(addresses(TWIN)).containsExactly("fd00::2");
        assertThat(mirror.clientObjects(owner).slices(ServiceName.PRIMARY)).containsExactly(slice(2));
        assertThat(seen().intact()).isTrue();

        run(new ClientAction.Delete(slice(2), seen().uid()));
        assertThat(stored).isEmpty();
    }

    @Test
    void theTwinComesOnlyWhenTheServiceGetsTheSecondFamily() throws IOException {
        service("IPv4");
        write(slice(1));
        assertThat(stored).containsOnlyKeys(FIRST);
        assertThat(seen().intact()).isTrue();

        service("IPv4", "IPv6");
        assertThat(seen().intact()).isFalse();
        write(slice(1));
        assertThat(addresses(TWIN)).containsExactly("fd00::1");
    }

    @Test
    void aRefusedTwinIsReportedAndStaysAGap() throws IOException {
        service("IPv6");
        write(slice(1));
        refused = TWIN;

        assertThat(write(slice(2))).isInstanceOf(ActionResult.Rejected.class);
        assertThat(seen().intact()).isFalse();
    }

    @Test
    void aLatePlanDoesNotLeadTheTwinBackToAnEarlierPrimary() throws IOException {
        service("IPv6");
        write(slice(1));
        ClientAction late = new ClientAction.Write(slice(1), mirror.clientObjects(owner));
        write(slice(2));

        run(late);

        assertThat(addresses(TWIN)).containsExactly("fd00::2");
    }

    @Test
    void aServerThatOutlivesItsPodKeepsItsAddress() throws IOException {
        service("IPv6");
        write(slice(1));

        mirror.pods.knownGone(new ObjectName("shop", "orders-1"), "uid-orders-1", System.nanoTime());

        assertThat(mirror.pod(owner, new NodeName("orders-1"))).isEmpty();
        assertThat(seen().intact()).isTrue();
    }

    private static ClientObject.EndpointSlice slice(int pod) {
        return new ClientObject.EndpointSlice(
                ServiceName.PRIMARY,
                ClientObject.Service.CLIENT_PORT,
                new TreeMap<>(Map.of(new NodeName("orders-" + pod), "10.0.0." + pod)),
                Optional.empty());
    }

    private ClientObjects.Seen seen() {
        return mirror.clientObjects(owner).like(slice(1)).orElseThrow();
    }

    private KubeObject object(String name) {
        return Optional.ofNullable(stored.get(name)).orElseThrow();
    }

    private List<String> addresses(String name) {
        return object(name).objects("endpoints").stream()
                .flatMap(endpoint -> endpoint.words("addresses").stream())
                .toList();
    }

    private void service(String... families) {
        see(ResourceKind.SERVICE, FIRST, Map.of("spec", Map.of("type", "ClusterIP", "ipFamilies", List.of(families))));
    }

    private void see(ResourceKind kind, String name, Map<String, Object> content) {
        Map<String, Object> labels = new TreeMap<>(Markers.labels(owner.key()));
        labels.put(Markers.SHARD, "0");
        mirror.of(kind).written(versioned(kind, name, content, Map.of("labels", labels)), System.nanoTime());
    }

    private KubeObject versioned(
            ResourceKind kind, String name, Map<String, Object> content, Map<String, Object> metadata) {
        Map<String, Object> object = OwnedObjects.object(kind, owner, new ObjectName("shop", name), content);
        OwnedObjects.metadata(object).putAll(metadata);
        OwnedObjects.metadata(object)
                .putAll(Map.of("uid", "uid-" + name, "resourceVersion", Integer.toString(versions.incrementAndGet())));
        return new KubeObject(object);
    }

    private ActionResult write(ClientObject slice) throws IOException {
        return run(new ClientAction.Write(slice, mirror.clientObjects(owner)));
    }

    private ActionResult run(ClientAction action) throws IOException {
        try (FakeApiServer server = new FakeApiServer(this::answer);
                ApiServer api = new ApiServer(server.config(), CallTimeouts.USUAL)) {
            return new ClientWriter(new OwnedWriter(api, mirror), mirror, new OtherServices(api, mirror))
                    .run(owner, action);
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        KubeObject body = new KubeObject(Json.read(exchange.getRequestBody().readAllBytes()));
        String name = body.metadata()
                .text("name")
                .orElse(exchange.getRequestURI().getPath().replaceFirst(".*/", ""));
        if (name.equals(refused)) {
            FakeApiServer.json(exchange, 403, FakeApiServer.status(403, "Forbidden", "a policy refuses it"));
        } else if (exchange.getRequestMethod().equals("DELETE")) {
            stored.remove(name);
            FakeApiServer.json(exchange, 200, "{}");
        } else if (stored.containsKey(name) && !object(name).resourceVersion().equals(body.resourceVersion())) {
            FakeApiServer.json(exchange, 409, FakeApiServer.status(409, "Conflict", "it has another version"));
        } else {
            stored.put(
                    name,
                    versioned(
                            ResourceKind.ENDPOINT_SLICE,
                            name,
                            body.fields(),
                            body.metadata().fields()));
            FakeApiServer.json(exchange, 200, Json.text(object(name).fields()));
        }
    }
}
