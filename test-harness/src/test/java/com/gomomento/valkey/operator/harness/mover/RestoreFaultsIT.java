package com.gomomento.valkey.operator.harness.mover;

import static com.gomomento.valkey.operator.harness.mover.MoverCluster.ok;
import static com.gomomento.valkey.operator.harness.mover.Restores.assertEnds;
import static com.gomomento.valkey.operator.harness.mover.Restores.keys;
import static com.gomomento.valkey.operator.harness.mover.Restores.ofFiles;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import com.gomomento.valkey.operator.mover.sink.CommandRefused;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.task.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Whatever breaks half way, the restore is not Completed, and the next one is. */
@Execution(ExecutionMode.CONCURRENT)
class RestoreFaultsIT {

    private static final int KEYS = 20_000;
    private static final String FILE = "data.rdb";

    private final ValkeyServers servers = new ValkeyServers();
    private final Path store;
    private final MoverCluster target = MoverCluster.standalone(servers, Release.V9_1, 1);
    private final ValkeyServer primary = target.primaries().getFirst();
    private final ValkeyServer replica = target.replicas().getFirst();
    private final Gate gate = new Gate(primary.ip(), ValkeyServer.PORT).holdingRequest("late\\d");

    RestoreFaultsIT(@TempDir Path store) throws IOException {
        this.store = store;
        Restores.writeStrings(store.resolve(FILE), KEYS / 2, "x".repeat(300), "early", "late");
    }

    @AfterEach
    void end() {
        gate.close();
        servers.close();
    }

    private ObjectNode task() {
        return ofFiles(target, store, FILE);
    }

    private ObjectNode throughGate(ObjectNode task) {
        ((ObjectNode) task.at("/cluster/shards/0/primary"))
                .put("ip", "127.0.0.1")
                .put("port", gate.port());
        return task;
    }

    private void awaitHalf() {
        Eventually.holds("half of the keys", Mover.LIMIT, () -> keys(target.primaries()) >= KEYS / 2 - 1);
    }

    private JsonNode runWithHalfWay(Runnable fault) {
        ObjectNode task = throughGate(task());
        CompletableFuture<JsonNode> report =
                CompletableFuture.supplyAsync(() -> Restores.run(task), Thread::startVirtualThread);
        awaitHalf();
        fault.run();
        gate.open();
        return report.join();
    }

    private void assertWhole() {
        assertThat(List.of(keys(target.primaries()), keys(target.replicas()))).containsOnly((long) KEYS);
    }

    @Test
    void aKilledMoverIsSimplyRunAgain() {
        try (Mover mover = new Mover(store, throughGate(task()))) {
            gate.awaitHeld(mover);
            JsonNode half =
                    mover.await("progress", report -> report.path("keys").asInt() > KEYS / 3);
            assertThat(half.path("phase").asString()).isEqualTo("Copying");
            assertThat(half.path("bytes").asLong())
                    .isBetween(1L, half.path("totalBytes").asLong() - 1);
        }
        ok(primary, "SET", "stray", "1");
        assertEnds(task(), "Completed");
        assertWhole();
    }

    @Test
    void aKilledPrimaryFailsItAndItsSuccessorIsNotTouched() {
        ObjectNode old = task();
        Mover.assertEnded(runWithHalfWay(primary::kill), "Failed", "lost its connection to pod server-1");
        primary.start();
        ok(primary, "REPLICAOF", "NO", "ONE");
        ok(
                primary,
                ("ACL SETUSER " + MoverUser.RESTORE.username() + " on ~* +@all >" + MoverCluster.PASSWORD)
                        .split(" ", -1));
        ok(primary, "SET", "live", "1");
        assertEnds(old, "Failed", "another server has taken the place");
        assertThat(primary.call("GET", "live")).isEqualTo("1");
    }

