package com.gomomento.valkey.operator.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;

/** As much of an API server as the {@link Training} needs. It has one namespace, its pods run at once, and its watches report nothing. */
final class TrainingApiServer implements AutoCloseable {

    private static final JsonFactory JSON = new JsonFactory();

    private final HttpServer http;

    /** The objects by plural and name. A JSON object is a map, and any other value is its JSON text. */
    private final SortedMap<String, Object> objects = new TreeMap<>();

    private int version;
    private int pods;

    TrainingApiServer(InetSocketAddress address) throws IOException {
        http = HttpServer.create(address, 0, "/", this::serve);
        http.start();
    }

    int port() {
        return http.getAddress().getPort();
    }

    /** Stores a new object, and returns it. */
    synchronized String create(String plural, String json) {
        String key = plural + "/"
                + text(field(field(merge(Map.of(), json), "metadata"), "name")).replace("\"", "");
        patch(key, json);
        if (plural.equals("pods")) {
            // These addresses are reserved for documentation, and the training never connects to them.
            patch(key, """
                    {"spec": {"nodeName": "node-%d"},
                     "status": {"phase": "Running", "podIP": "192.0.2.%1$d", "conditions": [{"type": "Ready", "status": "True"}]}}""".formatted(++pods));
        }
        return patch(key, """
                {"metadata": {"uid": "uid-%d", "generation": 1, "creationTimestamp": "%s"}}""".formatted(version, Instant.now()));
    }

    /** Applies a JSON merge patch to an object such as {@code pods/name}, and returns the object. */
    synchronized String patch(String key, String json) {
        Object patched = merge(objects.getOrDefault(key, Map.of()), json);
        Object stored = merge(patched, "{\"metadata\": {\"resourceVersion\": \"" + ++version + "\"}}");
        objects.put(key, stored);
        return text(stored);
    }

    private synchronized void serve(HttpExchange call) throws IOException {
        String query = String.valueOf(call.getRequestURI().getQuery());
        if (query.contains("watch=")) {
            call.sendResponseHeaders(200, 0);
            call.getResponseBody().flush();
            return;
        }
        String key = call.getRequestURI().getPath().replaceAll("^.*/v1\\w*/(namespaces/[^/]+/)?|/status$", "");
        String body = new String(call.getRequestBody().readAllBytes(), UTF_8);
        Object known = objects.get(key);
        if (!key.contains("/")) {
            answer(call, 200, body.isEmpty() ? list(key, query) : create(key, body));
        } else if (known == null) {
            answer(call, 404, """
                    {"kind": "Status", "reason": "NotFound", "details": {"name": "%s"}}""".formatted(key.substring(key.indexOf('/') + 1)));
        } else if (call.getRequestMethod().equals("DELETE")) {
            objects.remove(key);
            answer(call, 200, text(known));
        } else {
            answer(call, 200, body.isEmpty() ? text(known) : patch(key, body));
        }
    }

    private String list(String plural, String query) {
        // The operator has made all objects, and none is a mover.
        boolean ofOthers = query.contains("!=") || query.contains("/mover");
        List<String> items = objects.entrySet().stream()
                .filter(object -> !ofOthers && object.getKey().startsWith(plural + "/"))
                .map(object -> text(object.getValue()))
                .toList();
        return "{\"metadata\": {\"resourceVersion\": \"" + version + "\"}, \"items\": " + items + "}";
    }

    private static void answer(HttpExchange call, int code, String json) throws IOException {
        try (call) {
            call.sendResponseHeaders(code, 0);
            call.getResponseBody().write(json.getBytes(UTF_8));
        }
    }

    private static Object merge(Object old, String patch) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), patch)) {
            parser.nextToken();
            return merge(old, parser);
        }
    }

    private static Object merge(Object old, JsonParser patch) {
        if (patch.isExpectedStartObjectToken()) {
            Map<Object, Object> fields = new HashMap<>(old instanceof Map<?, ?> map ? map : Map.of());
            for (String name = patch.nextName(); name != null; name = patch.nextName()) {
                patch.nextToken();
                fields.put(name, merge(field(old, name), patch));
                fields.remove(name, "null");
            }
            return fields;
        }
        if (patch.isExpectedStartArrayToken()) {
            StringJoiner items = new StringJoiner(",", "[", "]");
            while (patch.nextToken() != JsonToken.END_ARRAY) {
                items.add(text(merge(Map.of(), patch)));
            }
            return items.toString();
        }
        return patch.hasToken(JsonToken.VALUE_STRING) ? quoted(patch.getString()) : patch.getString();
    }

    private static Object field(Object object, String name) {
        return object instanceof Map<?, ?> fields ? Objects.requireNonNullElse(fields.get(name), Map.of()) : Map.of();
    }

    private static String text(Object value) {
        return value instanceof Map<?, ?> fields
                ? fields.entrySet().stream()
                        .map(field -> quoted(field.getKey().toString()) + ":" + text(field.getValue()))
                        .collect(Collectors.joining(",", "{", "}"))
                : value.toString();
    }

    private static String quoted(String text) {
        StringBuilder quoted = new StringBuilder("\"");
        JsonStringEncoder.getInstance().quoteAsString(text, quoted);
        return quoted.append('"').toString();
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
