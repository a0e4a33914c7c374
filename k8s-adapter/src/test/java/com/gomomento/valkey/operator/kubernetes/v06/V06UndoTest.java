package com.gomomento.valkey.operator.kubernetes.v06;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** What the undo of an adoption leaves in the status. In a merge patch, a null removes a field, and a field that is not named stays. */
class V06UndoTest {
    private static final ClusterDeclaration OWNER = Fixtures.declaration();
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Without it, Momento's operator might shrink the cluster to {@code spec.shards}. */
    @Test
    void desiredShardsIsAllThatStaysOfTheAutoscalersStatus() throws IOException {
        String patch = undo(Map.of("desiredShards", 5, "shards", 5, "lastScaleTime", "2026-11-30T12:00:00Z"));

        assertThat(patch).contains("\"autoscaling\":{\"lastScaleTime\":null,\"shards\":null}");
    }

    @Test
    void withoutDesiredShardsNothingOfItStays() throws IOException {
        assertThat(undo(Map.of("shards", 5))).contains("\"autoscaling\":null");
    }

    /** Returns the patch of the status as text, because {@link Json#read} drops nulls. The cluster has no Service and no ValkeyNode. */
    private static String undo(Map<String, Object> autoscaling) throws IOException {
        Map<String, Object> metadata = Map.of(
                "namespace", OWNER.key().namespace(),
                "name", OWNER.key().name(),
                "uid", OWNER.uid(),
                "generation", 1,
                "resourceVersion", "1",
                "annotations", Map.of(Markers.GOING_BACK, "1"));
        String cluster = Json.text(Map.of(
                "metadata", metadata, "spec", Map.of("shards", 1), "status", Map.of("autoscaling", autoscaling)));
        AtomicReference<String> patch = new AtomicReference<>("");
        try (FakeApiServer server = new FakeApiServer(exchange -> {
                    String path = exchange.getRequestURI().getPath();
                    if (path.endsWith("/status")) {
                        patch.set(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                    }
                    if (path.contains("/valkeyclusters/")) {
                        FakeApiServer.json(exchange, 200, cluster);
                    } else if (path.endsWith("/valkeynodes")) {
                        FakeApiServer.json(exchange, 200, FakeApiServer.list(1));
                    } else {
                        FakeApiServer.json(exchange, 404, "{\"details\": {\"name\": \"orders\"}}");
                    }
                });
                ApiServer api = new ApiServer(server.config(), new CallTimeouts(LIMIT, LIMIT, LIMIT, LIMIT))) {
            assertThat(new V06Undo(new V06Calls(api), new Mirror()).restore(OWNER))
                    .isEqualTo(new ActionResult.Applied());
        }
        return Objects.requireNonNull(patch.get());
    }
}
