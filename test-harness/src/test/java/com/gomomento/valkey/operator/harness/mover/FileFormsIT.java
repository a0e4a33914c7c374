package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.Restores.assertEnds;
import static com.gomomento.valkey.operator.harness.mover.Restores.ofFiles;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Files work in the forms in which people have them, and a restore says so if a part seems to be missing. */
class FileFormsIT {
    private static final String SAMPLE = "redis-6.2.6";

    private final Path folder;
    private final ImportGround ground;

    FileFormsIT(@TempDir Path folder) {
        this.folder = folder;
        this.ground = new ImportGround(folder);
    }

    @AfterEach
    void close() {
        ground.close();
    }

    private void gzip(String name, byte[] content) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(folder.resolve(name)))) {
            out.write(content);
        }
    }

    @Test
    void packedFilesArriveOrAreRefusedWithTheirTrueReason() throws IOException {
        MoverCluster target = ground.standalone();
        gzip("dump.bak", Files.readAllBytes(Restores.SAMPLES.resolve(SAMPLE + ".rdb")));
        Files.copy(Restores.SAMPLES.resolve(SAMPLE + ".rdb.zst"), folder.resolve("dump.rdb.zst"));
        for (String name : List.of("dump.bak", "dump.rdb.zst")) {
            JsonNode report = assertEnds(ofFiles(target, folder, name), "Completed");
            assertThat(Restores.describe(target.primaries())).isEqualTo(Restores.described(SAMPLE));
            assertThat(report.path("bytes")).isEqualTo(report.path("totalBytes"));

            byte[] whole = Files.readAllBytes(folder.resolve(name));
            Files.write(folder.resolve(name), Arrays.copyOf(whole, whole.length / 2));
            assertEnds(ofFiles(target, folder, name), "Refused", "can't be unpacked with");
        }
        gzip("dump.tgz", ("dump.rdb" + "\0".repeat(249) + "ustar").getBytes(StandardCharsets.US_ASCII));
        assertEnds(ofFiles(target, folder, "dump.tgz"), "Refused", "is a tar archive");
        ground.write("dump.zip", "PK\3\4");
        assertEnds(ofFiles(target, folder, "dump.zip"), "Refused", "is packed with zip");
    }

    @Test
    void aFolderStandsForItsFilesAndAMissingShardIsNoticed() throws IOException {
        MoverCluster source = MoverCluster.form(ground.servers(), Release.V9_1, 3, 0);
        ImportSide client = ground.client(source);
        IntStream.range(0, 300).forEach(i -> client.call("SET key" + i + " 1"));
        Files.createDirectory(folder.resolve("export"));
        ground.write("export/0.rdb.sha256", "no dump");
        for (int i = 0; i < 3; i++) {
            Restores.save(source.primaries().get(i), folder.resolve("export/" + i + ".rdb"));
        }
        MoverCluster target = ground.standalone();

        client.call("SET deleted-since 1");
        Restores.save(source.primaries().getFirst(), folder.resolve("export/0.rdb.bak"));
        for (String stray : List.of("._0.rdb", "temp-17.rdb", "temp-rewriteaof-bg-17.aof", ".DS_Store")) {
            ground.write("export/" + stray, "no dump");
        }
        for (String item : List.of("export", "./export/", "export/*.rdb")) {
            JsonNode report = assertEnds(ofFiles(target, folder, item), "Completed");
            assertThat(report.path("keys").asInt()).isEqualTo(300);
            assertThat(report.path("message").asString()).contains("stands for 0.rdb, 1.rdb, 2.rdb, and not for ");
        }
        gzip("export/2.rdb.GZ", Files.readAllBytes(folder.resolve("export/2.rdb")));
        assertEnds(ofFiles(target, folder, "export"), "Refused", "has 2.rdb and 2.rdb.GZ");
        Files.delete(folder.resolve("export/2.rdb"));
        assertEnds(ofFiles(target, folder, "export"), "Completed", "1.rdb, 2.rdb.GZ, and not for 0.rdb.bak");
        assertEnds(
                ofFiles(target, folder, "export/0.rdb", "export/2.rdb.GZ"),
                "Completed",
                "the file of a shard may be missing");
        assertEnds(ofFiles(target, folder, "export/*.gz"), "Refused", "does not exist");
        ground.write("export/appendonly.aof.manifest", "file appendonly.aof.1.incr.aof seq 1 type i\n");
        assertEnds(ofFiles(target, folder, "export"), "Refused", "has append-only files and others");
        assertEnds(
                ofFiles(target, Path.of("src/test/resources/backups").toAbsolutePath(), "format-1"),
                "Refused",
                "is a backup");
    }

    /** Other backup tools describe their dumps in files with the names that a backup and append-only files have, too. */
    @Test
    void theManifestsOfOtherToolsAreIgnored() throws IOException {
        MoverCluster target = ground.standalone();
        Files.createDirectory(folder.resolve("export"));
        Files.copy(Restores.SAMPLES.resolve(SAMPLE + ".rdb"), folder.resolve("export/dump.rdb"));
        ground.write("export/dump.manifest", "dump.rdb 1234\n");
        for (String manifest :
                List.of("{\"format\": 1, \"shards\": [\"dump.rdb\"]}", "[]", "", "no JSON", " ".repeat(20 << 20))) {
            ground.write("export/manifest.json", manifest);

            assertEnds(ofFiles(target, folder, "export"), "Completed", "stands for dump.rdb");
        }
        assertThat(Restores.describe(target.primaries())).isEqualTo(Restores.described(SAMPLE));
    }

    @Test
    void aLibraryThatCannotBeLoadedIsNamed() {
        ObjectNode task = ofFiles(ground.standalone(), Restores.SAMPLES, SAMPLE + ".rdb.zst");

        JsonNode report = Mover.run(folder, task, "-DZstdTempFolder=" + folder.resolve("absent"));

        Mover.assertEnded(report, "Refused", "can't load its library for zstd", "use gzip");
    }

    @Test
    void aFolderOfS3StandsForItsFilesAlsoAtTheTopOfTheBucket() throws IOException {
        MoverCluster target = ground.standalone();
        try (SeaweedFs s3 = new SeaweedFs(folder)) {
            for (String key : List.of("top.rdb.zst", "export/day/0.rdb.zst")) {
                s3.put(key, Files.readAllBytes(Restores.SAMPLES.resolve(SAMPLE + ".rdb.zst")));
            }
            for (List<String> place :
                    List.of(List.of("", "*.zst"), List.of("", "export/day"), List.of("export", "day/"))) {
                ObjectNode task = ofFiles(target, folder, place.getLast()).set("store", s3.toTask(place.getFirst()));
                assertThat(assertEnds(task, "Completed").path("keys").asInt())
                        .isEqualTo(Restores.described(SAMPLE).size());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"OLDEST,yes,appendonly.aof", "NEWEST,yes,appendonlydir", "NEWEST,no,."})
    void appendOnlyFilesGiveWhatTheirServerHad(String redis, String preamble, String item) throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        ImportSide source = ground.redis(
                redis, "--dir", data.toString(), "--appendonly", "yes", "--aof-use-rdb-preamble", preamble);
        if (redis.equals("NEWEST")) {
            source.call("CONFIG SET aof-timestamp-enabled yes");
        }
        try (ImportWorkload workload = new ImportWorkload(source, 65, false)) {
            workload.await(600);
            Stream.of("SET prolonged 1 PX 1500", "BGREWRITEAOF").forEach(source::call);
            Eventually.holds(
                    "the rewrite",
                    Mover.LIMIT,
                    () -> source.info("persistence", "aof_rewrite_in_progress").contains("0"));
            source.call("PERSIST prolonged");
            workload.await(1500);
            source.call("CLIENT PAUSE 600000 WRITE");
        }
        MoverCluster target = MoverCluster.form(ground.servers(), Release.V9_1, 2, 0);

        assertEnds(ofFiles(target, data, item), "Completed");

        ground.assertSame(source, target);
    }

    @Test
    void whatAppendOnlyFilesLackIsSaid() throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        ImportSide source =
                ground.redis("NEWEST", "--dir", data.toString(), "--appendonly", "yes", "--appendfsync", "always");
        Stream.of("SET a 1", "MULTI", "SET a 2", "SET b 2", "EXEC").forEach(source::call);
        MoverCluster target = ground.standalone();
        String base = "appendonlydir/appendonly.aof.1.base.rdb";
        String increment = "appendonlydir/appendonly.aof.1.incr.aof";

        assertEnds(ofFiles(target, data, base), "Completed", "all later writes are missing", "have no key");
        assertEnds(ofFiles(target, data, base, increment), "Refused", "name just their folder");
        assertEnds(ofFiles(target, data, "appendonlydir").put("slots", "0"), "Refused", "can't refill");
        source.call("SAVE");
        assertEnds(ofFiles(target, data, "."), "Refused", "append-only files and others");

        byte[] whole = Files.readAllBytes(data.resolve(increment));
        Files.write(data.resolve(increment), Arrays.copyOf(whole, whole.length - 3));
        assertEnds(ofFiles(target, data, "appendonlydir"), "Completed", "last write or transaction was left out");
        assertThat(ground.client(target).call("MGET a b")).isEqualTo("[1, nil]");

        Files.delete(data.resolve(increment));
        assertEnds(ofFiles(target, data, "appendonlydir"), "Refused", "although the manifest lists it");
    }
}
