package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.MoverCluster.ok;
import static com.gomomento.valkey.operator.harness.mover.Restores.SAMPLES;
import static com.gomomento.valkey.operator.harness.mover.Restores.assertEnds;
import static com.gomomento.valkey.operator.harness.mover.Restores.describe;
import static com.gomomento.valkey.operator.harness.mover.Restores.described;
import static com.gomomento.valkey.operator.harness.mover.Restores.keys;
import static com.gomomento.valkey.operator.harness.mover.Restores.ofBackup;
import static com.gomomento.valkey.operator.harness.mover.Restores.ofFiles;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.valkey.CounterModule;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What arrives in real servers is what real servers had, and what can't arrive is refused before anything is written. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestoreIT {

    /** Has the backup {@code format-1}, of the sample valkey-9.1.0 in two shards. Never make it anew: users have such backups. */
    private static final Path BACKUPS = Path.of("src/test/resources/backups").toAbsolutePath();

    private static final String FORMAT_1 = "format-1";

    private final List<ValkeyServers> servers =
            Stream.generate(ValkeyServers::new).limit(4).toList();
    private final MoverCluster cluster9 =
            MoverCluster.form(servers.get(0).with("cluster-databases 4"), Release.V9_1, 3, 3);
    private final MoverCluster cluster8 = MoverCluster.form(servers.get(1), Release.V8_1, 2, 0);
    private final MoverCluster single9 =
            MoverCluster.standalone(servers.get(2).with("enable-module-command yes"), Release.V9_1, 0);
    private final MoverCluster single8 = MoverCluster.standalone(servers.get(3).with("databases 16"), Release.V8_1, 1);
    private final ValkeyServer nine = single9.primaries().getFirst();
    private final ValkeyServer eight = single8.primaries().getFirst();

    @AfterAll
    void end() {
        servers.forEach(ValkeyServers::close);
    }

    private static void assertHas(MoverCluster target, List<String> data) throws IOException {
        assertThat(describe(target.primaries())).containsExactlyElementsOf(data);
        // At once, because a restore ends only when the replicas have everything.
        assertThat(keys(target.replicas())).isEqualTo(target.replicas().isEmpty() ? 0 : keys(target.primaries()));
    }

    private static void assertRefusedUnwritten(MoverCluster target, ObjectNode task, String... words) {
        List<String> before = changes(target);
        assertThat(assertEnds(task, "Refused", words).path("phase").asString()).isEqualTo("Checking");
        assertThat(changes(target)).isEqualTo(before);
    }

    private static List<String> changes(MoverCluster target) {
        return target.primaries().stream()
                .map(server -> MoverCluster.info(server)
                        .find("rdb_changes_since_last_save")
                        .orElseThrow())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis-6.2.6",
                "redis-7.2.11",
                "redis-7.4.7",
                "redis-8.6.2",
                "redis-8.8.0",
                "valkey-8.1.1",
                "valkey-9.1.0"
            })
    void theFileOfEachReleaseArrivesInBothModes(String sample) throws IOException {
        List<String> data = described(sample);
        for (MoverCluster target : List.of(cluster9, single9)) {
            JsonNode report = assertEnds(ofFiles(target, SAMPLES, sample + ".rdb"), "Completed");
            assertHas(target, data);
            assertThat(report.has("message")).as("%s", report).isFalse();
            assertThat(report.path("keys").asInt()).isEqualTo(data.size());
            assertThat(List.of(
                            report.path("bytes").asLong(),
                            report.path("totalBytes").asLong()))
                    .containsOnly(Files.size(SAMPLES.resolve(sample + ".rdb")));
            assertThat(Instant.parse(report.path("takenAt").asString())).isAfter("2026-01-01T00:00:00Z");
            assertThat(target.primaries())
                    .extracting(server -> server.call("FCALL", "hello", "0"))
                    .containsOnly(sample.startsWith("redis-6") ? "-ERR Function not found" : "hello");
        }
        ObjectNode intoEight = ofFiles(single8, SAMPLES, sample + ".rdb");
        if (data.toString().contains("4000000123456")) {
            assertRefusedUnwritten(single8, intoEight, " ttls\" has fields with a TTL", "use Valkey 9");
        } else {
            assertEnds(intoEight, "Completed");
            assertHas(single8, data);
        }
    }

    @Test
    void entriesThatXnackReleasedCanBeClaimedAtOnce() {
        assertEnds(ofFiles(single9, SAMPLES, "redis-8.8.0.rdb"), "Completed");
        String decades = Long.toString(Duration.ofDays(18_000).toMillis());
        assertThat(nine.call("XAUTOCLAIM", "stream", "workers", "new", decades, "0", "JUSTID")
                        .lines())
                .containsExactly("0-0", "1-1", "5-1");
    }

    @Test
    void theFirstFormatOfBackupsIsRestored() throws IOException {
        for (MoverCluster target : List.of(cluster9, single9)) {
            assertEnds(ofBackup(target, BACKUPS, FORMAT_1), "Completed");
            assertHas(target, described("valkey-9.1.0"));
            assertThat(target.primaries().getLast().call("FCALL", "hello", "0")).isEqualTo("hello");
        }
    }

    @Test
    void aBackupOfValkey8GoesIntoValkey9AndBack(@TempDir Path store) throws IOException {
        ok(eight, "FLUSHALL");
        ok(eight, "EVAL", Files.readString(SAMPLES.resolve("fill.lua")), "0");
        List<String> data = describe(single8.primaries());
        Mover.assertEnded(Mover.run(store, single8.backupTask(Mover.volume(store), "eight", "1")), "Completed");
        Mover.assertEnded(Mover.run(store, ofBackup(cluster9, store, "eight")), "Completed");
        assertHas(cluster9, data);

        Mover.assertEnded(Mover.run(store, cluster9.backupTask(Mover.volume(store), "nine", "2")), "Completed");
        assertEnds(ofBackup(cluster8, store, "nine"), "Completed");
        assertHas(cluster8, data);
    }

    @Test
    void aCheckWritesNothingAndRefusesWhatARestoreWould(@TempDir Path store) throws IOException {
        List<String> before = changes(cluster9);
        assertEnds(Restores.check(cluster9, BACKUPS, FORMAT_1), "Completed");
        assertThat(changes(cluster9)).isEqualTo(before);

        assertRefusedUnwritten(single8, Restores.check(single8, BACKUPS, FORMAT_1), "use Valkey 9");
        assertRefusedUnwritten(single9, Restores.check(single9, BACKUPS, "format-2"), "such as format-1 (20");
        Path file = copyOfFormat1(store, text -> text).getLast();
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        assertRefusedUnwritten(cluster9, Restores.check(cluster9, store, FORMAT_1), "is damaged");
    }

    /** A server can have keys of slots that it does not own. They must not come back. */
    @Test
    void aFileGivesOnlyTheSlotsThatTheManifestStates(@TempDir Path store) throws IOException {
        copyOfFormat1(store, text -> text.replace("\"0-8191\"", "\"0\"").replace("\"8192-", "\"1-"));
        assertEnds(ofBackup(cluster9, store, FORMAT_1), "Completed");
        assertThat(describe(cluster9.primaries().subList(0, 1)))
                .singleElement()
                .asString()
                .contains("has%20no%20name");
    }

    @Test
    void aRefillAddsItsSlotsAndTouchesNothingElse(@TempDir Path store) throws IOException {
        assertEnds(ofBackup(cluster9, BACKUPS, FORMAT_1), "Completed");
        MoverCluster first = new MoverCluster(
                false, cluster9.primaries().subList(0, 1), cluster9.replicas().subList(0, 1));
        ValkeyServer server = first.primaries().getFirst();
        ok(server, "SET", "", "newer");
        ok(server, "SET", "b", "never saved");
        List<String> data = describe(first.primaries());
        ok(server, "FLUSHALL");
        ok(server, "SET", "", "newer");
        ok(server, "SET", "b", "never saved");
        ok(server, "FUNCTION", "FLUSH");
        Files.delete(copyOfFormat1(store, text -> text).getLast());

        assertEnds(Restores.refill(first, ofBackup(first, store, FORMAT_1), "0"), "Completed", "1 key existed already");
        assertThat(describe(first.primaries())).hasSize(2);
        assertEnds(
                Restores.refill(
                        first,
                        ofBackup(first, store, FORMAT_1),
                        SlotSet.share(0, 3).toString()),
                "Completed");
        assertHas(first, data);
        assertThat(server.call("FCALL", "hello", "0")).isEqualTo("hello");
        assertEnds(ofBackup(first, store, FORMAT_1).put("slots", "0-6000"), "Failed", "540 slots are on none");
    }

    @Test
    void theFirstOfSeveralFilesWins(@TempDir Path store) throws IOException {
        Restores.writeStrings(store.resolve("a.rdb"), 2, "first", "both", "a");
        Restores.writeStrings(store.resolve("b .. b.rdb"), 2, "second", "both", "b");
        assertEnds(ofFiles(single9, store, "a.rdb", "b .. b.rdb", "a.rdb"), "Completed", "2 keys came again");
        assertThat(nine.call("MGET", "both1", "a1", "b1").lines()).containsExactly("first", "first", "second");
    }

    @Test
    void whatIsLeftOutIsSaid(@TempDir Path store) throws IOException {
        String code = "#!lua name=greetings\nserver.register_function('hello', function() return 'other' end)";
        String file = "VALKEY080"
                + "\367\201\0\0\0\0\0\0\0\0\2\2\0" // a module's own data
                + "\365\100" + (char) code.length() + code
                + "\363\3job\1\114\344\114\344" // an import of slot 3300, which has the key b
                + "\0\1b\4half\0\1c\5whole";
        Restores.writeFile(store.resolve("odd.rdb"), file.getBytes(StandardCharsets.ISO_8859_1));
        Files.copy(SAMPLES.resolve("redis-7.2.11.rdb"), store.resolve("first.rdb"));
        Files.copy(SAMPLES.resolve("redis-cluster.rdb"), store.resolve("cluster.rdb"));
        assertEnds(
                ofFiles(single9, store, "first.rdb", "odd.rdb", "cluster.rdb"),
                "Completed",
                "libraries greetings, and the first file won",
                "left out (AAAAAAAAA)",
                "still importing");
        assertThat(nine.call("MGET", "b", "c", "clustered").lines()).containsExactly("", "whole", "text");
        assertThat(nine.call("FCALL", "hello", "0")).isEqualTo("hello");
    }

    @Test
    void whatHasExpiredSinceStaysAway(@TempDir Path store) throws IOException {
        ok(nine, "FLUSHALL");
        ok(nine, "SET", "stays", "1");
        nine.call("EVAL", """
                redis.call('SET', 'gone', 1, 'PX', 700)
                redis.call('HSET', 'some', 'gone', 1, 'stays', 1)
                redis.call('HSET', 'all', 'gone', 1)
                redis.call('HPEXPIRE', 'some', 700, 'FIELDS', 1, 'gone')
                redis.call('HPEXPIRE', 'all', 700, 'FIELDS', 1, 'gone')""", "0");
        Restores.save(nine, store.resolve("old.rdb"));
        Eventually.holds("the expiry", Mover.LIMIT, () -> keys(single9.primaries()) == 2);
        assertEnds(ofFiles(cluster9, store, "old.rdb"), "Completed", "1 key had expired");
        Eventually.holds("the expiry", Mover.LIMIT, () -> keys(cluster9.primaries()) == 2);
        assertThat(describe(cluster9.primaries())).isEqualTo(describe(single9.primaries()));
    }

    @Test
    void aModulesValueNeedsItsModule(@TempDir Path store) throws IOException, InterruptedException {
        ok(nine, "FLUSHALL");
        ok(nine, "MODULE", "LOAD", CounterModule.directive(store, 1).replace("loadmodule ", ""));
        assertThat(nine.call("COUNTER.ADD", "visits", "41")).isEqualTo("41");
        Restores.save(nine, store.resolve("module.rdb"));
        ok(nine, "FLUSHALL");
        assertEnds(ofFiles(single9, store, "module.rdb"), "Completed");
        assertThat(nine.call("COUNTER.ADD", "visits", "1")).isEqualTo("42");
        assertRefusedUnwritten(
                cluster9,
                ofFiles(cluster9, store, "module.rdb"),
                "\"visits\" has the type counter-1",
                "loads this module");
        assertRefusedUnwritten(cluster8, ofFiles(cluster8, SAMPLES, "redis-vector-set.rdb"), "the type vectorset");
    }

    @Test
    void whatTheServersCannotHoldIsRefused(@TempDir Path store) throws IOException {
        assertRefusedUnwritten(
                single9,
                ofFiles(single9, SAMPLES, "redis-6.2.6.rdb", "redis-array.rdb"),
                "an array of Redis",
                "\"sparse\"");
        assertRefusedUnwritten(
                cluster8,
                ofFiles(cluster8, SAMPLES, "redis-7.2.11.rdb"),
                "database 3",
                "Valkey 9 and set cluster-databases to 4");

        Restores.writeStrings(store.resolve("large.rdb"), 1, "x".repeat((1 << 20) + 1), "large");
        ok(nine, "CONFIG", "SET", "proto-max-bulk-len", "1mb");
        assertRefusedUnwritten(single9, ofFiles(single9, store, "large.rdb"), "\"large0\"", "raise proto-max-bulk-len");
        ok(nine, "CONFIG", "SET", "proto-max-bulk-len", "512mb");
        assertEnds(ofFiles(single9, store, "large.rdb"), "Completed");
        assertThat(nine.call("STRLEN", "large0")).isEqualTo("1048577");
    }

    @Test
    void aDamagedBackupIsRefused(@TempDir Path store) throws IOException {
        ObjectNode task = ofBackup(cluster9, store, FORMAT_1);
        assertRefusedUnwritten(cluster9, task, "no complete backup");
        Path last = copyOfFormat1(store, text -> text).getLast();
        byte[] sound = Files.readAllBytes(last);
        ObjectNode another = task.deepCopy();
        another.withObjectProperty("backup").put("id", "another");
        assertRefusedUnwritten(cluster9, another, "another ValkeyBackup");

        byte[] changed = sound.clone();
        // The type of a key, which is then unknown.
        changed[new String(sound, StandardCharsets.ISO_8859_1).indexOf("\0\6{tag}a")] = 99;
        Files.write(last, changed);
        assertRefusedUnwritten(cluster9, task, last.getFileName() + " ", "is damaged: its checksum is wrong");
        changed = sound.clone();
        Arrays.fill(changed, sound.length - 8, sound.length, (byte) 0);
        Files.write(last, changed);
        assertRefusedUnwritten(cluster9, task, "SHA-256");
        Files.write(last, Arrays.copyOf(sound, 200));
        assertRefusedUnwritten(cluster9, task, "it has 200 bytes");
        assertRefusedUnwritten(
                cluster9, ofFiles(cluster9, store, FORMAT_1 + "/" + last.getFileName()), "breaks off after 200 bytes");
        Files.delete(last);
        assertRefusedUnwritten(cluster9, task, "does not exist");
        copyOfFormat1(store, text -> text.replaceFirst("\"format\" *: 1", "\"format\": 2"));
        assertRefusedUnwritten(cluster9, task, "has format 2");
    }

    @Test
    void serversWithTlsAreRestored(@TempDir Path folder) throws IOException {
        String host = "cache.shop.svc.cluster.local";
        var files = Authority.root(folder.resolve("ca")).issue(host, Duration.ofDays(1));
        String ca =
                Files.writeString(folder.resolve("ca.crt"), files.authorities()).toString();
        String certificate = Files.writeString(folder.resolve("tls.crt"), files.certificate())
                .toString();
        String key = Files.writeString(folder.resolve("tls.key"), files.key()).toString();
        ok(
                nine,
                "CONFIG",
                "SET",
                "tls-cert-file",
                certificate,
                "tls-key-file",
                key,
                "tls-ca-cert-file",
                ca,
                "tls-port",
                "6380");
        ObjectNode task = ofBackup(single9, BACKUPS, FORMAT_1);
        ((ObjectNode) task.at("/cluster/shards/0/primary")).put("port", 6380);
        ObjectNode tls = task.withObject("/cluster/tls")
                .put("caFile", ca)
                .put("certFile", certificate)
                .put("keyFile", key);

        tls.put("serverName", "other." + host);
        assertEnds(task, "Failed", "can't log in to pod");
        tls.put("serverName", host);
        assertEnds(task, "Completed");
        assertHas(single9, described("valkey-9.1.0"));
    }

    /** Returns the copy's RDB files, in the order of their shards. */
    private static List<Path> copyOfFormat1(Path store, UnaryOperator<String> change) throws IOException {
        Path copy = Files.createDirectories(store.resolve(FORMAT_1));
        try (Stream<Path> listed = Files.list(BACKUPS.resolve(FORMAT_1))) {
            List<Path> files = listed.sorted().toList();
            for (Path file : files) {
                Files.write(copy.resolve(file.getFileName()), Files.readAllBytes(file));
            }
            Files.writeString(
                    copy.resolve("manifest.json"), change.apply(Files.readString(copy.resolve("manifest.json"))));
            return files.stream()
                    .map(file -> copy.resolve(file.getFileName()))
                    .filter(file -> file.toString().endsWith(".rdb"))
                    .toList();
        }
    }
}
