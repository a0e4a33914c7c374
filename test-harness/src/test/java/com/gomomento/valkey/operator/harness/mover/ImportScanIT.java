package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.valkey.Release;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An import from a source that forbids replication, as managed services do. */
class ImportScanIT {
    private static final String AND_TO_PAUSE = " +client|pause +client|unpause";

    private final ImportGround ground;

    ImportScanIT(@TempDir Path folder) {
        this.ground = new ImportGround(folder);
    }

    @AfterEach
    void close() {
        ground.close();
    }

    @Test
    void scansAgainInThePauseIfTheSourceHasChanged() {
        ImportSide source = ground.redis("NEWEST", "--rename-command", "PSYNC", "");
        MoverCluster target = MoverCluster.form(ground.servers("cluster-databases 3"), Release.V9_1, 2, 0);
        source.callAll("FUNCTION", "LOAD", ImportGround.LIBRARY.formatted("library"));
        source.call("SET gone 1");
        ObjectNode task = ground.task(source, ImportGround.TO_SCAN + AND_TO_PAUSE + " +replconf", target);

        try (ImportWorkload workload = new ImportWorkload(source, 41, true)) {
            workload.await(1000);
            Mover mover = ground.follow(task);
            assertThat(mover.reports().getLast().path("message").asString())
                    .contains("forbids replication", "does not follow");
            source.call("DEL gone");
            ground.cutOver(mover, "paused until");
        }

        assertThat(source.isPaused()).isTrue();
        ground.assertSame(source, target);
    }

    @ParameterizedTest
    @CsvSource({"PING,Completed,paused until", "CLIENT UNPAUSE,Failed,somebody ended the write pause"})
    void aSaveInTheLastScanMattersOnlyIfThePauseWasEnded(String meanwhile, String stage, String message) {
        ImportSide source = ground.redis("NEWEST");
        source.call("SET a 1");
        ObjectNode task = ground.task(source, ImportGround.TO_SCAN + AND_TO_PAUSE, ground.standalone());
        Gate gate = ground.gate(source, task);
        Mover mover = ground.follow(task);
        source.call("SET b 1");
        gate.holdingRequest("DUMP");
        ground.askForCutOver();
        gate.awaitHeld(mover);

        source.call(meanwhile);
        source.callAll("SAVE");
        gate.open();

        Mover.assertEnded(mover.result(), stage, message);
    }

    @Test
    void scansAnUnchangedClusterOnce() {
        ImportSide source = ground.client(MoverCluster.form(ground.servers(), Release.V9_1, 2, 0));
        MoverCluster target = ground.standalone();
        Stream.of("SET a 1 EX 3600", "SET b 2").forEach(source::call);
        ObjectNode task = ground.task(source, ImportGround.TO_SCAN, target);
        task.withObjectProperty("source").put("method", "Scan");

        ground.cutOver(ground.follow(task), "keep its writes stopped");

        assertThat(source.info("commandstats", "cmdstat_dump")).allMatch(calls -> calls.startsWith("calls=1,"));
        ground.assertSame(source, target);
    }

    @Test
    void stopsIfTheSourceChangesDuringTheLastScan() {
        ImportSide source = ground.redis("OLDEST");
        MoverCluster target = ground.standalone();
        source.call("SET a 1 EX 3600");
        ObjectNode task = ground.task(source, ImportGround.TO_SCAN, target);
        Gate gate = ground.gate(source, task);
        Mover mover = ground.follow(task);
        ground.assertSame(source, target);
        source.call("SET b 1");

        gate.holdingRequest("DUMP");
        ground.askForCutOver();
        gate.awaitHeld(mover);
        source.call("SET c 1");
        gate.open();

        Mover.assertEnded(mover.result(), "Failed", "changed during the last scan");
    }

    /** The first keys are small, so that the size of replies so far misleads. */
    @ParameterizedTest
    @CsvSource({"OLDEST,allkeys-lru,true", "NEWEST,allkeys-lru,false", "NEWEST,noeviction,true"})
    void aScanFitsIntoTheMemoryThatItsSourceHasLeft(String redis, String policy, boolean maySeeSizes) {
        ImportSide source = ground.redis(redis, "--rdbcompression", "no", "--maxmemory-policy", policy);
        MoverCluster target = ground.standalone();
        source.callAll(
                "EVAL",
                "for i = 1, 2000 do redis.call('SET', i, string.rep('x', i % 20 == 0 and 200000 or 1)) end",
                "0");
        long used = Long.parseLong(source.info("memory", "used_memory").getFirst());
        source.call("CONFIG SET maxmemory " + (used + (1 << 20)));
        ObjectNode task = ground.task(source, maySeeSizes ? ImportGround.TO_READ : ImportGround.TO_SCAN, target);
        task.withObjectProperty("source").put("method", "Scan");

        JsonNode report = ground.cutOver(ground.follow(task));

        assertThat(source.info("stats", "evicted_keys")).containsOnly("0");
        assertThat(Long.parseLong(source.info("memory", "used_memory_peak").getFirst()))
                .isLessThan(used + (4 << 20));
        assertThat(report.path("keys").asInt()).isEqualTo(2000);
        assertThat(report.path("message").asString().contains("give its user +@read"))
                .isNotEqualTo(maySeeSizes);
    }

    @Test
    void aStreamThatTheSourceHasNoRoomToSendIsRefused() {
        ImportSide source = ground.redis("NEWEST", "--maxmemory", "12mb", "--maxmemory-policy", "allkeys-lru");
        source.callAll(
                "EVAL", "for i = 1, 8000 do redis.call('XADD', 'events', '*', 'f', string.rep('x', 1000)) end", "0");
        ObjectNode task = ground.task(source, ImportGround.TO_READ, ground.standalone());

        Mover.assertEnded(ground.start(task).result(), "Refused", "\"events\"", "raise its maxmemory");

        assertThat(source.info("stats", "evicted_keys")).containsOnly("0");
    }

    @Test
    void evictionsDuringAScanAreTold() {
        ImportSide source = ground.redis("NEWEST", "--maxmemory", "8mb", "--maxmemory-policy", "allkeys-lru");
        source.call("SET a 1");
        ObjectNode task = ground.task(source, ImportGround.TO_READ, ground.standalone());
        Gate gate = ground.gate(source, task).holdingRequest("DUMP");
        Mover mover = ground.start(task);
        gate.awaitHeld(mover);
        IntStream.range(0, 30).forEach(i -> source.call("SETRANGE large" + i + " 400000 x"));
        gate.open();

        mover.await(
                "the warning",
                report -> report.path("message").asString().matches(".*evicted \\d+ keys during a scan.*"));
    }

    @Test
    void doesNotScanIfTheSpecSaysFollow() {
        ObjectNode task = ground.task(ground.redis("OLDEST"), ImportGround.TO_SCAN, ground.standalone());
        task.withObjectProperty("source").put("method", "Follow");

        Mover.assertEnded(ground.start(task).result(), "Refused", "forbids replication", "+psync");
    }
}
