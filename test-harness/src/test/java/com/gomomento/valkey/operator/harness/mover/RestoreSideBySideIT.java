package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.MoverCluster.ok;
import static com.gomomento.valkey.operator.harness.mover.Restores.assertEnds;
import static com.gomomento.valkey.operator.harness.mover.Restores.keys;
import static com.gomomento.valkey.operator.harness.mover.Restores.ofBackup;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The shards of a backup arrive side by side, with the same result as one after the other, and are on the volumes at the end. */
class RestoreSideBySideIT {

    /** The hash tag of a slot in each of three shards. The last two are in the second half of the slots. */
    private static final List<String> TAGS = List.of("{b}", "{1}", "{a}");

    private static final int KEYS = 5000;
    private static final String STRINGS =
            "for n = 1, " + KEYS + " do redis.call('SET', KEYS[1] .. n, string.rep('x', 1000)) end return 'OK'";

    private final Path store;
    private final ValkeyServers servers = new ValkeyServers();
    private final ValkeyServers others = new ValkeyServers();

    RestoreSideBySideIT(@TempDir Path store) {
        this.store = store;
    }

    @AfterEach
    void end() {
        servers.close();
        others.close();
    }

    private void fillAndBackUp(MoverCluster cluster, String script) {
        for (int shard = 0; shard < TAGS.size(); shard++) {
            ok(cluster.primaries().get(shard), "EVAL", script, "1", TAGS.get(shard));
        }
        ObjectNode task = cluster.backupTask(Mover.volume(store), "all", "1");
        task.at("/cluster/shards").forEach(shard -> ((ObjectNode) shard).remove("source"));
        Mover.assertEnded(Mover.run(store, task), "Completed");
    }

    /** Runs a restore whose keys for the first shard are held back, until {@code meanwhile} has returned. */
    private static JsonNode runWithFirstShardHeld(MoverCluster cluster, ObjectNode task, Runnable meanwhile) {
        try (Gate gate =
                new Gate(cluster.primaries().getFirst().ip(), ValkeyServer.PORT).holdingRequest("\nRESTORE\r")) {
            ((ObjectNode) task.at("/cluster/shards/0/primary"))
                    .put("ip", "127.0.0.1")
                    .put("port", gate.port());
            CompletableFuture<JsonNode> report =
                    CompletableFuture.supplyAsync(() -> Restores.run(task), Thread::startVirtualThread);
            meanwhile.run();
            gate.open();
            return report.join();
        }
    }

    private static void awaitKeysOfOtherShards(MoverCluster cluster) {
        Eventually.holds(
                "most keys of the other shards, and none of the first",
                Mover.LIMIT,
                // The last batch is sent when it is full, or at the end.
                () -> keys(cluster.primaries().subList(0, 1)) == 0
                        && cluster.primaries().subList(1, 3).stream()
                                .map(primary -> keys(List.of(primary)))
                                .allMatch(count -> count > KEYS - 100 && count <= KEYS));
    }

    @Test
    void aSlowShardHoldsUpNoOtherAndAFailedOneEndsAll() {
        MoverCluster cluster = MoverCluster.form(servers, Release.V9_1, 3, 0);
        fillAndBackUp(cluster, STRINGS);
        cluster.primaries().forEach(primary -> ok(primary, "FLUSHALL"));

        JsonNode report =
                runWithFirstShardHeld(cluster, ofBackup(cluster, store, "all"), () -> awaitKeysOfOtherShards(cluster));

        assertThat(Mover.assertEnded(report, "Completed").path("keys").asInt()).isEqualTo(3 * KEYS);
        assertThat(keys(cluster.primaries())).isEqualTo(3 * KEYS);

        cluster.primaries().forEach(primary -> ok(primary, "FLUSHALL"));
        report = runWithFirstShardHeld(cluster, ofBackup(cluster, store, "all"), () -> {
            awaitKeysOfOtherShards(cluster);
            cluster.primaries().getLast().kill();
        });
        Mover.assertEnded(report, "Failed", "lost its connection to pod server-3");
    }

