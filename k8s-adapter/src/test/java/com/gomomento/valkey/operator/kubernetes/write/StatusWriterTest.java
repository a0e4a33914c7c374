package com.gomomento.valkey.operator.kubernetes.write;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A new status replaces only the status it was computed from. */
class StatusWriterTest {

    private static final CallTimeouts QUICK = new CallTimeouts(
            Duration.ofSeconds(2), Duration.ofSeconds(2), Duration.ofSeconds(1), Duration.ofSeconds(1));
    private static final ClusterDeclaration OWNER = Fixtures.declaration();

    private final Mirror mirror = new Mirror();
    private final FakeApiServer server;
    private final ApiServer api;
    private final StatusWriter writer;

    /** The object in the API server. */
    private KubeObject stored = cluster(1, Map.of());

    private boolean forbidden;
    private boolean dropsSlots;
    private int patches;
    private Instant now = Instant.parse("2026-11-30T12:00:00Z");

    StatusWriterTest() throws IOException {
        server = new FakeApiServer(this::answer);
        api = new ApiServer(server.config(), QUICK);
        writer = new StatusWriter(new OwnedWriter(api, mirror), mirror, () -> now);
        mirrorSees(stored);
    }

    @AfterEach
    void close() {
        api.close();
        server.close();
    }

    private static KubeObject cluster(int version, Object status) {
        return new KubeObject(Map.of(
                "metadata",
                Map.of(
                        "namespace", OWNER.key().namespace(),
                        "name", OWNER.key().name(),
                        "uid", OWNER.uid(),
                        "generation", 1L,
                        "resourceVersion", Integer.toString(version)),
                "spec",
                Map.of("configRef", "production", "shards", 3L, "replicasPerShard", 1L),
                "status",
                status));
    }

    private void mirrorSees(KubeObject object) {
        mirror.clusters.written(object, System.nanoTime());
    }

    /** Handles a patch like the real API server: a {@code resourceVersion} in it must be the latest. */
    private void answer(HttpExchange exchange) throws IOException {
        if (exchange.getRequestMethod().equals("PATCH")) {
            patches++;
            KubeObject patch =
                    new KubeObject(Json.read(exchange.getRequestBody().readAllBytes()));
            if (forbidden) {
                FakeApiServer.json(exchange, 403, FakeApiServer.status(403, "Forbidden", "not allowed"));
                return;
            }
            if (!patch.resourceVersion().equals(stored.resourceVersion())) {
                FakeApiServer.json(
                        exchange, 409, FakeApiServer.status(409, "Conflict", "the object has been modified"));
                return;
            }
            String status = new String(Json.write(patch.at("status").fields()), StandardCharsets.UTF_8);
            stored = cluster(
                    Integer.parseInt(stored.resourceVersion()) + 1,
                    Json.read((dropsSlots ? status.replace("\"slots\":", "\"dropped\":") : status)
                            .getBytes(StandardCharsets.UTF_8)));
        }
        FakeApiServer.json(exchange, 200, new String(Json.write(stored.fields()), StandardCharsets.UTF_8));
    }

    private String message() {
        return stored.at("status").text("message").orElse("");
    }

    private static ClusterStatus status(String message) {
        return ClusterStatus.builder(ClusterState.CREATING, 1)
                .message(message)
                .desiredNodes(6)
                .version(Optional.of("9.1.2"))
                .endpoint("orders.shop.svc.cluster.local:6379")
                .build();
    }

    private ActionResult publish(Optional<ClusterStatus> observed, String message) {
        return publish(observed, status(message));
    }

    @Test
    void theFirstStatusIsWrittenAndTheSameAgainIsNot() {
        assertThat(publish(Optional.empty(), "waits")).isEqualTo(new ActionResult.Applied());
        assertThat(message()).isEqualTo("waits");
        assertThat(publish(Optional.of(status("waits")), "waits")).isEqualTo(new ActionResult.AlreadyDone());
        assertThat(publish(Optional.of(status("waits")), "works")).isEqualTo(new ActionResult.Applied());
        assertThat(message()).isEqualTo("works");
        assertThat(patches).isEqualTo(2);
    }

