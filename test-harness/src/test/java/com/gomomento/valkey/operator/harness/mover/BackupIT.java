package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.Mover.assertEnded;
import static com.gomomento.valkey.operator.harness.mover.MoverCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Snapshots of real servers, onto a volume. {@link BackupStoreIT} has what depends on the store. */
@Execution(ExecutionMode.CONCURRENT)
class BackupIT {
    private static final String ID = "0b5c1e52-7c0e-4d5e-9d55-0c6f0e6f3a11";
    private static final String FIRST_PRIMARY = "/cluster/shards/0/primary";

    private final ValkeyServers servers =
            new ValkeyServers().with("enable-debug-command yes").with("rdbcompression no");
    private Path scratch;
    private Path volume;
    private StoredBackup stored;

    @BeforeEach
    void mount(@TempDir Path folder) throws IOException {
        scratch = folder;
        volume = Files.createDirectory(folder.resolve("volume"));
        stored = new StoredBackup(Mover.volume(volume), "nightly");
    }

    @AfterEach
    void end() {
        servers.close();
    }

    private ObjectNode task(MoverCluster cluster) {
        return cluster.backupTask(stored.store(), stored.name(), ID);
    }

    private static ObjectNode through(Gate gate, ObjectNode task, String node) {
        task.withObject(node).put("ip", "127.0.0.1").put("port", gate.port());
        return task;
    }

    private void assertFailedClean(JsonNode report, String... words) {
        assertThat(assertEnded(report, "Failed", words).path("clean").asBoolean())
                .isTrue();
        assertThat(volume).isEmptyDirectory();
    }

    private MoverCluster filledServer(Release release) {
        MoverCluster cluster = MoverCluster.standalone(servers, release, 0);
        ok(cluster.primaries().getFirst(), "DEBUG", "POPULATE", "40000", "key", "1000");
        return cluster;
    }

    /** A reader that states no version gets a format that can't hold a field's TTL, and the server's fork fails. */
    @Test
    void aClusterIsCopiedFromReplicasWhereItHasThem() throws Exception {
        MoverCluster cluster = MoverCluster.form(servers.with("cluster-databases 4"), Release.V9_1, 2, 1);
        ValkeyServer first = cluster.primaries().getFirst();
        ok(
                first,
                "EVAL",
                "for i = 1, 500 do redis.call('SET', KEYS[1] .. i, i) end return redis.call('SET', KEYS[1], 1)",
                "1",
                "{b}");
        ok(first, "EVAL", "redis.call('SELECT', 3) return redis.call('SET', KEYS[1], 1)", "1", "{b}");
        assertThat(cluster.primaries().getLast().call("HSETEX", "{a}", "EX", "9000", "FIELDS", "1", "field", "value"))
                .isEqualTo("1");
        Instant before = Instant.now().minusMillis(1);

        JsonNode report = assertEnded(Mover.run(scratch, task(cluster)), "Completed");

        Manifest manifest = stored.assertWholeAndAlone();
        assertThat(manifest.shards())
                .extracting(Manifest.Shard::slots)
                .containsExactly(SlotSet.share(0, 2), SlotSet.share(1, 2));
        assertThat(manifest.shards().getFirst().databases())
                .containsExactly(new Manifest.Database(0, 501), new Manifest.Database(3, 1));
        assertThat(manifest.shards())
                .allMatch(shard ->
                        shard.rdbVersion() == 80 && shard.serverVersion().startsWith("9.1."));
        assertThat(manifest.takenAt())
                .isAfter(before)
                .isEqualTo(Instant.parse(report.path("takenAt").asString()));
        assertThat(report.path("keys").asLong()).isEqualTo(503);
        assertThat(report.path("bytes").asLong()).isEqualTo(manifest.bytes());
        assertThat(MoverCluster.info(cluster.replicas().getFirst()).number("sync_full"))
                .isEqualTo(1);
        assertThat(cluster.replicas().getFirst().folder().resolve("dump.rdb")).doesNotExist();

        assertThat(Mover.run(scratch, task(cluster)).path("takenAt")).isEqualTo(report.path("takenAt"));
        assertEnded(
                Mover.run(scratch, cluster.backupTask(stored.store(), stored.name(), "other")),
                "Refused",
                "another backup");
        assertThat(stored.assertWholeAndAlone()).isEqualTo(manifest);
    }

