package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServers;
import com.gomomento.valkey.operator.mover.wire.Endpoint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The servers and movers of one test of the import. */
final class ImportGround implements AutoCloseable {
    /** The rights that docs/user/MIGRATE.md names. */
    static final String TO_FOLLOW = "+info +psync +replconf +cluster|nodes +client|pause +client|unpause";

    /** The least rights for a scan. */
    static final String TO_SCAN = "+info ~* +select +scan +dump +pttl +pexpiretime +function|list +cluster|nodes";
    /** The rights for a scan that reads large keys in pieces. */
    static final String TO_READ = "+info ~* +select +@read +function|list +cluster|nodes";

    static final String PASSWORD = "the-sources-password";
    static final String LIBRARY = "#!lua name=%s\nredis.register_function('%1$s', function() return 1 end)";

    private final Path folder;
    private final Deque<Runnable> ends = new ArrayDeque<>();

    ImportGround(Path folder) {
        this.folder = folder;
        write("username", "import");
        write("password", PASSWORD);
    }

    /** Returns servers of their own, with these lines in their configuration. */
    ValkeyServers servers(String... directives) {
        ValkeyServers servers = new ValkeyServers();
        ends.push(servers::close);
        Stream.of(directives).forEach(servers::with);
        return servers;
    }

    MoverCluster standalone(String... directives) {
        return MoverCluster.standalone(servers(directives), Release.V9_1, 0);
    }

    /** Starts the Redis that {@code VALKEY_OPERATOR_IT_REDIS_} and this word name. */
    ImportSide redis(String which, String... options) {
        String ip = servers().freeAddress(0);
        try {
            Path own = Files.createTempDirectory(folder, "redis-");
            List<String> command = new ArrayList<>(List.of(
                    Objects.requireNonNull(
                            System.getenv("VALKEY_OPERATOR_IT_REDIS_" + which), "no Redis; './dev test it' has it"),
                    "--bind",
                    ip,
                    "--protected-mode",
                    "no",
                    "--save",
                    "",
                    "--repl-diskless-sync-delay",
                    "0"));
            command.addAll(List.of(options));
            Path log = own.resolve("log");
            Process process = new ProcessBuilder(command)
                    .directory(own.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            ends.push(() -> process.destroyForcibly().onExit().join());
            Eventually.holds(
                    "Redis", Mover.LIMIT, () -> !process.isAlive() || read(log).contains("Ready to accept"));
            assertThat(process.isAlive()).as(read(log)).isTrue();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return closing(
                new ImportSide(List.of(new Endpoint(ip, ValkeyServer.PORT, Optional.empty(), Optional.empty()))));
    }

    ImportSide client(MoverCluster cluster) {
        return closing(ImportSide.of(cluster));
    }

    ImportSide closing(ImportSide side) {
        ends.push(side::close);
        return side;
    }

    /** Gives the source the user {@code import} with these rights, and returns the task. */
    ObjectNode task(ImportSide source, String rights, MoverCluster target) {
        String user = "ACL SETUSER import reset on >" + PASSWORD + " " + rights;
        boolean redis6 = source.info("server", "redis_version").getFirst().startsWith("6.");
        source.callAll((redis6 ? user.replaceAll(" \\+(pexpiretime|function.list)", "") : user).split(" ", -1));
        ObjectNode task = Mover.task("import").set("cluster", target.toTask(MoverUser.IMPORT));
        task.putObject("source")
                .put("address", source.first().toString())
                .put("credentialsSecret", "old")
                .put("credentialsDir", folder.toString())
                .put("pauseSeconds", 600)
                .put("cutOverFile", folder.resolve("cutOver").toString());
        return task;
    }

    /** Lets the mover reach the source only through the gate that is returned. */
    Gate gate(ImportSide source, ObjectNode task) {
        Gate gate = new Gate(source.first().host(), source.first().port());
        ends.push(gate::close);
        task.withObjectProperty("source").put("address", "127.0.0.1:" + gate.port());
        return gate;
    }

    Mover start(ObjectNode task) {
        Mover mover = new Mover(folder, task);
        ends.push(mover::close);
        return mover;
    }

    /** Starts a mover, and waits for its phase Following, or for Scanned. */
    Mover follow(ObjectNode task) {
        Mover mover = start(task);
        mover.await(
                "Following or Scanned",
                report -> report.path("phase").asString().matches("Following|Scanned"));
        return mover;
    }

    void askForCutOver() {
        write("cutOver", "true");
    }

    JsonNode cutOver(Mover mover, String... words) {
        askForCutOver();
        return Mover.assertEnded(mover.result(), "Completed", words);
    }

    Path write(String name, String text) {
        try {
            return Files.writeString(folder.resolve(name), text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Compares all keys, once those with a short TTL have gone on both sides. */
    void assertSame(ImportSide source, MoverCluster target) {
        long then = System.nanoTime() + 2 * ImportWorkload.SHORT_TTL.toNanos();
        Eventually.holds("the end of short TTLs", Mover.LIMIT, () -> System.nanoTime() - then > 0);
        boolean redis6 = source.info("server", "redis_version").getFirst().startsWith("6.");
        assertThat(client(target).contents(redis6)).containsExactlyInAnyOrderEntriesOf(source.contents(redis6));
        for (ValkeyServer server : target.all()) {
            assertThat(server.call("CONFIG", "GET", "import-mode")).doesNotContain("yes");
        }
    }

    @Override
    public void close() {
        ends.forEach(Runnable::run);
    }
}
