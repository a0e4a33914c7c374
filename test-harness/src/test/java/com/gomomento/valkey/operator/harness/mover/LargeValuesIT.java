package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.MoverCluster.ok;
import static com.gomomento.valkey.operator.harness.mover.Restores.assertEnds;
import static com.gomomento.valkey.operator.harness.mover.Restores.ofFiles;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** A large value of each type arrives whole, although no command carries much of it. The servers refuse longer arguments than 4 MiB. */
class LargeValuesIT {
    private static final String[] SMALL_COMMANDS = {"proto-max-bulk-len 4mb", "client-query-buffer-limit 4mb"};

    /** Each value has more than 1 MiB in a file, and the stream more than 4 MiB. Numbers of each width and odd scores are among the elements. */
    private static final String FILL = """
            local function text(n) return redis.sha1hex(n) .. redis.sha1hex(-n) end
            for n = 1, 20000 do
              local number = string.format('%.0f', (-1) ^ n * 2 ^ (n % 63))
              redis.call('SADD', 'set', text(n), number)
              redis.call('ZADD', 'sorted', n % 999 == 0 and '-inf' or string.format('%.17g', 1 / n ^ (n % 30)), text(n))
              redis.call('HSET', 'hash', text(n), number)
              redis.call('RPUSH', 'list', text(n), number, n % 13, n % 5000 == 0 and string.rep(text(n), 300) or '')
              redis.call('APPEND', 'string', text(n) .. string.rep('ab', n % 70))
              for i = 1, 3 do redis.call('XADD', 'stream', n .. '-' .. i, n % 7 == 0 and 'other' or 'field', text(n * i + 0.5), 'n', number) end
            end
            redis.call('XGROUP', 'CREATE', 'stream', 'workers', '0')
            redis.call('XGROUP', 'CREATE', 'stream', 'idle', '$')
            redis.call('XREADGROUP', 'GROUP', 'workers', 'a', 'COUNT', 3, 'STREAMS', 'stream', '>')
            redis.call('XREADGROUP', 'GROUP', 'workers', 'b', 'COUNT', 2, 'STREAMS', 'stream', '>')
            redis.call('XDEL', 'stream', '77-2', '20000-3')
            redis.call('EXPIRE', 'sorted', 7200)
            if redis.pcall('HEXPIRE', 'absent', 1, 'FIELDS', 1, 'a').err == nil then
              for n = 1, 20000 do redis.call('HSET', 'ttls', text(n), n) end
              for n = 1, 20000, 3 do redis.call('HEXPIRE', 'ttls', 3600 + n, 'FIELDS', 1, text(n)) end
            end""";

    private final Path folder;
    private final ImportGround ground;

    LargeValuesIT(@TempDir Path folder) {
        this.folder = folder;
        this.ground = new ImportGround(folder);
    }

    @AfterEach
    void close() {
        ground.close();
    }

    private ImportSide filled(String which) {
        ImportSide source = which.equals("VALKEY") ? ground.client(ground.standalone()) : ground.redis(which);
        source.callAll("EVAL", FILL, "0");
        return source;
    }

    @ParameterizedTest
    @CsvSource({"OLDEST,V8_1", "NEWEST,V9_1", "VALKEY,V9_1"})
    void aSnapshotArrives(String which, Release release) {
        ImportSide source = filled(which);
        MoverCluster target = MoverCluster.form(ground.servers(SMALL_COMMANDS), release, 2, 0);

        ground.cutOver(ground.follow(ground.task(source, ImportGround.TO_FOLLOW, target)));

        assertSame(source, target);
        assertThat(ground.client(target).info("commandstats", "cmdstat_restore"))
                .containsOnly("");
    }

    @ParameterizedTest
    @ValueSource(strings = {"OLDEST", "NEWEST"})
    void aScanDumpsOnlyTheStream(String which) {
        ImportSide source = filled(which);
        MoverCluster target = MoverCluster.standalone(ground.servers(), Release.V9_1, 1);

        ground.cutOver(ground.follow(ground.task(source, ImportGround.TO_READ, target)));

        assertSame(source, target);
        assertThat(source.info("commandstats", "cmdstat_dump").getFirst()).startsWith("calls=1,");
    }