    @Test
    void aStandaloneServerIsCopiedWithTlsAndLoadsItsFile() throws Exception {
        TlsFiles files = Authority.root(scratch.resolve("ca")).issue("cache.shop.svc", Duration.ofDays(1));
        Path certificate = Files.writeString(scratch.resolve("tls.crt"), files.certificate());
        Path key = Files.writeString(scratch.resolve("tls.key"), files.key());
        Path ca = Files.writeString(scratch.resolve("ca.crt"), files.authorities());
        List.of("tls-port 6380", "tls-cert-file " + certificate, "tls-key-file " + key, "tls-ca-cert-file " + ca)
                .forEach(servers::with);
        MoverCluster cluster = filledServer(Release.V8_1);
        ValkeyServer server = cluster.primaries().getFirst();
        String digest = server.call("DEBUG", "DIGEST");
        ObjectNode task = task(cluster);
        task.withObject(FIRST_PRIMARY).put("port", 6380);
        task.withObject("/cluster/tls")
                .put("serverName", "cache.shop.svc")
                .put("caFile", ca.toString())
                .put("certFile", certificate.toString())
                .put("keyFile", key.toString());

        assertEnded(Mover.run(scratch, task), "Completed");

        Manifest manifest = stored.assertWholeAndAlone();
        assertThat(manifest.mode()).isEqualTo(ClusterMode.STANDALONE);
        assertThat(manifest.shards().getFirst().memoryBytes()).isBetween(40_000_000L, 60_000_000L);
        Files.copy(
                volume.resolve("nightly").resolve(manifest.shards().getFirst().file()),
                server.folder().resolve("dump.rdb"));
        ok(server, "DEBUG", "RELOAD", "NOSAVE");
        assertThat(server.call("DEBUG", "DIGEST")).isEqualTo(digest);
    }

    /** A slot that moves between two snapshots would be in both, or in neither. */
    @Test
    void slotsThatMoveGiveNoBackup() {
        MoverCluster cluster = MoverCluster.form(servers, Release.V8_1, 2, 0);
        ValkeyServer giver = cluster.primaries().getLast();
        ValkeyServer taker = cluster.primaries().getFirst();
        String takerId = taker.call("CLUSTER", "MYID");
        ok(giver, "CLUSTER", "SETSLOT", "16000", "MIGRATING", takerId);
        assertFailedClean(Mover.run(scratch, task(cluster)), "slot 16000 of pod server-2 is being moved");
        ok(giver, "CLUSTER", "SETSLOT", "16000", "STABLE");

        try (Gate gate = new Gate(giver.ip(), ValkeyServer.PORT).holdingRequest("PSYNC");
                Mover mover = new Mover(scratch, through(gate, task(cluster), "/cluster/shards/1/primary"))) {
            gate.awaitHeld(mover);
            ok(giver, "CLUSTER", "SETSLOT", "16000", "NODE", takerId);
            ok(taker, "CLUSTER", "SETSLOT", "16000", "NODE", takerId);
            gate.open();
            assertFailedClean(mover.result(), "the slots of pod server-2 changed");
        }

        ObjectNode withoutAShard = task(cluster);
        withoutAShard.withArray("/cluster/shards").remove(1);
        assertFailedClean(Mover.run(scratch, withoutAShard), "no primary owns 8191 of the slots");
    }

    @Test
    void onlyTheNamedNodeInSyncIsASource() {
        MoverCluster cluster = MoverCluster.standalone(servers, Release.V9_1, 1);
        ObjectNode replaced = task(cluster);
        replaced.withObject("/cluster/shards/0/replicas/0").put("id", "0".repeat(40));
        assertFailedClean(Mover.run(scratch, replaced), "pod server-2 was restarted or replaced");

        ok(cluster.replicas().getFirst(), "REPLICAOF", "NO", "ONE");
        assertFailedClean(Mover.run(scratch, task(cluster)), "pod server-2 is no replica in sync");

        ok(cluster.primaries().getFirst(), "ACL", "SETUSER", "_operator-backup", "off");
        assertFailedClean(Mover.run(scratch, task(cluster)), "can't log in to pod server-1", "WRONGPASS");
    }

    /** A write that was acknowledged before {@code takenAt} must be in the backup. */
    @Test
    void aReplicaThatIsBehindIsAwaited() throws Exception {
        MoverCluster cluster = MoverCluster.standalone(servers, Release.V9_1, 1);
        ValkeyServer replica = cluster.replicas().getFirst();
        ObjectNode task = task(cluster);
        try (Gate link = new Gate(cluster.primaries().getFirst().ip(), ValkeyServer.PORT)) {
            ok(replica, "REPLICAOF", "127.0.0.1", Integer.toString(link.port()));
            Eventually.holds(
                    "the link", Mover.LIMIT, () -> MoverCluster.info(replica).is("master_link_status", "up"));
            link.holdingAnswersAfter(0);
            ok(cluster.primaries().getFirst(), "SET", "late", "write");
            ok(replica, "CONFIG", "RESETSTAT");
            try (Mover mover = new Mover(scratch, task)) {
                Eventually.holds(
                        "a mover that keeps asking",
                        Mover.LIMIT,
                        () -> replica.call("INFO", "commandstats").matches("(?s).*cmdstat_info:calls=\\d{3}.*"));
                link.open();
                assertEnded(mover.result(), "Completed");
            }
        }
        assertThat(stored.assertWholeAndAlone().keys()).isEqualTo(1);
    }

