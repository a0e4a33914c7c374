package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.Mover.assertEnded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Backups in a real S3 server, and what happens to it and to the mover meanwhile. The server's snapshot has two parts. A mover that is
 * stopped has only 8 s to clean up, so no other test runs beside it.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Isolated
class BackupStoreIT {
    private static final String ID = "0b5c1e52-7c0e-4d5e-9d55-0c6f0e6f3a11";
    private static final String LAST_PART = "^PUT \\S+partNumber=2";
    private static final String FINISHING = "^PUT \\S+finishing";
    private static final String MANIFEST = "^PUT \\S+manifest.json";

    /** The mover then repeats a call for 15 s. */
    private static final String BRIEF = "-Dvalkey.mover.stallSeconds=20";

    private final ValkeyServers servers =
            new ValkeyServers().with("enable-debug-command yes").with("rdbcompression no");
    private Path scratch;
    private Path ca;
    private SeaweedFs s3;
    private MoverCluster cluster;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        scratch = folder;
        TlsFiles tls = Authority.root(folder.resolve("ca"))
                .issue("s3", Authority.P256, "subjectAltName=IP:127.0.0.1\n", Duration.ZERO, Duration.ofDays(1));
        ca = Files.writeString(folder.resolve("ca.crt"), tls.authorities());
        s3 = new SeaweedFs(folder, "127.0.0.1", Optional.of(tls));
        cluster = MoverCluster.standalone(servers, Release.V9_1, 0);
        MoverCluster.ok(cluster.primaries().getFirst(), "DEBUG", "POPULATE", "9000", "key", "1000");
    }

    @AfterAll
    void end() {
        servers.close();
        s3.close();
    }

    private StoredBackup stored(String prefix) {
        return new StoredBackup(s3.toTask(prefix), "nightly");
    }

    private ObjectNode backup(StoredBackup stored) {
        return cluster.backupTask(stored.store(), stored.name(), ID);
    }

    private Mover heldAt(Gate gate, StoredBackup stored, String... jvmFlags) {
        ObjectNode task = backup(stored);
        task.withObject("/store/s3").put("endpoint", "http://127.0.0.1:" + gate.port());
        Mover mover = new Mover(scratch, task, jvmFlags);
        gate.awaitHeld(mover);
        return mover;
    }

    private Gate gate(String request) {
        return new Gate("127.0.0.1", s3.port()).holdingRequest(request);
    }

    private void delete(StoredBackup stored, String id) {
        assertEnded(Mover.run(scratch, Mover.task("delete", stored.store(), stored.name(), id)), "Completed");
    }

    @Test
    void aClusterBeginsToWriteOnlyBelowAPrefixThatIsNotAnotherClusters() {
        ObjectNode store = s3.toTask("owned");
        assertEnded(Mover.run(scratch, backupOf("first", store)), "Completed");
        List<String> files = s3.keys("owned/");

        assertEnded(Mover.run(scratch, backupOf("second", store)), "Refused", "another cluster", "first (");
        assertThat(s3.keys("owned/")).isEqualTo(files);
        assertEnded(Mover.run(scratch, backupOf("second", s3.toTask("owned-too"))), "Completed");
    }

    /** Returns the task of a new cluster that began empty. The backup has the cluster's UID as its name. */
    private ObjectNode backupOf(String uid, ObjectNode store) {
        ObjectNode task = cluster.backupTask(store, uid, ID);
        task.putObject("provenance")
                .put("clusterUID", uid)
                .put("formedAt", Instant.now().toString());
        return task;
    }

    @Test
    void aBackupGoesUpWithTlsAndOnlyItsOwnFilesAreDeleted() throws Exception {
        StoredBackup stored = stored("/team a+b//ü/");
        stored.store()
                .withObject("/s3")
                .put("endpoint", "127.0.0.1:" + s3.tlsPort() + "/")
                .put("caSecret", "ca")
                .put("caFile", ca.toString());
        assertEnded(Mover.run(scratch, backup(stored)), "Completed");
        Manifest manifest = stored.assertWholeAndAlone();

        String copy = "team a+b/ü/nightly/" + manifest.shards().getFirst().file() + ".copy";
        s3.put(copy, new byte[1]);
        delete(stored, "another");
        stored.assertWhole();
        delete(stored, ID);
        assertThat(s3.keys("team")).containsExactly(copy);
    }

    @Test
    void eachMistakeInTheSpecIsNamed() throws IOException {
        Path credentials = Files.createTempDirectory(scratch, "secret");
        Consumer<ObjectNode> own = spec -> spec.put("credentialsDir", credentials.toString());
        assertRefusal(own, "the Secret s3 is missing or has no key AWS_ACCESS_KEY_ID");
        Files.writeString(credentials.resolve("AWS_ACCESS_KEY_ID"), SeaweedFs.ACCESS_KEY);
        Files.writeString(credentials.resolve("AWS_SECRET_ACCESS_KEY"), "mistyped");
        assertRefusal(own, "doesn't accept the credentials of the Secret s3");
        assertRefusal(spec -> spec.put("bucket", "missing"), "the bucket missing does not exist");
        assertRefusal(spec -> spec.put("endpoint", "127.0.0.1:" + s3.tlsPort()), "s3.caSecretRef");
        assertRefusal(spec -> spec.put("endpoint", "127.0.0.1:" + s3.port()), "begin s3.endpoint with http://");

        Files.writeString(credentials.resolve("AWS_ACCESS_KEY_ID"), SeaweedFs.READER_ACCESS_KEY);
        Files.writeString(credentials.resolve("AWS_SECRET_ACCESS_KEY"), SeaweedFs.SECRET_KEY);
        ObjectNode task = backup(stored("mistakes"));
        own.accept(task.withObject("/store/s3"));
        try (Mover mover = new Mover(scratch, task)) {
            assertThat(assertEnded(mover.result(), "Failed", "can't be written", "denies")
                            .path("clean")
                            .asBoolean())
                    .isTrue();
            assertThat(mover.output()).doesNotContain(SeaweedFs.SECRET_KEY, MoverCluster.PASSWORD);
        }
        task.withObject("/store/s3").remove("credentialsDir");
        assertEnded(Mover.run(scratch, task), "Failed", "the pod has no credentials");
    }

    /** Such an answer must not pass for "there is no such file". */
    private void assertRefusal(Consumer<ObjectNode> mistake, String words) {
        StoredBackup stored = stored("mistakes");
        mistake.accept(stored.store().withObject("/s3"));
        try (Store store = stored.open()) {
            assertThatThrownBy(() -> store.size("file"))
                    .isInstanceOf(Failure.class)
                    .hasMessageContaining(words);
        }
    }

    @Test
    void readingGoesOnAfterABrokenConnectionButNotInAnotherFile() throws IOException {
        byte[] content = new byte[3_000_000];
        new Random(1).nextBytes(content);
        s3.put("resume/file", content);
        try (Gate gate = new Gate("127.0.0.1", s3.port()).cuttingAnswersAfter(1_100_000)) {
            StoredBackup stored = stored("resume");
            stored.store().withObject("/s3").put("endpoint", "http://127.0.0.1:" + gate.port());
            try (Store store = stored.open();
                    InputStream in = store.read("file");
                    InputStream late = store.read("file")) {
                assertThat(in.readAllBytes()).isEqualTo(content);
                assertThat(gate.cuts()).isGreaterThan(1);
                s3.put("resume/file", new byte[content.length]);
                assertThatThrownBy(late::readAllBytes).hasMessageContaining("replaced while it was read");
                assertThat(store.size("file")).hasValue(content.length);
                assertThat(store.size("other")).isEmpty();
            }
        }
    }

    @Test
    void theNextRunRemovesWhatAKilledMoverLeft() throws Exception {
        StoredBackup stored = stored("killed");
        try (Gate gate = gate(LAST_PART);
                Mover mover = heldAt(gate, stored)) {
            mover.kill();
        }
        assertThat(s3.uploads("killed/")).hasSize(1);
        try (Gate gate = gate(FINISHING);
                Mover mover = heldAt(gate, stored)) {
            mover.kill();
        }
        assertThat(stored.files())
                .hasSize(2)
                .anyMatch(file -> file.endsWith(".rdb"))
                .doesNotContain("manifest.json");
        try (Gate gate = gate("^DELETE \\S+finishing");
                Mover mover = heldAt(gate, stored)) {
            mover.kill();
        }
        Manifest manifest = stored.assertWhole();
        assertEnded(Mover.run(scratch, backup(stored)), "Completed");
        assertThat(stored.assertWholeAndAlone()).isEqualTo(manifest);
    }

    /** The new mover must not delete the files that the old one is about to name. */
    @Test
    void anOldMoverThatWritesItsManifestLateDoesNoHarm() throws Exception {
        StoredBackup stored = stored("two");
        try (Gate gate = gate(MANIFEST);
                Mover old = heldAt(gate, stored)) {
            JsonNode report = assertEnded(Mover.run(scratch, backup(stored)), "Completed");
            assertThat(stored.files()).filteredOn(file -> file.endsWith(".rdb")).hasSize(2);
            gate.open();
            assertThat(assertEnded(old.result(), "Completed").path("takenAt")).isEqualTo(report.path("takenAt"));
        }
        stored.assertWholeAndAlone();
    }

    @Test
    void aStoppedMoverAbortsItsUpload() {
        StoredBackup stored = stored("stopped");
        try (Gate gate = gate(LAST_PART);
                Mover mover = heldAt(gate, stored)) {
            mover.terminate();
            gate.open();
            JsonNode report = mover.result();
            assertThat(assertEnded(report, "Failed", "was stopped")
                            .path("clean")
                            .asBoolean())
                    .as("clean, after %s", mover.output())
                    .isTrue();
        }
        assertThat(stored.files()).isEmpty();
    }

    @Test
    void aStoreThatStallsIsGivenUp() {
        StoredBackup stored = stored("stalled");
        try (Gate gate = gate(LAST_PART);
                Mover mover = heldAt(gate, stored, "-Dvalkey.mover.stallSeconds=10")) {
            assertThat(assertEnded(mover.result(), "Failed", "has stalled for 10 s")
                            .has("clean"))
                    .isFalse();
        }
        assertThat(stored.files()).isEmpty();
    }

    @Test
    void aStoreThatDiesOrIsFullGivesNoBackup() {
        try (SeaweedFs own = new SeaweedFs(scratch, "127.0.0.1", Optional.empty(), "-volume.fileSizeLimitMB=1");
                Gate gate = new Gate("127.0.0.1", own.port()).holdingRequest("^PUT \\S+partNumber=1")) {
            StoredBackup stored = new StoredBackup(own.toTask(""), "nightly");
            assertEnded(Mover.run(scratch, backup(stored), BRIEF), "Failed", "can't be written", "has room");
            assertThat(stored.files()).isEmpty();

            try (Mover mover = heldAt(gate, stored, BRIEF)) {
                own.kill();
                gate.open();
                assertThat(assertEnded(mover.result(), "Failed", "can't be written", "check the store")
                                .has("clean"))
                        .isFalse();
            }
            own.start();
            assertThat(own.uploads("")).hasSize(1);
            delete(stored, ID);
            assertThat(stored.files()).isEmpty();
        }
    }
}