    /** Valkey 9.1 and Redis 8.8 pack an element of this size in another way than earlier servers, and each crashes on the other form. */
    @ParameterizedTest
    @CsvSource({"OLDEST,V9_1,true", "OLDEST,V9_1,false", "NEWEST,V8_1,true", "NEWEST,V8_1,false"})
    void anElementOf16378BytesArrives(String which, Release release, boolean follows) {
        ImportSide source = ground.redis(which);
        source.call("CONFIG SET stream-node-max-bytes 20000");
        source.call("CONFIG SET hash-max-ziplist-value 20000");
        source.call("CONFIG SET zset-max-ziplist-value 20000");
        if (which.equals("NEWEST")) {
            source.call("CONFIG SET set-max-listpack-value 20000 list-max-listpack-size -5");
        }
        source.callAll("EVAL", """
                local odd = string.rep('x', 16378)
                redis.call('XADD', 'stream', '1-1', 'f', odd, 'n', 300)
                redis.call('XADD', 'stream', '1-2', 'f', 'short')
                redis.call('XGROUP', 'CREATE', 'stream', 'workers', '0')
                redis.call('XREADGROUP', 'GROUP', 'workers', 'a', 'COUNT', 1, 'STREAMS', 'stream', '>')
                redis.call('EXPIRE', 'stream', 7200)
                redis.call('XADD', 'longer', '1-1', 'f', string.rep('y', 2097146))
                redis.call('XADD', 'emptied', '1-1', 'f', odd)
                redis.call('XADD', 'emptied', '2-1', 'f', 'short')
                redis.call('XDEL', 'emptied', '2-1')
                redis.call('XTRIM', 'emptied', 'MINID', 2)
                redis.call('RPUSH', 'list', odd, 300)
                redis.call('HSET', 'hash', 'f', odd, 'n', 300)
                redis.call('SADD', 'set', odd, 300)
                redis.call('ZADD', 'sorted', 0.5, odd, 'inf', 300)""", "0");
        MoverCluster target = MoverCluster.standalone(ground.servers(), release, 0);

        ground.cutOver(
                ground.follow(ground.task(source, follows ? ImportGround.TO_FOLLOW : ImportGround.TO_READ, target)));

        assertSame(source, target);
    }

    @Test
    void aStreamArrivesDespiteMaxmemoryClients() throws IOException {
        MoverCluster old = ground.standalone("rdbcompression no");
        ground.client(old)
                .callAll(
                        "EVAL",
                        "for n = 1, 120 do redis.call('XADD', 's', '*', 'f', string.rep('x', 100000)) end",
                        "0");
        Restores.save(old.primaries().getFirst(), folder.resolve("s.rdb"));
        MoverCluster target = ground.standalone("maxmemory 100mb", "maxmemory-clients 10%");

        assertEnds(Restores.refill(target, ofFiles(target, folder, "s.rdb"), "0-16383"), "Completed");

        assertThat(target.primaries().getFirst().call("XLEN", "s")).isEqualTo("120");
    }

    @Test
    void aRefillKeepsALiveKeyAndLeavesNothingBehind() throws IOException {
        MoverCluster old = ground.standalone();
        ImportSide source = ground.client(old);
        source.callAll("EVAL", FILL, "0");
        Restores.save(old.primaries().getFirst(), folder.resolve("large.rdb"));
        MoverCluster target = ground.standalone(SMALL_COMMANDS);
        ground.client(target).call("SET list live");

        assertEnds(
                Restores.refill(target, ofFiles(target, folder, "large.rdb"), "0-16383"),
                "Completed",
                "1 key existed already");

        source.call("SET list live");
        assertSame(source, target);
    }

    @Test
    void aKeyWhoseFirstPiecesWereDeletedDoesNotArriveInPart() throws IOException {
        MoverCluster target = ground.standalone();
        ValkeyServer server = target.primaries().getFirst();
        ok(
                server,
                "EVAL",
                "for n = 1, 60000 do redis.call('RPUSH', 'list', (n < 40000 and 'early' or 'late') .. redis.sha1hex(n)) end return 'OK'",
                "0");
        Restores.save(server, folder.resolve("list.rdb"));
        ObjectNode task = ofFiles(target, folder, "list.rdb");
        try (Gate gate = new Gate(server.ip(), ValkeyServer.PORT).holdingRequest("\nlate")) {
            ((ObjectNode) task.at("/cluster/shards/0/primary"))
                    .put("ip", "127.0.0.1")
                    .put("port", gate.port());
            Mover mover = ground.start(task);
            gate.awaitHeld(mover);
            Eventually.holds(
                    "the first pieces",
                    Mover.LIMIT,
                    () -> server.call("INFO", "keyspace").contains("expires=1"));
            ok(server, "FLUSHALL");
            gate.open();

            Mover.assertEnded(mover.result(), "Failed", "lost the first pieces of the key \"list\"");
        }
        assertThat(server.call("DBSIZE")).isEqualTo("0");
    }

    /** The pieces have a TTL, which the key itself has not. */
    @Test
    void aKeyWithoutTtlIsNotGivenUpForEvictedUnderAVolatilePolicy() throws IOException {
        ValkeyServer old = ground.standalone().primaries().getFirst();
        ok(old, "EVAL", "for n = 1, 130000 do redis.call('SADD', 'set', redis.sha1hex(n)) end return 'OK'", "0");
        Restores.save(old, folder.resolve("set.rdb"));
        MoverCluster target = ground.standalone("maxmemory 12mb", "maxmemory-policy volatile-lru");
        ground.client(target).call("SETRANGE live 4000000 x");

        assertEnds(
                Restores.refill(target, ofFiles(target, folder, "set.rdb"), "0-16383"), "Refused", "ran out of memory");
    }

    /** A failure names the keys, and does not print their values. */
    private void assertSame(ImportSide source, MoverCluster target) {
        boolean redis6 = source.info("server", "redis_version").getFirst().startsWith("6.");
        Map<String, String> original = source.contents(redis6);
        Map<String, String> copy = ground.client(target).contents(redis6);
        assertThat(copy.keySet()).isEqualTo(original.keySet()).hasSizeGreaterThan(5);
        assertThat(original.keySet()).allMatch(key -> Objects.equals(original.get(key), copy.get(key)));
    }
}