    @Test
    void aSnapshotThatIsCutOrChangedIsNoBackup() {
        MoverCluster cluster = filledServer(Release.V9_1);
        ValkeyServer server = cluster.primaries().getFirst();
        try (Gate gate = new Gate(server.ip(), ValkeyServer.PORT).flippingByte(20_000_000)) {
            assertFailedClean(Mover.run(scratch, through(gate, task(cluster), FIRST_PRIMARY)), "arrived damaged");
        }
        try (Gate gate = new Gate(server.ip(), ValkeyServer.PORT).holdingAnswersAfter(2_000_000);
                Mover mover = new Mover(scratch, through(gate, task(cluster), FIRST_PRIMARY))) {
            gate.awaitHeld(mover);
            server.kill();
            gate.open();
            assertFailedClean(mover.result(), "lost its connection to pod server-1");
        }
    }

    /** A fork that can't get rid of its data doesn't report the pages that writes copy meanwhile. */
    @Test
    void aSnapshotIsGivenUpBeforeItsServerRunsOutOfMemory() throws Exception {
        MoverCluster cluster = filledServer(Release.V9_1);
        ValkeyServer server = cluster.primaries().getFirst();
        Eventually.holds(
                "a fresh figure",
                Mover.LIMIT,
                () -> MoverCluster.info(server)
                                .find("used_memory_rss")
                                .map(Long::parseLong)
                                .orElse(0L)
                        > 45_000_000);
        long resident = MoverCluster.info(server).number("used_memory_rss");
        ObjectNode task = task(cluster);
        task.withObject(FIRST_PRIMARY).put("memoryLimitBytes", resident);
        assertFailedClean(Mover.run(scratch, task), "leaves no room for a snapshot");

        task.withObject(FIRST_PRIMARY).put("memoryLimitBytes", resident * 3 / 2);
        try (Gate gate = new Gate(server.ip(), ValkeyServer.PORT).holdingAnswersAfter(5_000_000);
                Mover mover = new Mover(scratch, through(gate, task, FIRST_PRIMARY))) {
            gate.awaitHeld(mover);
            Eventually.holds("the mover's end", Mover.LIMIT, () -> {
                server.call(
                        "EVAL",
                        "for i = 1, 500 do redis.call('SETRANGE', 'key:' .. math.random(39999), 0, 'x') end",
                        "0");
                return !mover.isAlive();
            });
            assertFailedClean(mover.result(), "was given up", "give the servers more memory");
        }
        Eventually.holds(
                "the fork's end", Mover.LIMIT, () -> MoverCluster.info(server).is("rdb_bgsave_in_progress", "0"));
    }

    @Test
    void aMoverThatIsStoppedOrKilledLeavesNothingThatCounts() throws Exception {
        MoverCluster cluster = filledServer(Release.V9_1);
        for (boolean killed : List.of(false, true)) {
            try (Gate gate = new Gate(cluster.primaries().getFirst().ip(), ValkeyServer.PORT)
                            .holdingAnswersAfter(2_000_000);
                    Mover mover = new Mover(scratch, through(gate, task(cluster), FIRST_PRIMARY))) {
                gate.awaitHeld(mover);
                Eventually.holds(
                        "an upload",
                        Mover.LIMIT,
                        () -> stored.files().toString().contains("rdb (unfinished)"));
                if (!killed) {
                    mover.terminate();
                    assertFailedClean(mover.result(), "was stopped");
                }
            }
        }
        assertThat(stored.files()).hasSize(2).doesNotContain("manifest.json");
        assertEnded(Mover.run(scratch, task(cluster)), "Completed");
        stored.assertWholeAndAlone();
    }

    @Test
    void aFullVolumeIsNamedAndLeftEmpty() throws Exception {
        MoverCluster cluster = filledServer(Release.V9_1);
        assertThat(new ProcessBuilder("mount", "-t", "tmpfs", "-o", "size=4m", "tmpfs", volume.toString())
                        .start()
                        .waitFor())
                .isZero();
        try {
            assertFailedClean(Mover.run(scratch, task(cluster)), "volume backups:/nightly/", "the volume is full");
        } finally {
            assertThat(new ProcessBuilder("umount", volume.toString()).start().waitFor())
                    .isZero();
        }
    }
}
