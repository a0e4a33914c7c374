package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** An import that follows its source ends with exactly the source's data. */
class ImportIT {
    private static final long SEED = Long.getLong("import.seed", 40);

    private final Path folder;
    private final ImportGround ground;

    ImportIT(@TempDir Path folder) {
        this.folder = folder;
        this.ground = new ImportGround(folder);
    }

    @AfterEach
    void close() {
        ground.close();
    }

    @Test
    void theOldestRedisMovesIntoValkey8() {
        MoverCluster target = MoverCluster.form(ground.servers(), Release.V8_1, 3, 0);

        JsonNode report = importUnderLoad(ground.redis("OLDEST"), target, false);

        assertThat(report.path("crossSlotCommands").asLong()).isPositive();
    }

    @Test
    void theNewestRedisMovesIntoValkey9WithReplicas() {
        MoverCluster target = MoverCluster.form(ground.servers("cluster-databases 3"), Release.V9_1, 2, 2);

        importUnderLoad(ground.redis("NEWEST"), target, true);
    }

    @Test
    void valkeyMovesIntoAStandaloneCluster() {
        MoverCluster target = MoverCluster.standalone(ground.servers(), Release.V9_1, 1);

        JsonNode report = importUnderLoad(ground.client(ground.standalone()), target, true);

        assertThat(report.path("crossSlotCommands").asLong()).isZero();
    }

    @Test
    void threeShardsMoveIntoTwo() {
        MoverCluster source = MoverCluster.form(ground.servers(), Release.V8_1, 3, 0);
        MoverCluster target = MoverCluster.form(ground.servers(), Release.V9_1, 2, 0);

        JsonNode report = importUnderLoad(ground.client(source), target, false);

        assertThat(report.path("crossSlotCommands").asLong()).isZero();
    }

    /** One primary is reached at its own address and the port in the spec, and the other only by its name. */
    @Test
    void aSourceThatAnnouncesALoadBalancerIsReached() {
        MoverCluster cluster = MoverCluster.form(ground.servers(), Release.V9_1, 2, 0);
        MoverCluster target = MoverCluster.form(ground.servers(), Release.V9_1, 1, 0);
        ImportSide source = ground.client(cluster);
        IntStream.range(0, 20).forEach(i -> source.call("SET key" + i + " 1"));
        ValkeyServer seed = cluster.primaries().getFirst();
        ValkeyServer other = cluster.primaries().getLast();
        MoverCluster.ok(seed, "CONFIG", "SET", "cluster-announce-hostname", "shop.invalid");
        MoverCluster.ok(seed, "CONFIG", "SET", "cluster-announce-client-port", "1");
        MoverCluster.ok(other, "CONFIG", "SET", "cluster-announce-hostname", other.ip());
        MoverCluster.ok(
                other,
                "CONFIG",
                "SET",
                "cluster-announce-client-ipv4",
                seed.ip().replaceFirst("\\d+$", "254"));
        Eventually.holds(
                "the announcements",
                Duration.ofSeconds(30),
                () -> seed.call("CLUSTER", "NODES").matches("(?s)(?=.*:1@).*\\.254:6379@.*"));

        ground.cutOver(ground.follow(ground.task(source, ImportGround.TO_FOLLOW, target)), "paused until");

        ground.assertSame(source, target);
    }

    /** On the way, the link breaks, and one primary of a cluster is flushed. The workload runs into the pause. */
    private JsonNode importUnderLoad(ImportSide source, MoverCluster target, boolean forValkey9) {
        boolean hasFunctions =
                !source.info("server", "redis_version").getFirst().startsWith("6.");
        source.callAll("CONFIG", "SET", "repl-backlog-size", "32mb");
        ObjectNode task = ground.task(source, ImportGround.TO_FOLLOW, target);
        JsonNode report;
        try (ImportWorkload workload = new ImportWorkload(source, SEED, forValkey9)) {
            if (hasFunctions) {
                source.callAll("FUNCTION", "LOAD", ImportGround.LIBRARY.formatted("early"));
            }
            workload.await(1000);
            Mover mover = ground.follow(task);
            if (source.isCluster()) {
                IntStream.range(0, 20).forEach(i -> source.call("SET flushed" + i + " 1"));
                source.call("FLUSHALL");
            }
            source.callAll("CLIENT", "KILL", "TYPE", "replica");
            if (hasFunctions) {
                source.callAll("FUNCTION", "LOAD", ImportGround.LIBRARY.formatted("late"));
                source.callAll("FUNCTION", "LOAD", ImportGround.LIBRARY.formatted("gone"));
                source.callAll("FUNCTION", "DELETE", "gone");
            }
            workload.await(Integer.getInteger("import.steps", 3000));
            report = ground.cutOver(mover, "paused until");
            assertThat(workload.variety()).isGreaterThan(0.85);
        }
        assertThat(source.isPaused()).isTrue();
        assertThat(source.info("stats", "sync_full")).containsOnly("1");
        assertThat(source.info("stats", "sync_partial_ok")).containsOnly("1");
        assertThat(report.path("keys").asLong()).isGreaterThan(30);
        ground.assertSame(source, target);
        return report;
    }

