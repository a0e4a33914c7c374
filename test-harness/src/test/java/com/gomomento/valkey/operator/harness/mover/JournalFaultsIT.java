package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.JournalGround.time;
import static com.gomomento.valkey.operator.harness.mover.MoverCluster.info;
import static com.gomomento.valkey.operator.harness.mover.MoverCluster.ok;
import static com.gomomento.valkey.operator.harness.mover.Restores.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.mover.JournalGround.Moment;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import com.gomomento.valkey.operator.mover.sink.Servers;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Task;
import com.gomomento.valkey.operator.mover.wire.Connection;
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

/** A journal does no harm to its source, heals by itself, and says what it lacks. */
@Execution(ExecutionMode.CONCURRENT)
class JournalFaultsIT {

    private final Path store;
    private final ValkeyServers servers = new ValkeyServers();
    private final ValkeyServers others = new ValkeyServers();
    private final MoverCluster source =
            MoverCluster.standalone(servers.with("repl-backlog-size 100kb"), Release.V9_1, 1);
    private final MoverCluster target = MoverCluster.standalone(others, Release.V9_1, 0);
    private final ValkeyServer primary = source.primaries().getFirst();
    private final ValkeyServer replica = source.replicas().getFirst();

    JournalFaultsIT(@TempDir Path store) {
        this.store = store;
    }

    @AfterEach
    void end() {
        servers.close();
        others.close();
    }

    /** After the first, the stream has no {@code SELECT}, so only a snapshot can tell the database. */
    private void add(int number) {
        ok(
                primary,
                "EVAL",
                "redis.call('SELECT', 3) redis.call('INCRBY', 'count', ARGV[1]) return 'OK'",
                "0",
                "" + number);
    }

    private Moment addAndNote(JournalGround journal, String after) throws IOException {
        journal.await(() -> add(1));
        return journal.moment(after, source.primaries(), () -> add(0));
    }

    @Test
    void aMoverThatIsAwayForTooLongLeavesAGapThatIsNamedAndRefused() throws IOException {
        add(1);
        try (SeaweedFs s3 = new SeaweedFs(store);
                JournalGround journal = new JournalGround(store, s3.toTask("shop"), source)) {
            Moment before = addAndNote(journal, "the first snapshot");
            journal.await(() -> add(0));
            journal.restart(
                    source,
                    () -> ok(
                            primary,
                            "EVAL",
                            "for n = 1, 3000 do redis.call('SET', 'large', string.rep(n, 250)) end return 'OK'",
                            "0"));
            Moment after = addAndNote(journal, "a new snapshot");

            JsonNode times = journal.await(() -> add(0));
            assertThat(times.path("gaps")).hasSize(1);
            Instant from = time(times.at("/gaps/0"), "from");
            Instant until = time(times.at("/gaps/0"), "until");
            assertEnds(
                    journal.restore(target, Optional.of(until.minusMillis(1))),
                    "Refused",
                    "the nearest times are " + from + " and " + until);
            journal.assertRestores(before, target);
            journal.assertRestores(after, target);
            assertEnds(
                    journal.restore(target, Optional.of(Instant.EPOCH)),
                    "Refused",
                    "allowed is " + time(times, "from") + " to ");
        }
    }

    @Test
    void itCountsNeitherForWaitNorAgainstTheFence() throws IOException {
        add(1);
        try (JournalGround journal = new JournalGround(store, Mover.volume(store), source)) {
            journal.await(() -> add(1));
            assertThat(List.of(primary, replica))
                    .allMatch(server -> info(server).is("connected_slaves", "1"));

            Cluster cluster = Task.parse(
                            journal.restore(source, Optional.empty()).toString())
                    .cluster();
            replica.kill();
            Moment alone = addAndNote(journal, "the loss of the replica");
            try (Connection client =
                    Servers.logIn(cluster, cluster.shards().getFirst().primary())) {
                client.call("SET", "key", "x");
                assertThat(client.call("WAIT", "1", "2500").number()).isZero();
            }
            Eventually.holds(
                    "the end of a visit", Mover.LIMIT, () -> info(primary).is("connected_slaves", "0"));
            journal.await(() -> add(0));

            ok(primary, "CONFIG", "SET", "min-replicas-to-write", "1");
            primary.call("PUBLISH", "news", "the stream has grown");
            String visits = info(primary).find("sync_partial_ok").orElseThrow();
            int reports = journal.mover().reports().size();
            journal.mover()
                    .await("two more reports", _ -> journal.mover().reports().size() >= reports + 2);
            // One visit may have begun before the fence.
            assertThat(Long.parseLong(info(primary).find("sync_partial_ok").orElseThrow()))
                    .isLessThanOrEqualTo(Long.parseLong(visits) + 1);
            assertThat(primary.call("SET", "key", "x")).contains("NOREPLICAS");
            journal.assertRestores(alone, target);
        }
    }

    @Test
    void ofTwoMoversOneEndsAndADamagedFileIsRefusedBeforeAnythingIsDeleted() throws IOException {
        add(1);
        try (JournalGround journal = new JournalGround(store, Mover.volume(store), source)) {
            journal.await(() -> add(1));
            try (Mover second = journal.start(source)) {
                Eventually.holds("the end of a mover", Mover.LIMIT, () -> {
                    add(1);
                    return !second.isAlive() || !journal.mover().isAlive();
                });
                Mover.assertEnded(
                        (second.isAlive() ? journal.mover() : second).result(),
                        "Failed",
                        "another mover has taken over");
            }
            journal.restart(source, () -> {});
            Moment moment = addAndNote(journal, "two movers");
            journal.await(() -> add(0));
            journal.mover().terminate();
            Mover.assertEnded(journal.mover().result(), "Failed", "was stopped");
            journal.assertRestores(moment, target);

            Path file = store.resolve("journal_" + JournalGround.UID + "/000000000/000000000003.zst");
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length - 6] ^= 1;
            Files.write(file, bytes);
            assertEnds(journal.restore(target, Optional.empty()), "Refused", "000000000003.zst is damaged");
            Files.delete(file);
            assertEnds(journal.restore(target, Optional.empty()), "Refused", "000000000003.zst is missing");
            assertThat(Restores.describe(target.primaries())).isEqualTo(moment.data());
        }
    }
}
