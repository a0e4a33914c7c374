package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.harness.valkey.Release;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** Before the cut-over, an import names the settings and commands that applications would miss, and no others. */
class ImportComparisonIT {
    private static final String TO_COMPARE = ImportGround.TO_FOLLOW + " +config|get";
    private static final String APPLICATION = "+@all -@admin";

    private final ImportGround ground;

    ImportComparisonIT(@TempDir Path folder) {
        this.ground = new ImportGround(folder);
    }

    @AfterEach
    void close() {
        ground.close();
    }

    @ParameterizedTest
    @CsvSource({"OLDEST,'BGSAVE, CONFIG, FLUSHDB'", "NEWEST,'BGSAVE, CONFIG GET, FLUSHDB'"})
    void settingsAndCommandsAreNamedUntilTheyAreThere(String redis, String denied) {
        ImportSide source = ground.redis(
                redis, "--maxmemory-policy", "allkeys-lru", "--notify-keyspace-events", "Ex", "--databases", "32");
        MoverCluster target = withClients(ground.standalone(), APPLICATION + " -flushdb");
        ObjectNode task = ground.task(source, TO_COMPARE, target);
        source.call("CONFIG RESETSTAT");
        Stream.of("FLUSHDB", "SET a 1", "EVAL return(1) 0", "CLIENT SETNAME app", "CONFIG GET timeout", "BGSAVE")
                .forEach(source::call);

        Mover mover = ground.follow(task);

        assertThat(message(mover))
                .contains(
                        "add {databases: 32, maxmemory-policy: allkeys-lru, notify-keyspace-events: xE} to spec.valkey")
                .contains("ran " + denied + ", which this cluster's user may not");

        ground.client(target)
                .callAll("CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "notify-keyspace-events", "KEA");
        mover.await(
                "the corrected settings",
                report -> report.path("message").asString().contains("add {databases: 32} to"));
        ground.cutOver(mover, "paused until");
    }

    /** A warning about every source would teach users to ignore it. */
    @ParameterizedTest
    @ValueSource(strings = {"OLDEST", "NEWEST"})
    void anOrdinarySourceWithAnExporterGetsNoWarning(String redis) {
        ImportSide source = ground.redis(redis);
        MoverCluster target = withClients(
                MoverCluster.form(ground.servers("maxclients 500", "proto-max-bulk-len 8mb"), Release.V8_1, 1, 0),
                APPLICATION);
        ObjectNode task = ground.task(source, TO_COMPARE, target);
        source.call("CONFIG RESETSTAT");
        Stream.of("SET a 1", "PING", "CONFIG GET *", "INFO ALL", "LATENCY LATEST", "SLOWLOG LEN", "REPLICAOF NO ONE")
                .forEach(source::call);
        if (redis.equals("OLDEST")) {
            // This release counts the reset itself as a call of CONFIG.
            source.call("LATENCY LATEST");
        }

        assertThat(message(ground.follow(task))).isEmpty();
    }

    @Test
    void anEarlierAttemptIsNoApplication() {
        ImportSide source = ground.redis("NEWEST");
        ObjectNode task = ground.task(source, TO_COMPARE, withClients(ground.standalone(), APPLICATION));
        source.call("CONFIG RESETSTAT");
        ground.follow(task).kill();

        assertThat(message(ground.follow(task))).isEmpty();
    }

    @Test
    void commandsAndDatabasesThatTheClusterLacksAreNamed() {
        ImportSide source = ground.redis("NEWEST");
        MoverCluster target = withClients(MoverCluster.form(ground.servers(), Release.V8_1, 1, 0), "+@all");
        Stream.of("SET a 1", "DIGEST a", "DELEX a", "SELECT 3", "SELECT 0").forEach(source::call);

        assertThat(message(ground.follow(ground.task(source, TO_COMPARE, target))))
                .contains("ran DELEX, DIGEST, which this cluster's servers don't have")
                .contains("has 16 databases and its clients ran SELECT, but this cluster has 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSourceThatForbidsConfigIsImported(boolean removed) {
        ImportSide source = ground.redis(
                "NEWEST", "--maxmemory-policy", "volatile-ttl", "--rename-command", removed ? "CONFIG" : "LOLWUT", "");
        source.call("SET a 1");
        MoverCluster target = ground.standalone();

        Mover mover = ground.follow(ground.task(source, ImportGround.TO_FOLLOW, target));

        assertThat(message(mover)).contains("{maxmemory-policy: volatile-ttl}", "forbids CONFIG GET");
        ground.cutOver(mover, "paused until");
        ground.assertSame(source, target);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSourceThatForbidsInfoIsScanned(boolean sharded) {
        ImportSide source = sharded
                ? ground.client(MoverCluster.form(ground.servers(), Release.V8_1, 2, 0))
                : ground.redis("NEWEST");
        (sharded ? Stream.of("SET a 1", "SET b 1") : Stream.of("SELECT 15", "SET a 1", "SELECT 0"))
                .forEach(source::call);
        MoverCluster target = ground.standalone();

        Mover mover = ground.follow(ground.task(source, "+@all ~* -info -config", target));

        assertThat(message(mover)).contains("forbids INFO", "does not follow");
        source.call("SET later 1");
        ground.cutOver(mover, "paused until");
        ground.assertSame(source, target);
    }

    /** The import would leave out the databases that it can't see, or empty the very cluster that it then scans. */
    @ParameterizedTest
    @ValueSource(strings = {"-select", "-@read"})
    void aSourceThatAlsoHidesItsDatabasesIsNotImported(String denied) {
        ObjectNode task = ground.task(ground.redis("NEWEST"), "+@all ~* -info " + denied, ground.standalone());

        Mover.assertEnded(ground.start(task).result(), "Failed", "denies its user a right", "'info'");
    }

    private static MoverCluster withClients(MoverCluster cluster, String commands) {
        String user = "ACL SETUSER " + InternalUsers.CLIENT_RIGHTS + " off ~* &* " + commands;
        cluster.all().forEach(server -> MoverCluster.ok(server, user.split(" ", -1)));
        return cluster;
    }

    private static String message(Mover mover) {
        return mover.reports().getLast().path("message").asString("");
    }
}