    @Test
    void countsCommandsAcrossSlotsAndNoticesSentinel() {
        ImportSide source = ground.redis("NEWEST");
        MoverCluster target = MoverCluster.form(ground.servers(), Release.V9_1, 1, 0);
        Mover mover = ground.follow(ground.task(source, ImportGround.TO_FOLLOW, target));

        Stream.of("SET all 1", "FLUSHALL", "SET one 1", "FLUSHDB").forEach(source::call);
        Stream.of("MSET {a}1 1 {a}2 2", "MULTI", "INCR {a}1", "INCR {a}2", "EXEC", "RENAME {a}1 {a}3")
                .forEach(source::call);
        Stream.of("MSET a 1 b 2", "MSET c 1 d 2", "RENAME a e", "MULTI", "INCR b", "INCR c", "EXEC")
                .forEach(source::call);
        source.call("PUBLISH __sentinel__:hello greeting");

        // Sentinel finds a replica by this port.
        assertThat(source.info("replication", "slave0").getFirst()).contains("port=0,");
        JsonNode report = ground.cutOver(mover, "(MSET 2, MULTI or script 1, RENAME 1)", "stop the Sentinels");
        assertThat(report.path("crossSlotCommands").asLong()).isEqualTo(4);
        ground.assertSame(source, target);
    }

    /** Without import mode, the target would delete the key before its prolongation arrives. */
    @Test
    void aSlowTargetLosesNoKeyAndIsNotAcknowledged() {
        ImportSide source = ground.redis("NEWEST");
        MoverCluster target = ground.standalone();
        Mover mover = ground.follow(ground.task(source, ImportGround.TO_FOLLOW, target));
        target.primaries().getFirst().freeze();

        Stream.of("MULTI", "SET session 1 PX 100", "INCR session", "PEXPIRE session 3600000", "EXEC")
                .forEach(source::call);

        assertThat(source.call("WAIT 1 500")).isEqualTo("0");
        target.primaries().getFirst().thaw();
        assertThat(source.call("WAIT 1 100000")).isEqualTo("1");
        ground.cutOver(mover);
        assertThat(ground.client(target).call("GET session")).isEqualTo("2");
        ground.assertSame(source, target);
    }

    @Test
    void checksTheSourcesCertificateAndShowsItsOwn() {
        TlsFiles files = Authority.root(folder.resolve("ca")).issue("old.example", Duration.ofDays(1));
        String certificate = ground.write("tls.crt", files.certificate()).toString();
        String key = ground.write("tls.key", files.key()).toString();
        String authority = ground.write("ca.crt", files.authorities()).toString();
        ImportSide source = ground.redis(
                "NEWEST",
                "--tls-port",
                "6380",
                "--tls-cert-file",
                certificate,
                "--tls-key-file",
                key,
                "--tls-ca-cert-file",
                authority);
        source.call("SET a 1");
        MoverCluster target = ground.standalone();
        ObjectNode task = ground.task(source, ImportGround.TO_FOLLOW, target);
        ObjectNode tls = task.withObjectProperty("source")
                .put("address", "rediss://" + source.first().host() + ":6380")
                .putObject("tls")
                .put("caFile", authority)
                .put("certFile", certificate)
                .put("keyFile", key);

        Mover.assertEnded(ground.start(task).result(), "Failed", "TLS handshake", "serverName");

        tls.put("serverName", "old.example");
        ground.cutOver(ground.start(task));
        ground.assertSame(source, target);
    }
}
