package com.gomomento.valkey.operator.harness.scenario.backups;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.harness.mover.SeaweedFs;
import com.gomomento.valkey.operator.harness.scenario.Backups;
import com.gomomento.valkey.operator.harness.scenario.LeavesOperatorAlone;
import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.scenario.RespConnection;
import com.gomomento.valkey.operator.harness.scenario.Scenario;
import com.gomomento.valkey.operator.harness.scenario.ScenarioTest;
import com.gomomento.valkey.operator.harness.scenario.ValkeyClusterHandle;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore can be called off until it deletes a key, and can be undone afterwards. */
@ScenarioTest
@LeavesOperatorAlone
class SafeRestoreIT {

    private static final Duration LIMIT = Backups.LIMIT;

    /** It belongs to the first shard. */
    private static final String KEY = "b";

    @ParameterizedTest
    @ValueSource(strings = {"Cluster", "Standalone"})
    void itIsWithdrawnOrGivesUpOrIsUndone(String mode, Scenario scenario, @TempDir Path folder) throws IOException {
        Backups backups = new Backups(scenario);
        try (SeaweedFs store = Backups.s3Server(folder)) {
            ValkeyClusterHandle shop = scenario.handle("shop")
                    .create(Backups.spec(
                            scenario.plainConfig(),
                            mode.equals("Cluster") ? 2 : 1,
                            1,
                            Map.of("mode", mode, "backup", Map.of("store", backups.s3(store)))));
            shop.awaitState("Active", LIMIT);
            Pod primary = primary(shop);
            ask(primary, "SET", KEY, "100");
            backups.take("good", shop);
            // The backup of the present data goes to a volume, so only the restore itself misses the store.
            Map<String, Object> volume = new HashMap<>(backups.volume());
            volume.put("s3", null);
            shop.patch(Map.of("backup", Map.of("store", volume)));

            backups.askForRestore("good", shop);
            long written = writeUntilRefused(primary);
            store.kill();
            backups.awaitRunning("shop-restore");
            assertThat(ask(primary, "GET", KEY)).isEqualTo(new Reply.Text(Long.toString(written)));
            assertThat(ask(primary, "EVAL", "return redis.call('DEL', 'b')", "0"))
                    .isInstanceOf(Reply.Failure.class);
            assertThat(backups.condition(shop, "Available")).contains("clients can only read");
            shop.annotate(RestoreRequest.ANNOTATION, "");
            assertOpensWith(written, primary);

            store.start();
            String request = backups.askForRestore("good", shop);
            written = writeUntilRefused(primary);
            store.kill();
            assertThat(backups.awaitRestore(request, shop)).isFalse();
            assertThat(backups.status(shop, "restoreRequest.message")).contains("nothing was changed", "the store");
            assertOpensWith(written, primary);

            store.start();
            request = backups.askForRestore("good", shop);
            written = writeUntilRefused(primary);
            assertThat(backups.awaitRestore(request, shop)).isTrue();
            assertOpensWith(100, primary);
            String undo = backups.status(shop, "restoreRequest.undoBackup");
            assertThat(backups.awaitRestore(backups.askForRestore(undo, shop), shop))
                    .isTrue();
            assertOpensWith(written, primary);
            shop.awaitState("Active", LIMIT);
        }
    }

