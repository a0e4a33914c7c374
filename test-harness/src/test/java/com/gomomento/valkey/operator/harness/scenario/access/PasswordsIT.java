package com.gomomento.valkey.operator.harness.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Door;
import com.gomomento.valkey.operator.harness.scenario.EachServerVersion;
import com.gomomento.valkey.operator.harness.scenario.HostCommand;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Manifests;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** The steps of docs/user/USERS.md under clients that write all the time, and what a real exporter makes of such changes. */
@ScenarioTest
@LeavesOperatorAlone
class PasswordsIT {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String EXPORTER = "docker.io/local/redis-exporter:1";

    @ParameterizedTest(name = "server {0}")
    @EachServerVersion
    void anOpenClusterIsClosedWithoutAFailedRequest(String version, Scenario scenario) throws IOException {
        ValkeyClusterHandle cluster = scenario.handle("shop")
                .create(Manifests.cluster(config(scenario, version, Map.of("image", EXPORTER)), 1, 0));
        cluster.awaitState("Active", LIMIT);
        String host = cluster.addresses().getFirst();
        Door operator = new Door(Optional.of(cluster.operatorLogin()), Optional.empty());
        Door app = Door.OPEN.as("app", "first");
        scenario.secret("app", Map.of("password", "first"));
        Map<String, Object> named = user(scenario, "app", Map.of("passwordSecretRefs", List.of(Map.of("name", "app"))));
        Map<String, Object> everybody = user(scenario, "default", Map.of("noPassword", true));

        try (Client scrapes = new Client(() -> scrape(host));
                RespConnection forgotten = RespConnection.open(host, Door.OPEN, LIMIT)) {
            try (Client anonymous = writing(host, Door.OPEN)) {
                users(cluster, List.of(named, everybody));
                anonymous.assertNoFailure();
            }
            try (Client loggedIn = writing(host, app)) {
                users(cluster, List.of(named));
                loggedIn.assertNoFailure();
            }
            assertThatThrownBy(() -> forgotten.call("PING")).isInstanceOf(IOException.class);
            assertThat(Door.OPEN.opens(host)).isFalse();

            Patience.until(LIMIT, "new internal passwords", () -> !operator.opens(host));
            // The servers keep only the exporter's last password, and it reads its file every 5 s.
            Patience.pause(Duration.ofSeconds(8));
            users(cluster, List.of());
            closeForClientsWithoutAUsername(scenario, cluster, host);
            scrapes.assertNoFailure();
        }
        assertThat(scenario.history().podNames()).hasSize(1);
    }

    private static void closeForClientsWithoutAUsername(Scenario scenario, ValkeyClusterHandle cluster, String host)
            throws IOException {
        Map<String, Object> fields = Map.of(
                "passwordSecretRefs",
                List.of(Map.of("name", "app")),
                "keepConnections",
                true,
                "passwordGracePeriodSeconds",
                3600);
        try (Client first = writing(host, Door.OPEN.as("default", "first"))) {
            users(cluster, List.of(user(scenario, "default", fields)));
            assertThat(Door.OPEN.opens(host)).isFalse();
            scenario.secret("app", Map.of("password", "second"));
            Patience.until(
                    LIMIT,
                    "the new password",
                    () -> Door.OPEN.as("default", "second").opens(host));
            first.assertNoFailure();
        }
        try (Client second = writing(host, Door.OPEN.as("default", "second"))) {
            Map<String, Object> shortened = user(scenario, "default", fields);
            shortened.put("passwordGracePeriodSeconds", 3);
            users(cluster, List.of(shortened));
            Patience.until(
                    LIMIT,
                    "the old password to end",
                    () -> !Door.OPEN.as("default", "first").opens(host));
            second.assertNoFailure();
        }
    }

