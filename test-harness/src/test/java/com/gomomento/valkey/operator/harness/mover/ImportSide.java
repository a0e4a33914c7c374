package com.gomomento.valkey.operator.harness.mover;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import com.gomomento.valkey.operator.mover.wire.ClusterNodes;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Endpoint;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import com.gomomento.valkey.operator.mover.wire.Login;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** A client of all primaries of a source or of a target, which may do everything. For one thread. */
final class ImportSide implements AutoCloseable {
    private final List<Endpoint> endpoints;
    private final Map<Endpoint, Connection> connections = new HashMap<>();
    private final Map<Endpoint, SlotSet> slots = new HashMap<>();

    ImportSide(List<Endpoint> endpoints) {
        this.endpoints = endpoints;
        try {
            for (Endpoint endpoint : endpoints) {
                Connection connection = Connection.open(endpoint, Mover.LIMIT);
                connections.put(endpoint, connection);
                slots.put(
                        endpoint,
                        endpoints.size() == 1
                                ? SlotSet.ALL
                                : ClusterNodes.read(connection).myself().slots());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ImportSide of(MoverCluster cluster) {
        return of(cluster.primaries());
    }

    static ImportSide of(List<ValkeyServer> servers) {
        Optional<Login> tester = Optional.of(Login.of(ValkeyServers.TESTER, ValkeyServers.TESTER_PASSWORD));
        return new ImportSide(servers.stream()
                .map(server -> new Endpoint(server.ip(), ValkeyServer.PORT, Optional.empty(), tester))
                .toList());
    }

    ImportSide another() {
        return new ImportSide(endpoints);
    }

    Endpoint first() {
        return endpoints.getFirst();
    }

    boolean isCluster() {
        return endpoints.size() > 1;
    }

    Connection ownerOf(String key) {
        int slot = KeySlot.of(key.getBytes(UTF_8));
        return connections.entrySet().stream()
                .filter(entry ->
                        slots.getOrDefault(entry.getKey(), SlotSet.EMPTY).contains(slot))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    /** Runs a command, whose words have blanks between them, at the owner of its second word. It must succeed. */
    String call(String line) {
        String[] words = line.split(" ", -1);
        return call(ownerOf(words[Math.min(1, words.length - 1)]), words);
    }

    void callAll(String... words) {
        connections.values().forEach(connection -> call(connection, words));
    }

    /** Returns a field of each primary's INFO. */
    List<String> info(String section, String field) {
        return connections.values().stream()
                .map(connection -> Info.parse(call(connection, "INFO", section))
                        .find(field)
                        .orElse(""))
                .toList();
    }

    /** A paused server lets a write wait, even one that changes nothing. */
    boolean isPaused() {
        for (Map.Entry<Endpoint, Connection> server : connections.entrySet()) {
            String key = IntStream.iterate(0, i -> i + 1)
                    .mapToObj(i -> "absent" + i)
                    .filter(name -> ownerOf(name).equals(server.getValue()))
                    .findFirst()
                    .orElseThrow();
            try (Connection probe = Connection.open(server.getKey(), Mover.LIMIT)) {
                String id = call(probe, "CLIENT", "ID");
                probe.send("DEL", key);
                probe.flush();
                Supplier<String> state = () -> call(server.getValue(), "CLIENT", "LIST", "ID", id);
                Eventually.holds("the probe", Mover.LIMIT, () -> state.get().matches("(?s).*( flags=b|cmd=del).*"));
                if (!state.get().contains(" flags=b")) {
                    return false;
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return true;
    }

    /**
     * Returns each key with its value and TTL, and the functions, in a form that does not depend on the server's version.
     *
     * @param ofRedis6 it has no functions and no absolute TTLs, so those are given in hours from now
     */
    SortedMap<String, String> contents(boolean ofRedis6) {
        SortedMap<String, String> contents = new TreeMap<>();
        try {
            for (Connection server : connections.values()) {
                for (int database :
                        Info.read(server, "keyspace").keysByDatabase().keySet()) {
                    select(server, database);
                    for (Reply key : server.call("KEYS", "*").items()) {
                        contents.put(
                                database + ":" + key.text(),
                                value(server, key.text()) + ttl(server, key.text(), ofRedis6));
                    }
                }
                select(server, 0);
                if (!ofRedis6) {
                    contents.merge(
                            "functions",
                            sorted(server.call("FUNCTION", "LIST", "WITHCODE"), 1),
                            (a, b) -> a.equals(b) ? a : a + b);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return contents;
    }

    private static void select(Connection server, int database) throws IOException {
        server.call("SELECT", Integer.toString(database));
    }

    private static String ttl(Connection server, String key, boolean inHours) throws IOException {
        long time = server.call(inHours ? "PTTL" : "PEXPIRETIME", key).number();
        return " until " + (inHours && time > 0 ? Math.round(time / 3_600_000.0) : time);
    }

    private static String value(Connection server, String key) throws IOException {
        String type = server.call("TYPE", key).text();
        return type + " "
                + switch (type) {
                    case "string" -> string(server, key);
                    case "list" -> call(server, "LRANGE", key, "0", "-1");
                    case "set" -> sorted(server.call("SMEMBERS", key), 1);
                    case "zset" -> sortedSet(server, key);
                    case "hash" -> hash(server, key);
                    default -> stream(server, key);
                };
    }

    /** A HyperLogLog holds a cached count, which a read changes. */
    private static String string(Connection server, String key) {
        String value = call(server, "GET", key);
        return value.startsWith("HYLL") ? value.substring(16) : value;
    }

    /** Versions print the same score in different ways. */
    private static String sortedSet(Connection server, String key) throws IOException {
        List<Reply> pairs = server.call("ZRANGE", key, "0", "-1", "WITHSCORES").items();
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < pairs.size(); i += 2) {
            text.append(show(pairs.get(i))).append('=');
            text.append(Double.parseDouble(pairs.get(i + 1).text().replace("inf", "Infinity")))
                    .append(' ');
        }
        return text.toString();
    }

    private static String hash(Connection server, String key) throws IOException {
        SortedMap<String, String> times = new TreeMap<>();
        List<Reply> fields = server.call("HKEYS", key).items();
        List<String> question =
                new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", Integer.toString(fields.size())));
        for (Reply field : fields) {
            question.add(field.text());
        }
        if (server.ask(question.toArray(String[]::new)) instanceof Reply.Array(List<Reply> answers)) {
            for (int i = 0; i < fields.size(); i++) {
                if (answers.get(i).number() > 0) {
                    times.put(fields.get(i).text(), show(answers.get(i)));
                }
            }
        }
        return sorted(server.call("HGETALL", key), 2) + times;
    }

    private static String stream(Connection server, String key) throws IOException {
        StringBuilder text = new StringBuilder(call(server, "XRANGE", key, "-", "+"));
        List<Reply> facts = server.call("XINFO", "STREAM", key).items();
        text.append(show(facts.get(7)));
        for (Reply group : server.call("XINFO", "GROUPS", key).items()) {
            String name = group.items().get(1).text();
            text.append(name).append(show(group.items().get(7)));
            for (Reply pending :
                    server.call("XPENDING", key, name, "-", "+", "100000").items()) {
                text.append(show(pending.items().get(0)))
                        .append(show(pending.items().get(1)));
            }
        }
        return text.toString();
    }

    private static String sorted(Reply array, int together) throws IOException {
        List<Reply> items = array.items();
        return IntStream.range(0, items.size() / together)
                .mapToObj(i -> show(new Reply.Array(items.subList(i * together, (i + 1) * together))))
                .sorted()
                .toList()
                .toString();
    }

    private static String call(Connection server, String... words) {
        try {
            return show(server.call(words));
        } catch (IOException e) {
            throw new UncheckedIOException(String.join(" ", words), e);
        }
    }

    private static String show(Reply reply) {
        return switch (reply) {
            case Reply.Bulk bulk -> new String(bulk.value(), ISO_8859_1);
            case Reply.Array array ->
                array.values().stream().map(ImportSide::show).toList().toString();
            case Reply.Int number -> Long.toString(number.value());
            case Reply.Status status -> status.line();
            case Reply.Rejected error -> "-" + error.line();
            case Reply.Nil _ -> "nil";
        };
    }

    @Override
    public void close() {
        connections.values().forEach(Connection::close);
    }
}
