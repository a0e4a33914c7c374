package com.gomomento.valkey.operator.kubernetes;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An API server on a loopback port that answers as the test says. It shows failures that a real API server can't
 * produce on demand. The integration tests use a real one.
 */
public final class FakeApiServer implements AutoCloseable {

    /** Answers one request. */
    @FunctionalInterface
    public interface Script {
        void answer(HttpExchange exchange) throws IOException, InterruptedException;
    }

    /** Answers slowly and counts the requests that are open at the same time. */
    public static final class Crowd implements Script {

        private final AtomicInteger now = new AtomicInteger();
        private final AtomicInteger most = new AtomicInteger();

        @Override
        public void answer(HttpExchange exchange) throws IOException, InterruptedException {
            most.accumulateAndGet(now.incrementAndGet(), Math::max);
            Thread.sleep(50);
            now.decrementAndGet();
            json(exchange, 200, "{}");
        }

        public int most() {
            return most.get();
        }
    }

    private final HttpServer server;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    public FakeApiServer(Script script) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            try (exchange) {
                script.answer(exchange);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        server.start();
    }

    public Config config() {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + server.getAddress().getPort() + "/")
                .build();
    }

    public static boolean isWatch(HttpExchange exchange) {
        return String.valueOf(exchange.getRequestURI().getQuery()).contains("watch=true");
    }

    public static void json(HttpExchange exchange, int code, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(code, bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    /** Sends {@code lines} as the beginning of an answer that never ends. */
    public static void stream(HttpExchange exchange, String... lines) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        OutputStream body = exchange.getResponseBody();
        for (String line : lines) {
            body.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        }
        body.flush();
    }

    public static String status(int code, String reason, String message) {
        return "{\"kind\": \"Status\", \"code\": %d, \"reason\": \"%s\", \"message\": \"%s\"}"
                .formatted(code, reason, message);
    }

    public static String list(int version, String... items) {
        return "{\"metadata\": {\"resourceVersion\": \"%d\"}, \"items\": [%s]}"
                .formatted(version, String.join(",", items));
    }

    public static String event(String type, String object) {
        return "{\"type\": \"%s\", \"object\": %s}".formatted(type, object);
    }

    public static String configMap(String name, int version, String value) {
        return "{\"metadata\": {\"namespace\": \"shop\", \"name\": \"%s\", \"uid\": \"uid-of-%s\", \"resourceVersion\": \"%d\"}, \"data\": {\"valkey.conf\": \"%s\"}}"
                .formatted(name, name, version, value);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        server.stop(0);
    }
}
