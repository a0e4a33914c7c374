package com.gomomento.valkey.operator.harness.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Keys of every type of value, spread over many slots, each to expire some hours later; and some that are big. */
public final class KeysOfEveryKind {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final int OF_EACH = 12;
    private static final int BIG_BYTES = 2_000_000;
    private static final long EXPIRY_MILLIS = 36_000_000;

    /** Each value as the server writes it into a dump. */
    private final SortedMap<String, Reply> dumps;

    private KeysOfEveryKind(SortedMap<String, Reply> dumps) {
        this.dumps = dumps;
    }

    /** Writes all of them. */
    public static KeysOfEveryKind write(ClusterClient client) throws IOException {
        SortedMap<String, Reply> dumps = new TreeMap<>();
        for (int i = 0; i < OF_EACH; i++) {
            for (List<String> command : List.of(
                    List.of("SET", "string:" + i, "value of " + i),
                    List.of("SET", "big:" + i, "x".repeat(BIG_BYTES)),
                    List.of("SETBIT", "bits:" + i, "77", "1"),
                    List.of("RPUSH", "list:" + i, "one", "two"),
                    List.of("SADD", "set:" + i, "member"),
                    List.of("HSET", "hash:" + i, "field", "value"),
                    List.of("ZADD", "sorted:" + i, "1.5", "member"),
                    List.of("PFADD", "log:" + i, "a", "b"),
                    List.of("XADD", "stream:" + i, "1-1", "field", "value"))) {
                String key = command.get(1);
                succeed(client.call(PATIENCE, key, command.toArray(new String[0])));
                succeed(client.call(PATIENCE, key, "PEXPIRE", key, Long.toString(EXPIRY_MILLIS)));
                dumps.put(key, succeed(client.call(PATIENCE, key, "DUMP", key)));
            }
        }
        return new KeysOfEveryKind(dumps);
    }

    private static Reply succeed(Reply reply) {
        assertThat(reply).isNotInstanceOf(Reply.Failure.class).isNotInstanceOf(Reply.Nothing.class);
        return reply;
    }

    /** Each must have its value, and most of its time to live. */
    public void assertAll(ClusterClient client) throws IOException {
        for (var entry : dumps.entrySet()) {
            String key = entry.getKey();
            assertThat(client.call(PATIENCE, key, "DUMP", key).equals(entry.getValue()))
                    .as(key + " has its value")
                    .isTrue();
            assertThat(client.call(PATIENCE, key, "PTTL", key))
                    .as("time to live of " + key)
                    .isInstanceOfSatisfying(
                            Reply.Amount.class,
                            left -> assertThat(left.value()).isBetween(EXPIRY_MILLIS - 600_000, EXPIRY_MILLIS));
        }
    }
}
