package com.gomomento.valkey.operator.kubernetes.write;

import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.event;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.isWatch;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.json;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.list;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.status;
import static com.gomomento.valkey.operator.kubernetes.FakeApiServer.stream;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.kubernetes.FakeApiServer;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.CallTimeouts;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.watch.Watches;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A pod that disappears from the mirror is replaced while its server may still run. So it is removed only if the API
 * server says that it is gone.
 */
class StrayPodsTest {

    private static final CallTimeouts QUICK = new CallTimeouts(
            Duration.ofSeconds(2), Duration.ofSeconds(5), Duration.ofSeconds(60), Duration.ofSeconds(1));
    private static final long FOR_EVER = Duration.ofMinutes(5).toMillis();
    private static final ObjectName NAME = new ObjectName("shop", "orders-1a2b3");
    private static final String GONE = """
            {"kind": "Status", "message": "is not here", "details": {"name": "orders-1a2b3"}}""";

    private final Mirror mirror = new Mirror();
    private final List<String> wakes = new CopyOnWriteArrayList<>();
    private final CountDownLatch synced = new CountDownLatch(1);
    private final AtomicInteger looks = new AtomicInteger();
    private final AtomicInteger patches = new AtomicInteger();

    /** The event that the watch of pods sends after the first list. */
    private volatile String news = event("DELETED", pod(7, false));

    /** The pods in the first list. */
    private volatile String listed = pod(4, true);

    @ParameterizedTest
    @ValueSource(ints = {403, 429, 503})
    void aPodWithoutItsLabelStaysWhileItCanNotBeRead(int code) throws Exception {
        watching(
                exchange -> {
                    if (looks.get() == 1) {
                        json(exchange, code, status(code, "Busy", "not now"));
                    } else {
                        assertThat(mirror.pods.get(NAME)).isPresent();
                        json(exchange, 200, pod(8, patches.get() > 0));
                    }
                },
                () -> {
                    await(() -> patches.get() == 1);
                    assertThat(mirror.pods.get(NAME)).isPresent();
                });
    }

    @Test
    void itStaysWhileItsLabelCanNotBeRestored() throws Exception {
        watching(
                exchange -> {
                    if (exchange.getRequestMethod().equals("PATCH") && patches.get() == 1) {
                        json(exchange, 403, status(403, "Forbidden", "denied by a webhook"));
                    } else {
                        json(exchange, 200, pod(8, patches.get() > 1));
                    }
                },
                () -> {
                    await(() -> patches.get() == 2);
                    assertThat(mirror.pods.get(NAME)).isPresent();
                });
    }

    @Test
    void itIsFoundWhenItLostItsLabelWhileTheWatchWasDown() throws Exception {
        news = event("ERROR", status(410, "Expired", "too old resource version"));
        watching(exchange -> json(exchange, 200, pod(8, patches.get() > 0)), () -> {
            await(() -> patches.get() == 1);
            assertThat(mirror.pods.get(NAME)).isPresent();
        });
    }

    /** No cluster may be observed before it is known whether a recorded pod exists. */
    @Test
    void theStartWaitsUntilItIsKnownWhetherThePodExists() throws Exception {
        listed = "";
        watching(
                exchange -> {
                    if (looks.get() == 1) {
                        json(exchange, 503, status(503, "ServiceUnavailable", "not now"));
                    } else {
                        json(exchange, 200, pod(8, patches.get() > 0));
                    }
                },
                () -> assertThat(mirror.pods.get(NAME)).isPresent());
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETED", "ERROR"})
    void aPodThatIsGoneIsRemovedAndItsClusterIsWoken(String type) throws Exception {
        news = event(type, type.equals("ERROR") ? status(410, "Expired", "too old resource version") : pod(7, true));
        watching(exchange -> json(exchange, 404, GONE), () -> {
            await(() -> !wakes.isEmpty());
            assertThat(wakes).containsExactly("orders: related object updated: Pod.v1./orders-1a2b3.shop");
            assertThat(mirror.pods.get(NAME)).isEmpty();
        });
    }

    private interface Check {
        void run() throws Exception;
    }

    /** Runs all watches; {@code onePod} answers requests for the pod itself. */
    private void watching(FakeApiServer.Script onePod, Check check) throws Exception {
        AtomicInteger lists = new AtomicInteger();
        AtomicInteger watches = new AtomicInteger();
        FakeApiServer.Script script = exchange -> {
            String path = exchange.getRequestURI().getPath();
            if (path.endsWith("/" + NAME.name())) {
                if (String.valueOf(exchange.getRequestURI().getQuery()).contains("dryRun")) {
                    json(exchange, 200, pod(8, true));
                    return;
                }
                (exchange.getRequestMethod().equals("PATCH") ? patches : looks).incrementAndGet();
                onePod.answer(exchange);
            } else if (!path.equals(ResourceKind.POD.path())
                    || exchange.getRequestURI().getQuery().contains(ResourceKind.MOVER_LABEL)) {
                others(exchange);
            } else if (!isWatch(exchange)) {
                json(exchange, 200, lists.incrementAndGet() == 1 ? list(5, listed) : list(50));
            } else if (watches.incrementAndGet() == 1 && !listed.isEmpty()) {
                synced.await();
                stream(exchange, news);
                Thread.sleep(FOR_EVER);
            } else {
                hold(exchange);
            }
        };
        try (FakeApiServer server = new FakeApiServer(script);
                ApiServer api = new ApiServer(server.config(), QUICK);
                Watches all = new Watches(
                        api, mirror, new OwnedWriter(api, mirror), _ -> {}, InstantSource.system(), QUICK)) {
            all.start((key, reason) -> wakes.add(key.name() + ": " + reason));
            assertThat(all.awaitSynced(Duration.ofSeconds(30))).isTrue();
            synced.countDown();
            check.run();
        }
    }

    /** Answers for the other kinds: there is only the pod's ValkeyNode. */
    private static void others(HttpExchange exchange) throws IOException, InterruptedException {
        if (isWatch(exchange)) {
            hold(exchange);
        } else if (exchange.getRequestURI().getPath().equals(ResourceKind.NODE.path())) {
            json(exchange, 200, list(5, """
                    {"metadata": {"namespace": "shop", "name": "orders-1a2b3", "uid": "n1", "resourceVersion": "3"},
                     "spec": {"cluster": "orders", "shard": 0, "ordinal": 0}, "status": {"podUID": "u1"}}"""));
        } else {
            json(exchange, 200, list(5));
        }
    }

    private static void hold(HttpExchange exchange) throws IOException, InterruptedException {
        stream(exchange);
        Thread.sleep(FOR_EVER);
    }

    private static String pod(int version, boolean labelled) {
        return """
                {"kind": "Pod", "metadata": {"namespace": "shop", "name": "orders-1a2b3", "uid": "u1",\
                 "resourceVersion": "%d", "labels": {%s}, "ownerReferences": [{"kind": "ValkeyCluster",\
                 "apiVersion": "valkey.gomomento.com/v1alpha1", "name": "orders", "uid": "c1", "controller": true}]}}""".formatted(version, labelled ? "\"app.kubernetes.io/managed-by\": \"valkey-operator\"" : "");
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("gave up waiting").isLessThan(end);
            Thread.sleep(20);
        }
    }
}
