package com.gomomento.valkey.operator.kubernetes.cache;

import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.json;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.status;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import com.gomomento.valkey.operator.kubernetes.Fixtures;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member looks lost if its ValkeyNode names a pod that is missing. A watch that lags must not be the reason. */
class LatePodsTest {

    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final String POD = "orders-1a2b3";

    private final Mirror mirror = new Mirror();
    private final AtomicInteger looks = new AtomicInteger();
    private final FakeApiServer server;
    private final ApiServer api;
    private final ClusterObserver observer;
    private volatile FakeApiServer.Script pod = exchange -> json(exchange, 200, pod("u1"));

    LatePodsTest() throws IOException {
        server = new FakeApiServer(exchange -> {
            if (exchange.getRequestURI().getPath().endsWith("/pods/" + POD)) {
                looks.incrementAndGet();
                pod.answer(exchange);
            } else {
                json(exchange, 404, """
                        {"kind": "Status", "message": "is not here", "details": {"name": "production"}}""");
            }
        });
        api = new ApiServer(server.config(), new CallTimeouts(LIMIT, LIMIT, LIMIT, LIMIT));
        observer = new ClusterObserver(mirror, api, new KnownCredentials());
        mirror.clusters.written(
                new KubeObject(Map.of(
                        "metadata",
                        Map.of("namespace", "shop", "name", "orders", "uid", "c1", "resourceVersion", "1"),
                        "spec",
                        Map.of("configRef", "production", "shards", 1L, "replicasPerShard", 0L))),
                System.nanoTime());
        Map<String, Object> owner = Map.of(
                "kind", "ValkeyCluster",
                "apiVersion", "valkey.gomomento.com/v1alpha1",
                "name", "orders",
                "uid", "c1",
                "controller", true);
        mirror.nodes.written(
                new KubeObject(Map.of(
                        "metadata",
                        Map.of(
                                "namespace", "shop",
                                "name", POD,
                                "uid", "n1",
                                "resourceVersion", "3",
                                "ownerReferences", List.of(owner)),
                        "spec",
                        Map.of("clusterName", "orders", "shard", 0L, "ordinal", 0L),
                        "status",
                        Map.of("podUID", "u1"))),
                System.nanoTime());
    }

    @AfterEach
    void close() {
        api.close();
        server.close();
    }

    @Test
    void aPodThatItsWatchHasNotReportedYetIsThere() {
        assertThat(podUids()).containsExactly("u1");
    }

    @Test
    void anotherPodOfThatNameIsLeftToTheWatch() {
        pod = exchange -> json(exchange, 200, pod("u2"));

        assertThat(podUids()).isEmpty();
    }

    @Test
    void nobodyIsAskedForAPodWhoseDeletionWasSeen() {
        mirror.pods.observedGone(new ObjectName("shop", POD), "u1", System.nanoTime());

        assertThat(podUids()).isEmpty();
        assertThat(looks).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {403, 404})
    void aPodIsAskedForOnce(int code) {
        pod = exchange -> json(exchange, code, status(code, "No", "not here"));

        assertThat(podUids()).isEmpty();
        assertThat(podUids()).isEmpty();
        assertThat(looks).hasValue(1);
    }

    private List<String> podUids() {
        return ((Present) observer.observe(Fixtures.KEY))
                .view().pods().values().stream().map(PodView::uid).toList();
    }

    private static String pod(String uid) {
        return """
                {"kind": "Pod", "metadata": {"namespace": "shop", "name": "%s", "uid": "%s", "resourceVersion": "2",
                 "labels": {"valkey.gomomento.com/shard": "0"},
                 "ownerReferences": [{"kind": "ValkeyCluster", "apiVersion": "valkey.gomomento.com/v1alpha1",
                 "name": "orders", "uid": "c1", "controller": true}]}}""".formatted(POD, uid);
    }
}