    @Test
    void aFullQueueGoesBackAlsoIntoANewClusterWithOtherCredentials(Scenario scenario, @TempDir Path folder)
            throws IOException {
        Backups backups = new Backups(scenario);
        String config = scenario.config(
                "queue", scenario.image(Scenario.SERVER_VERSION), Map.of("maxmemory-policy", "noeviction"));
        try (SeaweedFs store = Backups.s3Server(folder)) {
            Map<String, Object> s3 = backups.s3(store);
            ValkeyClusterHandle jobs = scenario.handle("jobs")
                    .create(Backups.spec(config, 1, 1, Map.of("mode", "Standalone", "backup", Map.of("store", s3))));
            jobs.awaitState("Active", LIMIT);
            Pod primary = primary(jobs);
            String fill =
                    "for n = 1, 100 do redis.call('SET', ARGV[1] .. ':' .. n, string.rep('x', 1000)) end return 1";
            for (int round = 0; ask(primary, "EVAL", fill, "0", "" + round) instanceof Reply.Amount; ) {
                round++;
            }
            Reply keys = ask(primary, "DBSIZE");
            Reply maxmemory = ask(primary, "CONFIG", "GET", "maxmemory");
            backups.take("full", jobs);

            assertThat(backups.awaitRestore(backups.askForRestore("full", jobs), jobs))
                    .as(() -> backups.status(jobs, "restoreRequest.message"))
                    .isTrue();
            jobs.awaitState("Active", LIMIT);
            assertThat(ask(primary, "DBSIZE")).isEqualTo(keys);
            assertThat(ask(primary, "CONFIG", "GET", "maxmemory")).isEqualTo(maxmemory);

            jobs.delete();
            scenario.deleteSecret("s3");
            Map<String, Object> fromBackup =
                    Map.of("mode", "Standalone", "bootstrap", Map.of("restore", Map.of("backupRef", "full")));
            ValkeyClusterHandle copy = scenario.handle("copy").create(Backups.spec(config, 1, 0, fromBackup));
            copy.awaitMessage("the Secret s3 is missing", LIMIT);
            scenario.secret(
                    "moved",
                    Map.of("AWS_ACCESS_KEY_ID", SeaweedFs.ACCESS_KEY, "AWS_SECRET_ACCESS_KEY", SeaweedFs.SECRET_KEY));
            Map<String, Object> moved = Map.of(
                    "s3",
                    Map.of(
                            "bucket",
                            SeaweedFs.BUCKET,
                            "prefix",
                            "copy",
                            "endpoint",
                            store.endpoint(),
                            "credentialsSecretRef",
                            Map.of("name", "moved")));
            copy.patch(Map.of("backup", Map.of("store", moved)));
            copy.awaitState("Active", LIMIT);
            assertThat(ask(primary(copy), "DBSIZE")).isEqualTo(keys);
        }
    }

    /** It needs a native library. */
    @Test
    void theImageUnpacksZstd(Scenario scenario, @TempDir Path folder) throws IOException {
        Backups backups = new Backups(scenario);
        try (SeaweedFs store = Backups.s3Server(folder)) {
            store.put(
                    "old/dump.rdb.zst",
                    Files.readAllBytes(Path.of("../mover/src/test/resources/rdb/redis-6.2.6.rdb.zst")));
            Map<String, Object> restore = Map.of("store", backups.s3(store, ""), "files", List.of("old"));
            ValkeyClusterHandle shop = scenario.handle("shop")
                    .create(Backups.spec(
                            scenario.plainConfig(),
                            1,
                            0,
                            Map.of("mode", "Standalone", "bootstrap", Map.of("restore", restore))));

            shop.awaitState("Active", LIMIT);

            assertThat(backups.status(shop, "restore.message")).contains("old stands for dump.rdb.zst");
            assertThat(ask(primary(shop), "DBSIZE")).isNotEqualTo(new Reply.Amount(0));
        }
    }

    private static Pod primary(ValkeyClusterHandle cluster) {
        return cluster.livePods().stream()
                .filter(pod -> ValkeyClusterHandle.shardOf(pod) == 0
                        && ask(pod, "INFO", "replication").toString().contains("role:master"))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the last value that was acknowledged. */
    private static long writeUntilRefused(Pod primary) {
        Patience.until(LIMIT, "a write to be refused", () -> {
            try {
                return ask(primary, "INCR", KEY).toString().contains("NOPERM");
            } catch (UncheckedIOException disconnected) {
                return false;
            }
        });
        return Long.parseLong(((Reply.Text) ask(primary, "GET", KEY)).value());
    }

    private static void assertOpensWith(long value, Pod primary) {
        assertThat(Patience.untilFound(
                        LIMIT,
                        "a write",
                        () -> Optional.of(ask(primary, "INCRBY", KEY, "0")).filter(Reply.Amount.class::isInstance)))
                .isEqualTo(new Reply.Amount(value));
    }

    private static Reply ask(Pod pod, String... command) {
        try (RespConnection connection = RespConnection.open(pod.getStatus().getPodIP(), Duration.ofSeconds(20))) {
            return connection.call(command);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
