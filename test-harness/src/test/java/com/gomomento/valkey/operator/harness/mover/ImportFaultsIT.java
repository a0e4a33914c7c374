package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** An import that can't stay exact stops, says why, and leaves the source as it was. */
class ImportFaultsIT {
    private static final String SHORT_PAUSE = "PAUSE\r\n.4\r\n3000\r\n";
    private static final String LONG_PAUSE = "PAUSE\r\n.6\r\n600000\r\n";

    private final ImportGround ground;

    ImportFaultsIT(@TempDir Path folder) {
        this.ground = new ImportGround(folder);
    }

    @AfterEach
    void close() {
        ground.close();
    }

    private ObjectNode task(ImportSide source, MoverCluster target) {
        return ground.task(source, ImportGround.TO_FOLLOW, target);
    }

    @Test
    void aWrongPasswordLeavesTheTargetAlone() {
        MoverCluster target = ground.standalone();
        ground.client(target).call("SET kept 1");
        ObjectNode task = task(ground.redis("OLDEST"), target);
        ground.write("password", "a-wrong-one");

        Mover mover = ground.start(task);

        Mover.assertEnded(mover.result(), "Failed", "refuses the username or password in the Secret old");
        assertThat(mover.output()).doesNotContain("a-wrong-one");
        assertThat(ground.client(target).call("GET kept")).isEqualTo("1");
    }

    @Test
    void refusesADatabaseBeforeTheSourceForksAndWhatDoesNotFitWhileItCopies() {
        ImportSide source = ground.redis("OLDEST");
        ObjectNode task = task(source, ground.standalone("databases 2", "maxmemory 8mb"));
        Stream.of("SETRANGE large 20000000 x", "MOVE large 2").forEach(source::call);

        Mover.assertEnded(ground.start(task).result(), "Refused", "database 2");
        assertThat(source.info("stats", "sync_full")).containsOnly("0");
        Stream.of("SWAPDB 0 2", "SET small 1", "CONFIG SET rdbcompression no").forEach(source::call);
        Mover.assertEnded(ground.start(task).result(), "Refused", "does not fit", "raise spec.resources.memory");
    }

    @Test
    void dataThatValkeyStoresMoreCompactlyIsNotRefused() {
        ImportSide source = ground.redis("OLDEST");
        MoverCluster target = ground.standalone("maxmemory 8mb");
        source.callAll("EVAL", "for i = 1, 8000 do for j = 1, 30 do redis.call('SADD', i, 'tag' .. j) end end", "0");

        ground.cutOver(ground.follow(task(source, target)), "watch its memory");

        assertThat(target.primaries().getFirst().call("DBSIZE")).isEqualTo("8000");
    }

    @Test
    void aRenamedCommandArrivesAndItsSecretNameIsNeverShown() {
        ImportSide source = ground.redis(
                "OLDEST", "--rename-command", "FLUSHDB", "flushdb-s3cret", "--rename-command", "CLIENT", "");
        MoverCluster target = ground.standalone();
        Mover first = ground.follow(task(source, target));
        Stream.of("SET gone 1", "flushdb-s3cret").forEach(source::call);
        Mover.assertEnded(first.result(), "Refused", "rename-command", "+command");
        assertThat(first.output()).doesNotContainIgnoringCase("s3cret");

        Mover second = ground.follow(ground.task(source, ImportGround.TO_FOLLOW + " +command", target));
        Stream.of("SET gone 1", "flushdb-s3cret", "SET kept 1").forEach(source::call);
        ground.askForCutOver();
        second.await("the advice", report -> report.path("message").asString().contains("stop all writes"));
        source.call("SET late 1");

        ground.cutOver(second, "keep its writes stopped");
        ground.assertSame(source, target);
    }

    @Test
    void refusesAnUnknownCommandAndAFullTarget() {
        ImportSide source = ground.redis("NEWEST");
        MoverCluster target = ground.standalone("maxmemory 16mb", "maxmemory-policy allkeys-lru");
        Mover first = ground.follow(task(source, target));
        Stream.of("XADD x 1-1 f v", "XDELEX x DELREF IDS 1 1-1").forEach(source::call);

        Mover.assertEnded(first.result(), "Refused", "XDELEX with DELREF");
        assertThat(target.primaries().getFirst().call("CONFIG", "GET", "import-mode"))
                .doesNotContain("yes");

        Mover second = ground.follow(task(source, target));
        IntStream.range(0, 30).forEach(i -> source.call("SETRANGE large" + i + " 1000000 x"));

        Mover.assertEnded(second.result(), "Refused", "does not fit");
    }

