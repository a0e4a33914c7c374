package com.gomomento.valkey.operator.harness.scenario.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A client that writes numbered steps to keys of every type, and notes when each step was sent and what the keys then were. So it can tell
 * whether a restore has the data of a time, although the writes never pause.
 */
final class Tally implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final List<String> TAGS =
            IntStream.range(0, 6).mapToObj(number -> "tally" + number).toList();

    /** A step depends only on its number, so one that a failover has lost comes out the same again. */
    private static final String STEP = """
            local t, n = '{' .. KEYS[1] .. '}', redis.call('INCR', KEYS[1])
            redis.call('RPUSH', t .. 'list', n)
            redis.call('LTRIM', t .. 'list', -40, -1)
            redis.call('SADD', t .. 'set', n % 97)
            redis.call('SREM', t .. 'set', n * 7 % 97)
            redis.call('ZINCRBY', t .. 'rank', 0.5, n % 5)
            redis.call('HINCRBY', t .. 'hash', n % 5, n)
            redis.call('XADD', t .. 'stream', 'MAXLEN', 5, n .. '-0', 'n', n)
            redis.call('SETBIT', t .. 'bits', n % 1000, 1)
            redis.call('SET', t .. 'name', n, 'EXAT', 4000000000 + n)
            redis.call('RENAME', t .. 'name', t .. 'other')
            """;

    /** Returns the number of the last step, and a digest. */
    private static final String READ = """
            local t = '{' .. KEYS[1] .. '}'
            local set = redis.call('SMEMBERS', t .. 'set')
            table.sort(set)
            return (redis.call('GET', KEYS[1]) or 0) .. ' ' .. redis.sha1hex(cjson.encode({
                set, redis.call('LRANGE', t .. 'list', 0, -1), redis.call('ZRANGE', t .. 'rank', 0, -1, 'WITHSCORES'),
                redis.call('HMGET', t .. 'hash', 0, 1, 2, 3, 4), redis.call('XRANGE', t .. 'stream', '-', '+'),
                redis.call('BITCOUNT', t .. 'bits'), redis.call('GET', t .. 'other'), redis.call('EXPIRETIME', t .. 'other')}))""";

    private record Step(String tag, Instant sent, Instant acknowledged, String reply) {}

    private final Queue<Step> steps = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private volatile boolean stopping;

    /** Begins to write. */
    Tally(ValkeyClusterHandle cluster) {
        thread = Thread.ofPlatform().daemon().start(() -> {
            try (ClusterClient client = cluster.client()) {
                while (!stopping) {
                    TAGS.forEach(tag -> write(client, tag));
                    LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
                }
            }
        });
    }

    private void write(ClusterClient client, String tag) {
        Instant sent = Instant.now();
        try {
            if (client.call(PATIENCE, tag, "EVAL", STEP + READ, "1", tag) instanceof Reply.Text(String reply)) {
                steps.add(new Step(tag, sent, Instant.now(), reply));
            }
        } catch (IOException e) {
            // The step is perhaps applied.
        }
    }

    /** Returns what a cluster has, for each hash tag. */
    static Map<String, String> read(ValkeyClusterHandle cluster) throws IOException {
        Map<String, String> found = new TreeMap<>();
        try (ClusterClient client = cluster.client()) {
            for (String tag : TAGS) {
                found.put(
                        tag, client.call(PATIENCE, tag, "EVAL", READ, "1", tag).text());
            }
        }
        return found;
    }

    /** The same for servers outside of Kubernetes. All but one of them redirect. */
    static Map<String, String> read(List<ValkeyServer> primaries) {
        return TAGS.stream()
                .collect(Collectors.toMap(
                        tag -> tag,
                        tag -> primaries.stream()
                                .map(primary -> primary.call("EVAL", READ, "1", tag))
                                .filter(reply -> !reply.contains("MOVED"))
                                .findFirst()
                                .orElseThrow()));
    }

    /** Checks that data has every step up to {@code reached}, none that was sent after {@code time}, and the digest of its last step. */
    void assertOf(Instant reached, Instant time, Map<String, String> found) {
        found.forEach((tag, reply) -> {
            List<Step> own =
                    steps.stream().filter(step -> step.tag().equals(tag)).toList();
            long least = own.reversed().stream()
                    .filter(step -> step.acknowledged().isBefore(reached))
                    .mapToLong(step -> number(step.reply()))
                    .findFirst()
                    .orElse(0);
            long next = own.stream()
                    .filter(step -> step.sent().isAfter(time))
                    .mapToLong(step -> number(step.reply()))
                    .findFirst()
                    .orElse(Long.MAX_VALUE);
            // A crash may lose the last step, so that its number comes again.
            assertThat(number(reply))
                    .as("the steps of %s from %s to %s", tag, reached, time)
                    .isBetween(least - 1, next);
            own.stream()
                    .filter(step -> number(step.reply()) == number(reply))
                    .forEach(step -> assertThat(reply)
                            .as("the digest of %s at %s", tag, time)
                            .isEqualTo(step.reply()));
        });
    }

    private static long number(String reply) {
        return Long.parseLong(reply.substring(0, reply.indexOf(' ')));
    }

    /** Stops writing. */
    void stop() {
        stopping = true;
        Patience.until(Backups.LIMIT, "the last step", () -> !thread.isAlive());
    }

    @Override
    public void close() {
        stop();
    }
}
