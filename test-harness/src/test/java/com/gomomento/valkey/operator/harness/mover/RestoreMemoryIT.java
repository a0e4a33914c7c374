package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.MoverCluster.ok;
import static com.gomomento.valkey.operator.harness.mover.Restores.assertEnds;
import static com.gomomento.valkey.operator.harness.mover.Restores.keys;
import static com.gomomento.valkey.operator.harness.mover.Restores.ofFiles;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What fits is not refused, and what does not fit is never Completed. A cache may lose 1 % of its keys. */
class RestoreMemoryIT {

    private final ValkeyServers servers = new ValkeyServers();
    private final Path store;

    RestoreMemoryIT(@TempDir Path store) {
        this.store = store;
    }

    @AfterEach
    void end() {
        servers.close();
    }

    private MoverCluster limited(Release release, String maxmemory, String policy) {
        // In the background, a server evicts far more large values than it must.
        servers.with("lazyfree-lazy-eviction no");
        return MoverCluster.standalone(
                servers.with("maxmemory " + maxmemory).with("maxmemory-policy " + policy), release, 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            V9_1 | redis.call('SET', 'key:' .. n, string.rep('x', 100))
            V8_1 | redis.call('SET', 'key:' .. n, string.rep('x', 1000), 'EX', 9999)
            V9_1 | redis.call('HSET', 'key:' .. math.floor(n / 15), n, string.rep('x', 60))
            V9_1 | redis.call('ZADD', 'key:' .. math.floor(n / 200), n, n .. string.rep('x', 100))
            V8_1 | redis.call('SADD', 'key:' .. math.floor(n / 200), n .. string.rep('x', 100))
            V9_1 | redis.call('RPUSH', 'key:' .. math.floor(n / 50), string.rep('x', 400))
            """)
    void aFullCacheFitsIntoAServerOfItsSize(Release release, String write) throws IOException {
        MoverCluster source = limited(release, "24mb", "allkeys-lru");
        ValkeyServer full = source.primaries().getFirst();
        String script = "for n = ARGV[1] * 2000, ARGV[1] * 2000 + 1999 do " + write + " end return 'OK'";
        for (int round = 0; MoverCluster.info(full).is("evicted_keys", "0"); round++) {
            ok(full, "EVAL", script, "0", Integer.toString(round));
        }
        Restores.save(full, store.resolve("full.rdb"));

        MoverCluster target = MoverCluster.standalone(servers, release, 0);
        JsonNode report = assertEnds(ofFiles(target, store, "full.rdb"), "Completed");
        long evicted = report.path("keys").asLong() - keys(target.primaries());
        assertThat(evicted).isLessThanOrEqualTo(keys(target.primaries()) / 99);
        assertThat(report.path("message").asString()).contains(evicted == 0 ? "" : "have evicted " + evicted + " key");
    }

    /** A server in Cluster mode has a table for each slot, so the same keys take more memory. */
    @Test
    void aCacheThatIsKnownToHaveFittedMayEvictMore() throws IOException {
        MoverCluster target = MoverCluster.form(
                servers.with("maxmemory 48mb").with("maxmemory-policy allkeys-lru"), Release.V9_1, 1, 0);
        MoverCluster source = MoverCluster.standalone(servers, Release.V9_1, 0);
        ValkeyServer full = source.primaries().getFirst();
        ok(full, "EVAL", "for n = 1, 48000 do redis.call('SET', n, string.rep('x', 1000)) end return 'OK'", "0");
        Eventually.holds(
                "the evictions", Mover.LIMIT, () -> MoverCluster.info(full).is("current_eviction_exceeded_time", "0"));
        Restores.save(full, store.resolve("full.rdb"));
        Mover.assertEnded(Mover.run(store, source.backupTask(Mover.volume(store), "full", "1")), "Completed");

        assertEnds(ofFiles(target, store, "full.rdb"), "Refused", "does not fit");
        assertEnds(Restores.ofBackup(target, store, "full"), "Completed", "have evicted");
        ok(target.primaries().getFirst(), "CONFIG", "SET", "maxmemory", "45mb");
        assertEnds(Restores.ofBackup(target, store, "full"), "Refused", "does not fit");
    }

    /** The least need of small keys is half of their real one, so a restore would notice only after it has deleted the present data. */
    @Test
    void aCheckGoesByTheMemoryThatTheDataTook() {
        MoverCluster cluster = MoverCluster.standalone(servers, Release.V9_1, 0);
        ValkeyServer server = cluster.primaries().getFirst();
        ok(server, "EVAL", "for n = 1, 200000 do redis.call('SET', 'k' .. n, 'v') end return 'OK'", "0");
        Mover.assertEnded(Mover.run(store, cluster.backupTask(Mover.volume(store), "small", "1")), "Completed");
        long used = Long.parseLong(MoverCluster.info(server).find("used_memory").orElseThrow());

        ok(server, "CONFIG", "SET", "maxmemory", Long.toString(used * 80 / 100));
        assertEnds(Restores.check(cluster, store, "small"), "Refused", "does not fit");
    }

    @ParameterizedTest
    @CsvSource({"V9_1, noeviction, 100", "V8_1, noeviction, 10", "V9_1, volatile-lru, 1000"})
    void aFullQueueGoesBackIntoItsServer(Release release, String policy, String bytes) {
        MoverCluster cluster = limited(release, "24mb", policy);
        ValkeyServer server = cluster.primaries().getFirst();
        String script =
                "for n = 1, 200 do redis.call('SET', ARGV[1] .. ':' .. n, string.rep('x', ARGV[2])) end return 'OK'";
        for (int round = 0; MoverCluster.info(server).is("total_error_replies", "0"); round++) {
            server.call("EVAL", script, "0", Integer.toString(round), bytes);
        }
        long keys = keys(cluster.primaries());
        Mover.assertEnded(Mover.run(store, cluster.backupTask(Mover.volume(store), "full", "1")), "Completed");

        assertEnds(Restores.check(cluster, store, "full"), "Completed");
        assertEnds(Restores.ofBackup(cluster, store, "full").put("checked", true), "Completed");
        assertEnds(Restores.ofBackup(cluster, store, "full"), "Completed");

        assertThat(keys(cluster.primaries())).isEqualTo(keys);
        assertThat(MoverCluster.info(server).find("maxmemory")).contains(Integer.toString(24 << 20));
        ok(server, "CONFIG", "SET", "maxmemory", "21mb");
        assertEnds(Restores.check(cluster, store, "full"), "Refused", "does not fit");
    }

    /** The server would have room if it could evict 1 % of the keys, but they have no TTL. */
    @Test
    void onlyKeysThatThePolicyCanEvictAreForgiven() {
        MoverCluster cluster = limited(Release.V9_1, "64mb", "volatile-lru");
        ValkeyServer server = cluster.primaries().getFirst();
        ok(server, "EVAL", "for n = 1, 30000 do redis.call('SET', n, string.rep('x', 1000)) end return 'OK'", "0");
        Mover.assertEnded(Mover.run(store, cluster.backupTask(Mover.volume(store), "lasting", "1")), "Completed");
        long used = Long.parseLong(MoverCluster.info(server).find("used_memory").orElseThrow());

        for (int percent = 90; percent <= 140; percent += 10) {
            ok(server, "CONFIG", "SET", "maxmemory", Long.toString(used * percent / 100));
            String state = Restores.run(Restores.check(cluster, store, "lasting"))
                    .path("state")
                    .asString();
            assertThat(state).isEqualTo(percent < 100 ? "Refused" : "Completed");
            if (state.equals("Completed")) {
                assertEnds(Restores.ofBackup(cluster, store, "lasting").put("checked", true), "Completed");
            }
        }
    }

    @Test
    void oneShardThatIsTooSmallIsNamedBeforeAnythingIsWritten() throws IOException {
        MoverCluster target = MoverCluster.form(servers.with("maxmemory 8mb"), Release.V9_1, 2, 0);
        ok(target.primaries().getFirst(), "SET", "b", "was here");
        Restores.writeStrings(store.resolve("skewed.rdb"), 7500, "x".repeat(1000), "{a}");
        assertEnds(
                ofFiles(target, store, "skewed.rdb"),
                "Refused",
                "shard 1",
                "at least 8 MiB",
                "spec.resources.memory",
                "add shards");
        assertThat(keys(target.primaries())).isOne();

        Restores.writeStrings(store.resolve("even.rdb"), 7500, "x".repeat(1000), "a");
        assertEnds(ofFiles(target, store, "even.rdb"), "Completed");
    }

    /** The allocator rounds these values up, so the estimate lets them pass. */
    @ParameterizedTest
    @CsvSource({
        "noeviction, ran out of memory, Refused",
        "allkeys-lru, has evicted, Completed",
        "volatile-lru, ran out of memory, Refused"
    })
    void whatTurnsOutTooLargeIsRefusedUnlessACacheIsRefilled(String policy, String words, String refill)
            throws IOException {
        MoverCluster target = limited(Release.V9_1, "8mb", policy);
        Restores.writeStrings(store.resolve("tight.rdb"), 44_000, "x".repeat(130), "key");
        assertEnds(ofFiles(target, store, "tight.rdb"), "Refused", words);

        Restores.writeStrings(store.resolve("double.rdb"), 16_000, "x".repeat(1000), "other");
        assertEnds(ofFiles(target, store, "double.rdb").put("slots", "0-16383"), refill);
    }

    @Test
    void theMoverHoldsNoLargeStringAndALargeElementOnce() throws IOException {
        MoverCluster target = MoverCluster.standalone(servers, Release.V9_1, 0);
        ValkeyServer server = target.primaries().getFirst();
        Restores.writeStrings(store.resolve("strings.rdb"), 2, "x".repeat(50 << 20), "key");
        Mover.assertEnded(Mover.run(store, ofFiles(target, store, "strings.rdb"), "-Xmx48m"), "Completed");
        assertThat(server.call("STRLEN", "key1")).isEqualTo(Integer.toString(50 << 20));

        ok(server, "CONFIG", "SET", "rdbcompression", "no");
        ok(
                server,
                "EVAL",
                "redis.call('SADD', 'set', redis.call('GETRANGE', 'key1', 1, 34 * 2 ^ 20)) return redis.call('SET', 'a', 1)",
                "0");
        Restores.save(server, store.resolve("element.rdb"));
        Mover.assertEnded(Mover.run(store, ofFiles(target, store, "element.rdb"), "-Xmx64m"), "Completed");
        Mover.assertEnded(
                Mover.run(store, ofFiles(target, store, "element.rdb"), "-Xmx48m"), "Refused", "the mover's memory");
    }
}
