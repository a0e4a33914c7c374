package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.JournalGround.time;
import static com.gomomento.valkey.operator.harness.mover.MoverCluster.ok;
import static com.gomomento.valkey.operator.harness.mover.Restores.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;

/** The mover of a standby goes on where the last one was, and builds anew only what it can't vouch for. */
@Execution(ExecutionMode.CONCURRENT)
class StandbyIT {

    private final Path store;
    private final ValkeyServers servers = new ValkeyServers();
    private final ValkeyServers others = new ValkeyServers();
    private final MoverCluster source = MoverCluster.standalone(servers, Release.V9_1, 1);
    private final MoverCluster target = MoverCluster.standalone(others, Release.V9_1, 1);
    private final ValkeyServer primary = source.primaries().getFirst();

    StandbyIT(@TempDir Path store) {
        this.store = store;
    }

    @AfterEach
    void end() {
        servers.close();
        others.close();
    }

    /** The stream selects its database only once. */
    private void add(int number) {
        ok(
                primary,
                "EVAL",
                "redis.call('SELECT', 3) redis.call('INCRBY', 'count', ARGV[1]) return 'OK'",
                "0",
                "" + number);
    }

    private JsonNode awaitNow(Mover standby) {
        Instant now = Instant.now();
        return standby.await("the data of " + now, report -> {
            add(1);
            return report.path("phase").asString().equals("Following")
                    && time(report, "takenAt").isAfter(now);
        });
    }

    private static boolean hasBuilt(Mover standby) {
        return standby.output().contains("Copying");
    }

    @Test
    void itGoesOnThroughItsOwnFailoverUnlessAKeyHasExpired() throws IOException {
        add(1);
        ValkeyServer heir = target.replicas().getFirst();
        MoverCluster after = new MoverCluster(true, List.of(heir), List.of());
        try (JournalGround journal = new JournalGround(store, Mover.volume(store), source)) {
            journal.await(() -> add(1));
            try (Mover first = journal.standby(target)) {
                awaitNow(first);
                first.terminate();
                Mover.assertEnded(first.result(), "Failed", "was stopped");
            }
            Eventually.holds(
                    "the replica", Mover.LIMIT, () -> heir.call("DBSIZE").equals("1"));
            ok(heir, "REPLICAOF", "NO", "ONE");
            try (Mover second = journal.standby(after)) {
                awaitNow(second);
                assertThat(hasBuilt(second)).as(second.output()).isFalse();
                second.terminate();
                second.result();
            }
            ok(heir, "SET", "lease", "x", "PX", "1");
            ok(heir, "CONFIG", "SET", "import-mode", "no");
            Eventually.holds(
                    "an expiry", Mover.LIMIT, () -> heir.call("EXISTS", "lease").equals("0"));
            try (Mover third = journal.standby(after)) {
                awaitNow(third);
                assertThat(hasBuilt(third)).isTrue();
                JournalGround.Moment last = journal.moment("the last write", source.primaries(), () -> add(0));
                journal.promote(third);
                assertThat(Restores.describe(after.primaries())).isEqualTo(last.data());
                assertThat(heir.call("CONFIG", "GET", "import-mode")).endsWith("no");
            }
        }
    }

    @Test
    void itStopsAtALossAndIsPromotedWithoutItsStore() throws IOException {
        add(1);
        ok(primary, "SET", "order", "1");
        try (SeaweedFs s3 = new SeaweedFs(store);
                JournalGround journal = new JournalGround(store, s3.toTask("shop"), source)) {
            journal.await(() -> add(1));
            JournalGround.Moment before = journal.moment("the last write", source.primaries(), () -> add(0));
            journal.restart(source, () -> {
                ok(primary, "FLUSHALL");
                journal.emptied();
            });
            journal.await(() -> add(1));
            try (Mover first = journal.standby(target)) {
                first.await(
                        "the stop", report -> report.path("message").asString().contains("keeps the data from before"));
            }
            s3.kill();
            try (Mover second = journal.standby(target)) {
                assertThat(journal.promote(second).path("message").asString())
                        .contains("the journal may have later writes");
            }
            assertThat(Restores.describe(target.primaries())).isEqualTo(before.data());

            s3.start();
            assertEnds(journal.restore(target, Optional.empty()), "Completed", "had come back without its latest keys");
        }
    }

    @Test
    void aBackupLeadsItPastFilesThatHaveExpired() throws IOException {
        add(1);
        try (JournalGround journal = new JournalGround(store, Mover.volume(store), source)) {
            Instant from = time(journal.await(() -> add(1)), "from");
            try (Mover first = journal.standby(target)) {
                awaitNow(first);
            }
            journal.await(() -> add(1));
            journal.await(() -> add(1));
            Instant beforeLastWrite = Instant.now();
            add(1);
            Instant takenAt = time(
                    Mover.assertEnded(
                            Mover.run(store, source.backupTask(Mover.volume(store), "nightly", "1")), "Completed"),
                    "takenAt");
            journal.keepFrom(takenAt);
            Path folder = store.resolve("journal_" + JournalGround.UID);
            Eventually.holds("the expiry", Mover.LIMIT, () -> {
                add(1);
                return !Files.exists(folder.resolve("000000000/000000000003.zst"));
            });
            Instant kept = time(journal.await(() -> add(1)), "from");
            // The backup also has the data of the times between its last write and its start.
            assertThat(kept).isAfter(beforeLastWrite);
            assertThat(folder.resolve("snapshots")).isEmptyDirectory();

            JournalGround.Moment last = journal.moment("the expiry", source.primaries(), () -> add(0));
            try (Mover second = journal.standby(target)) {
                journal.promote(second);
            }
            assertThat(Restores.describe(target.primaries())).isEqualTo(last.data());
            assertEnds(journal.restore(target, Optional.of(kept)), "Completed");
            assertEnds(journal.restore(target, Optional.of(from)), "Refused", "allowed is " + kept);
        }
    }
}