    @Test
    void stopsWhenTheSourceMovesASlot() {
        MoverCluster cluster = MoverCluster.form(ground.servers(), Release.V8_1, 2, 0);
        ImportSide source = ground.client(cluster);
        source.call("SET b 1");
        Mover mover = ground.follow(task(source, ground.standalone()));
        ValkeyServer giver = cluster.primaries().get(0);
        ValkeyServer taker = cluster.primaries().get(1);

        // The slot of the key b.
        MoverCluster.ok(taker, "CLUSTER", "SETSLOT", "3300", "IMPORTING", giver.call("CLUSTER", "MYID"));
        MoverCluster.ok(giver, "CLUSTER", "SETSLOT", "3300", "MIGRATING", taker.call("CLUSTER", "MYID"));
        MoverCluster.ok(
                giver,
                "MIGRATE",
                taker.ip(),
                "6379",
                "b",
                "0",
                "100000",
                "AUTH2",
                ValkeyServers.TESTER,
                ValkeyServers.TESTER_PASSWORD);
        ground.askForCutOver();

        Mover.assertEnded(mover.result(), "Failed", "are moving");
        assertThat(source.isPaused()).isFalse();
    }

    @Test
    void stopsWhenTheSourceRestartsOrTheTargetDies() {
        MoverCluster old = ground.standalone();
        MoverCluster target = ground.standalone();
        ValkeyServer server = old.primaries().getFirst();
        Mover first = ground.follow(task(ground.client(old), target));

        server.kill();
        server.configure("replicaof no one");
        server.configure("aclfile \"\"");
        server.configure("user import on >" + ImportGround.PASSWORD + " " + ImportGround.TO_FOLLOW);
        server.start();

        Mover.assertEnded(first.result(), "Failed", "has restarted");

        ImportSide source = ground.redis("NEWEST");
        Mover second = ground.follow(task(source, target));
        target.primaries().getFirst().kill();
        ground.askForCutOver();

        Mover.assertEnded(second.result(), "Failed", "pod server-1");
        assertThat(source.isPaused()).isFalse();
    }

    /** The first mover is killed, the second lives on, and the third finds the source paused and a replica in import mode. */
    @Test
    void aNewMoverCleansUpAfterEarlierOnes() {
        ImportSide source = ground.redis("OLDEST");
        MoverCluster target = MoverCluster.standalone(ground.servers(), Release.V9_1, 1);
        ObjectNode task = task(source, target);
        Stream.of("SET gone 1", "SET kept 1 EX 3600").forEach(source::call);
        ground.follow(task).kill();
        source.call("DEL gone");
        ObjectNode neverCutsOver = task.deepCopy();
        neverCutsOver.withObjectProperty("source").remove("cutOverFile");
        Mover second = ground.follow(neverCutsOver);
        source.call("CLIENT PAUSE 600000 WRITE");
        MoverCluster.ok(target.replicas().getFirst(), "CONFIG", "SET", "import-mode", "yes");

        Mover third = ground.follow(task);

        Mover.assertEnded(second.result(), "Failed");
        assertThat(target.primaries().getFirst().call("CONFIG", "GET", "import-mode"))
                .contains("yes");
        ground.cutOver(third);
        ground.assertSame(source, target);
    }

    /** In both cases the write is on the source alone, or would be if the mover had stopped following. */
    @ParameterizedTest
    @CsvSource({"PING,ran out", "CLIENT UNPAUSE,keep the applications on the source"})
    void doesNotCompleteIfTheShortPauseHasEnded(String meanwhile, String message) {
        ImportSide source = ground.redis("NEWEST");
        ObjectNode task = task(source, ground.standalone());
        Gate gate = ground.gate(source, task).holdingRequest(LONG_PAUSE);
        ground.askForCutOver();
        Mover mover = ground.start(task);
        gate.awaitHeld(mover);

        source.call(meanwhile);
        source.call("SET late 1");
        gate.open();

        Mover.assertEnded(mover.result(), "Failed", message);
        assertThat(source.isPaused()).isFalse();
    }

    @Test
    void thePauseEndsByItselfIfTheTargetDoesNotTakeTheLastWrites() {
        ImportSide source = ground.redis("NEWEST");
        MoverCluster target = ground.standalone();
        ObjectNode task = task(source, target);
        Gate gate = ground.gate(source, task).holdingRequest(SHORT_PAUSE);
        ground.askForCutOver();
        Mover mover = ground.start(task);
        gate.awaitHeld(mover);
        target.primaries().getFirst().freeze();
        source.call("SET last 1");

        gate.open();
        // The mover's questions whether it may pause count as failed calls.
        Eventually.holds(
                "the pause",
                Mover.LIMIT,
                () -> !source.info("commandstats", "cmdstat_client|pause")
                        .getFirst()
                        .matches("calls=(\\d+),.*failed_calls=\\1(,.*)?"));
        source.call("SET after 1");
        target.primaries().getFirst().thaw();

        mover.await("the reason", report -> report.path("message").asString().contains("did not take the last writes"));
    }
}