    /**
     * Another operator has written a status, and the watch has reported it. So the older decision must not replace it.
     */
    @Test
    void aStatusFromAnOldDecisionDoesNotReplaceANewerOneInTheMirror() {
        publish(Optional.empty(), "waits");
        publish(Optional.of(status("waits")), "is active");
        assertThat(publish(Optional.of(status("waits")), "late")).isInstanceOf(ActionResult.Rejected.class);
        assertThat(message()).isEqualTo("is active");
        assertThat(patches).isEqualTo(2);
    }

    /**
     * As above, but the watch hasn't reported the new status yet. The API server refuses the old version, and the new
     * status is read.
     */
    @Test
    void aStatusFromAnOldDecisionDoesNotReplaceANewerOneOutsideTheMirror() {
        publish(Optional.empty(), "waits");
        Map<String, Object> theirs = new TreeMap<>(stored.at("status").fields());
        theirs.put("message", "is active");
        stored = cluster(77, theirs);
        assertThat(publish(Optional.of(status("waits")), "late")).isInstanceOf(ActionResult.Rejected.class);
        assertThat(message()).isEqualTo("is active");
        assertThat(stored.resourceVersion()).isEqualTo("77");
    }

    /** Helm does not upgrade CRDs. A refusal would hold up the repair after a loss of data, which is published first. */
    @Test
    void crdsThatLackTheSlotsOfAPodDoNoHarm() {
        dropsSlots = true;
        ClusterStatus.Node node = new ClusterStatus.Node(
                new NodeName("orders-1a2b3"), new ShardId(0), Optional.empty(), Lifecycle.ACTIVE, true, "0-16383");
        ClusterStatus status = ClusterStatus.builder(ClusterState.ACTIVE, 1)
                .shards(1)
                .nodes(List.of(node))
                .readyNodes(1)
                .desiredNodes(1)
                .slotsAssigned(16384)
                .version(Optional.of("9.1.2"))
                .endpoint("orders:6379")
                .build();
        assertThat(publish(Optional.empty(), status)).isEqualTo(new ActionResult.Applied());
    }

    @Test
    void aStatusIsWrittenAlthoughTheSpecHasChanged() {
        publish(Optional.empty(), "waits");
        stored = cluster(77, stored.at("status").fields());
        assertThat(publish(Optional.of(status("waits")), "works")).isEqualTo(new ActionResult.Applied());
        assertThat(message()).isEqualTo("works");
        assertThat(stored.resourceVersion()).isEqualTo("78");
    }

    /** An earlier release wrote another selector. The core doesn't compare this field. */
    @Test
    void anOutdatedSelectorIsReplacedAlthoughNothingElseChanged() {
        publish(Optional.empty(), "waits");
        Map<String, Object> earlier = new TreeMap<>(stored.at("status").fields());
        Object selector = earlier.put("selector", "app.kubernetes.io/instance=orders");
        stored = cluster(77, earlier);
        mirrorSees(stored);
        assertThat(publish(Optional.of(status("waits")), "waits")).isEqualTo(new ActionResult.Applied());
        assertThat(stored.at("status").fields()).containsEntry("selector", selector);
        assertThat(publish(Optional.of(status("waits")), "waits")).isEqualTo(new ActionResult.AlreadyDone());
    }

    @Test
    void aRefusalForAnotherReasonIsReturned() {
        forbidden = true;
        assertThat(publish(Optional.empty(), "waits")).isEqualTo(new ActionResult.Rejected("not allowed"));
        assertThat(patches).isEqualTo(1);
    }

    @Test
    void nextStepsAloneAreWrittenOnlyNowAndThen() {
        ClusterStatus same = status("waiting");
        publish(Optional.empty(), same, "first");
        publish(Optional.of(same), same, "second");
        assertThat(stored.at("status").words("nextSteps")).containsExactly("first");

        for (int minute = 0; minute < 3; minute++) {
            now = now.plusSeconds(60);
            publish(Optional.of(same), same, "second");
        }

        assertThat(stored.at("status").words("nextSteps")).containsExactly("second");
        assertThat(patches).isEqualTo(2);
    }

    private ActionResult publish(Optional<ClusterStatus> observed, ClusterStatus status, String... nextSteps) {
        return writer.publish(OWNER, observed, status, List.of(nextSteps));
    }
}