    @Test
    void aDemotedPrimaryFailsIt() {
        Mover.assertEnded(
                runWithHalfWay(() -> ok(primary, "REPLICAOF", servers.freeAddress(1), "6379")),
                "Failed",
                "pod server-1");
        assertEnds(task(), "Failed", "no longer a primary");
    }

    @Test
    void theFlushOfAnOldMoverIsNoticed() {
        Mover.assertEnded(runWithHalfWay(() -> ok(primary, "FLUSHALL")), "Failed", "somebody else has deleted keys");
    }

    @Test
    void itWaitsForASlowReplica() {
        ObjectNode task = task();
        replica.freeze();
        CompletableFuture<JsonNode> report =
                CompletableFuture.supplyAsync(() -> Restores.run(task), Thread::startVirtualThread);
        Eventually.holds(
                "a second WAIT",
                Mover.LIMIT,
                () -> primary.call("INFO", "commandstats").matches("(?s).*_wait:calls=[2-9].*"));
        assertThat(report).isNotDone();
        replica.thaw();
        Mover.assertEnded(report.join(), "Completed");
        assertWhole();
    }

    @Test
    void aLostReplicaFailsIt() {
        Mover.assertEnded(runWithHalfWay(replica::kill), "Failed", "a replica of pod server-1 is not connected");
    }

    @Test
    void aStoreThatDiesFailsIt() throws IOException {
        // More than the mover and the kernel read ahead.
        Restores.writeStrings(
                store.resolve(FILE),
                KEYS / 2,
                "x".repeat(300),
                "early",
                "late",
                "a",
                "b",
                "c",
                "d",
                "e",
                "f",
                "g",
                "h");
        try (SeaweedFs s3 = new SeaweedFs(store)) {
            s3.put("old/" + FILE, Files.readAllBytes(store.resolve(FILE)));
            Mover.assertEnded(Mover.run(store, task().set("store", s3.toTask("old"))), "Completed");
            assertThat(keys(target.replicas())).isEqualTo(5L * KEYS);

            ObjectNode task = throughGate(task()).set("store", s3.toTask("old"));
            try (Mover mover = new Mover(store, task, "-Dvalkey.mover.stallSeconds=5")) {
                gate.awaitHeld(mover);
                s3.kill();
                gate.open();
                Mover.assertEnded(mover.result(), "Failed", "s3://backups/old/data.rdb");
            }
        }
    }

    @Test
    void nothingIsWrittenBehindARefusedSelect() {
        ok(primary, "ACL", "SETUSER", MoverUser.RESTORE.username(), "-select");
        assertEnds(ofFiles(target, Restores.SAMPLES, "redis-6.2.6.rdb"), "Failed", "rejected SELECT: NOPERM");
        assertThat(primary.call("GET", "string")).isEqualTo("text");
    }

    @Test
    void onlyWhatWasAppliedIsConfirmed() {
        ObjectNode task = throughGate(Mover.task("import").set("cluster", target.toTask(MoverUser.IMPORT)));
        try (Target sink = Target.open(Task.parse(task.toString()).cluster())) {
            sink.send(0, 0, words("SET early 1"));
            sink.mark(10);
            assertThat(sink.confirmed()).isZero();
            sink.await();
            sink.send(0, 0, words("SET late1 1"));
            sink.mark(20);
            sink.flush();
            assertThat(sink.confirmed()).isEqualTo(10);
            gate.open();
            sink.await();
            assertThat(sink.confirmed()).isEqualTo(20);

            sink.send(0, 0, words("LPUSH early 1"));
            sink.mark(30);
            assertThatThrownBy(sink::await).isInstanceOf(CommandRefused.class).hasMessageContaining("WRONGTYPE");
            assertThat(sink.confirmed()).isEqualTo(20);
        }
    }

    private static byte[][] words(String command) {
        return Arrays.stream(command.split(" ", -1))
                .map(word -> word.getBytes(UTF_8))
                .toArray(byte[][]::new);
    }
}