    /** The middle file is read beside the last one, and its keys go to the same primary. */
    @Test
    void filesThatShareAPrimaryKeepTheirDatabasesAndTheFirstOnesLibraryWins() {
        MoverCluster source = MoverCluster.form(servers.with("cluster-databases 3"), Release.V9_1, 3, 0);
        MoverCluster target = MoverCluster.form(others.with("cluster-databases 3"), Release.V9_1, 2, 0);
        for (int shard = 0; shard < TAGS.size(); shard++) {
            source.primaries()
                    .get(shard)
                    .call(
                            "FUNCTION",
                            "LOAD",
                            "#!lua name=lib\nredis.register_function('shard', function() return " + shard + " end)");
        }
        // Each database gets a value in pieces.
        fillAndBackUp(source, """
                if KEYS[1] == '{b}' then return 'OK' end
                for database = 0, 2 do
                  redis.call('SELECT', database)
                  for n = 1, 2000 * (database + 1) do redis.call('SET', KEYS[1] .. n, database) end
                  for n = 1, 30000 + database do redis.call('SADD', KEYS[1] .. 'set', redis.sha1hex(n)) end
                end
                return 'OK'""");

        assertEnds(ofBackup(target, store, "all"), "Completed", "differ in the function libraries lib");

        String describe = """
                local all = {}
                for database = 0, 2 do
                  redis.call('SELECT', database)
                  table.insert(all, redis.call('GET', KEYS[1] .. 2000 * (database + 1)) .. ' ' .. redis.call('SCARD', KEYS[1] .. 'set'))
                end
                return table.concat(all, ', ')""";
        assertThat(TAGS.subList(1, 3))
                .extracting(tag -> target.primaries().getLast().call("EVAL", describe, "1", tag))
                .containsOnly("0 30000, 1 30001, 2 30002");
        assertThat(target.primaries())
                .extracting(primary -> primary.call("FCALL", "shard", "0"))
                .containsOnly("0");
    }

    /** The heap has 276 MiB, and each value is sent whole. */
    @Test
    void theMoverNeedsMemoryForOnlyOneLargeValue() {
        MoverCluster cluster = MoverCluster.form(servers.with("rdbcompression no"), Release.V9_1, 3, 0);
        fillAndBackUp(
                cluster, "redis.call('HSET', KEYS[1], 'field', string.rep(string.rep('x', 1000), 110000)) return 'OK'");

        Mover.assertEnded(Mover.run(store, ofBackup(cluster, store, "all")), "Completed");

        for (int shard = 0; shard < TAGS.size(); shard++) {
            assertThat(cluster.primaries().get(shard).call("HSTRLEN", TAGS.get(shard), "field"))
                    .isEqualTo("110000000");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"V8_1", "V9_1"})
    void serversWithVolumesSyncInBatchesAndKeepNoOldKeysInTheirFiles(Release release) {
        MoverCluster cluster = MoverCluster.form(servers.with("appendonly yes"), release, 3, 3);
        fillAndBackUp(cluster, STRINGS);
        ValkeyServer first = cluster.primaries().getFirst();
        ok(first, "SET", "{b}unsaved", "old value");
        awaitRewrites(cluster);
        ObjectNode task = ofBackup(cluster, store, "all");
        task.findParents("memoryLimitBytes").forEach(node -> ((ObjectNode) node).put("hasVolume", true));
        ObjectNode refill = task.deepCopy();

        JsonNode report = runWithFirstShardHeld(cluster, task, () -> {
            awaitKeysOfOtherShards(cluster);
            assertThat(List.of(first, cluster.replicas().getFirst()))
                    .extracting(RestoreSideBySideIT::fsync)
                    .containsOnly("no");
        });

        Mover.assertEnded(report, "Completed");
        assertThat(cluster.all()).extracting(RestoreSideBySideIT::fsync).containsOnly("always");
        assertThat(keys(cluster.replicas())).isEqualTo(3 * KEYS);
        awaitRewrites(cluster);
        for (ValkeyServer server : List.of(first, cluster.replicas().getFirst())) {
            Eventually.holds(
                    "the end of the old file", Mover.LIMIT, () -> !files(server).contains("unsaved"));
            assertThat(files(server)).contains("{b}" + KEYS);
        }

        cluster.all().forEach(server -> ok(server, "CONFIG", "SET", "appendfsync", "everysec"));
        assertEnds(Restores.refill(cluster, refill, SlotSet.ALL.toString()), "Completed");
        assertThat(cluster.all()).extracting(RestoreSideBySideIT::fsync).containsOnly("always");

        cluster.all().forEach(server -> ok(server, "CONFIG", "SET", "appendfsync", "everysec"));
        assertEnds(ofBackup(cluster, store, "all"), "Completed");
        assertThat(cluster.all())
                .as("without volumes, the directive is the user's")
                .extracting(RestoreSideBySideIT::fsync)
                .containsOnly("everysec");
    }

    private static void awaitRewrites(MoverCluster cluster) {
        Eventually.holds(
                "the end of all rewrites",
                Mover.LIMIT,
                () -> cluster.all().stream()
                        .map(MoverCluster::info)
                        .allMatch(info ->
                                info.is("aof_rewrite_in_progress", "0") && info.is("aof_rewrite_scheduled", "0")));
    }

    private static String fsync(ValkeyServer server) {
        return server.call("CONFIG", "GET", "appendfsync").lines().toList().getLast();
    }

    private static String files(ValkeyServer server) {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(server.folder().resolve("appendonlydir"))) {
            for (Path file : files.toList()) {
                text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
            return text.toString();
        } catch (NoSuchFileException e) {
            // The server has deleted an old file just now.
            return files(server);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