    @Test
    void theExporterFollowsItsPasswordAndTls(Scenario scenario, @TempDir Path folder) throws Exception {
        List<TlsFiles> files = Stream.of("a", "b")
                .map(ca -> Authority.root(folder.resolve(ca))
                        .issue("shop." + scenario.namespace() + ".svc.cluster.local", Duration.ofDays(90)))
                .toList();
        scenario.secret("shop-tls", files.getFirst().data(""));
        scenario.secret("login", Map.of("password", "first"));
        Map<String, Object> spec = new HashMap<>(Manifests.cluster(
                config(
                        scenario,
                        Scenario.SERVER_VERSION,
                        Map.of("image", EXPORTER, "username", "metrics", "passwordSecretRef", Map.of("name", "login"))),
                1,
                0));
        spec.put("tls", Map.of("secretRef", "shop-tls"));
        spec.put(
                "acl",
                List.of(user(scenario, "metrics", Map.of("passwordSecretRefs", List.of(Map.of("name", "login"))))));
        ValkeyClusterHandle cluster = scenario.handle("shop").create(spec);
        cluster.awaitState("Active", LIMIT);
        String host = cluster.addresses().getFirst();

        try (Client scrapes = new Client(() -> scrape(host))) {
            cluster.patch(Map.of("tls", Map.of("clientAuth", "required")));
            cluster.awaitState("Active", LIMIT);
            scenario.secret("shop-tls", files.getLast().data(""));
            Door renewed = Door.OPEN.as("metrics", "first").over(Authority.client(files.getLast()));
            Patience.until(LIMIT, "the new CA", () -> renewed.opens(host));
            cluster.awaitState("Active", LIMIT);
            scrapes.assertNoFailure();
        }

        scenario.secret("login", Map.of("password", "zweites \"Paßwort\"\n"));
        Door old = Door.OPEN.as("metrics", "first").over(Authority.client(files.getLast()));
        Patience.until(LIMIT, "the old password to end", () -> !old.opens(host));
        Patience.until(LIMIT, "metrics with the new password", () -> isUp(host));

        users(cluster, List.of(Door.TESTER.binding(scenario.fullRole(), "*")));
        assertThat(cluster.view().conditions()).contains("NeedsAttention=True");
        users(cluster, List.of());
        Patience.until(LIMIT, "metrics of the open cluster", () -> isUp(host));
        assertThat(scenario.history().podNames()).hasSize(1);
    }

    private static String config(Scenario scenario, String version, Map<String, Object> exporter) {
        Map<String, Object> config = new HashMap<>(Manifests.config(scenario.image(version), Map.of()));
        config.put("exporter", exporter);
        return scenario.make(ValkeyKind.CONFIG, scenario.namespace(), config);
    }

    /** Returns a user that may do everything. */
    private static Map<String, Object> user(Scenario scenario, String name, Map<String, Object> fields) {
        Map<String, Object> user = new HashMap<>(Door.OPEN.as(name, "unused").binding(scenario.fullRole(), "*"));
        user.remove("passwordHashes");
        user.putAll(fields);
        return user;
    }

    /** Without users, it opens the cluster. */
    private static void users(ValkeyClusterHandle cluster, List<Map<String, Object>> users) {
        cluster.patch(Map.of("acl", users, "authentication", users.isEmpty() ? "None" : "Required"));
        cluster.awaitState("Active", LIMIT);
    }

    private static boolean isUp(String host) {
        return HostCommand.run(30, List.of("curl", "-s", "http://" + host + ":9121/metrics"), "")
                .contains("\nredis_up 1");
    }

    private static void scrape(String host) throws IOException {
        if (!isUp(host)) {
            throw new IOException("redis_up is not 1");
        }
        Patience.pause(Duration.ofMillis(300));
    }

    /** Writes on one connection that stays, and on new ones. One of these is always between its start and its login. */
    private static Client writing(String host, Door door) throws IOException {
        RespConnection lasting = RespConnection.open(host, door, LIMIT);
        Deque<RespConnection> connecting = new ArrayDeque<>(List.of(RespConnection.open(host, Door.OPEN, LIMIT)));
        return new Client(
                () -> {
                    connecting.add(RespConnection.open(host, Door.OPEN, LIMIT));
                    try (RespConnection fresh = connecting.remove()) {
                        if (door.login().isPresent()) {
                            fresh.call(
                                            "AUTH",
                                            door.login().get().user(),
                                            door.login().get().password())
                                    .text();
                        }
                        fresh.call("SET", "fresh", "x").text();
                    }
                    lasting.call("SET", "lasting", "x").text();
                    Patience.pause(Duration.ofMillis(5));
                },
                () -> {
                    lasting.close();
                    connecting.forEach(RespConnection::close);
                });
    }

    /** Sends requests until the first one fails, and never tries one again. */
    private static final class Client implements AutoCloseable {

        interface Request {
            void send() throws IOException;
        }

        private final AtomicLong done = new AtomicLong();
        private final AtomicBoolean closed = new AtomicBoolean();
        private final CompletableFuture<Void> running = new CompletableFuture<>();

        Client(Request request) {
            this(request, () -> {});
        }

        Client(Request request, Runnable end) {
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    while (!closed.get()) {
                        request.send();
                        done.incrementAndGet();
                    }
                } catch (IOException | RuntimeException | AssertionError e) {
                    running.completeExceptionally(e);
                } finally {
                    end.run();
                    running.complete(null);
                }
            });
            assertNoFailure();
        }

        void assertNoFailure() {
            long before = done.get();
            Patience.until(LIMIT, "further requests", () -> running.isDone() || done.get() > before + 1);
            assertThat(running).isNotDone();
        }

        @Override
        public void close() {
            closed.set(true);
            running.join();
        }
    }
}
