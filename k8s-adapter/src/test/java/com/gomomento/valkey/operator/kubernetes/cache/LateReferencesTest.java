package com.gomomento.valkey.operator.kubernetes.cache;

import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.json;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.status;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Snapshot;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Undecodable;
import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A reference counts as missing only if the API server says so, because a missing one makes the cluster Invalid. */
class LateReferencesTest {

    private static final CallTimeouts QUICK = new CallTimeouts(
            Duration.ofMillis(500), Duration.ofMillis(500), Duration.ofMillis(500), Duration.ofMillis(500));

    private final Mirror mirror = new Mirror();
    private final FakeApiServer server;
    private final ApiServer api;
    private final ClusterObserver observer;
    private volatile FakeApiServer.Script script = exchange -> json(exchange, 404, """
            {"kind": "Status", "message": "is not here", "details": {"name": "production"}}""");

    LateReferencesTest() throws IOException {
        server = new FakeApiServer(exchange -> script.answer(exchange));
        api = new ApiServer(server.config(), QUICK);
        observer = new ClusterObserver(mirror, api, new KnownCredentials());
    }

    @BeforeEach
    void aClusterWhoseConfigurationIsNotInTheMirror() {
        mirror.clusters.written(
                new KubeObject(Map.of(
                        "metadata",
                        Map.of(
                                "namespace", Fixtures.KEY.namespace(),
                                "name", Fixtures.KEY.name(),
                                "uid", Fixtures.declaration().uid(),
                                "resourceVersion", "1"),
                        "spec",
                        Map.of("configRef", "production", "shards", 3L, "replicasPerShard", 1L))),
                System.nanoTime());
    }

    @AfterEach
    void close() {
        api.close();
        server.close();
    }

    private Snapshot observe() {
        return observer.observe(Fixtures.KEY);
    }

    @Test
    void anObjectThatTheServerDoesNotHaveIsMissing() {
        assertThat(observe())
                .isInstanceOfSatisfying(
                        Present.class,
                        present -> assertThat(present.catalog().configs()).isEmpty());
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 429, 500, 503})
    void anErrorDoesNotMeanMissing(int code) {
        script = exchange -> json(exchange, code, status(code, "Busy", "too many requests"));

        assertThat(observe())
                .isEqualTo(new Undecodable("ValkeyConfig production could not be read: too many requests"));
    }

    @Test
    void noAnswerDoesNotMeanMissing() {
        script = _ -> Thread.sleep(Duration.ofMinutes(1));

        assertThat(observe()).isInstanceOf(Undecodable.class);
    }

    /** Otherwise nothing in such a cluster would be repaired while the API server is down. */
    @Test
    void aMissingObjectStaysMissingWhileTheServerDoesNotAnswer() {
        observe();
        script = exchange -> json(exchange, 503, status(503, "ServiceUnavailable", "starting"));

        assertThat(observe()).isInstanceOf(Present.class);
    }
}
