package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Patience;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.mover.Main;
import com.gomomento.valkey.operator.mover.task.Fields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The mover as a process, with the flags and the Java modules that it has in the image. Closing kills it. */
public final class Mover implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(150);
    private static final Path IMAGE = Path.of("../deploy/image").toAbsolutePath();

    private final Path folder;
    private final Process process;

    /** Starts it. Its task, its output and its temporary files are in a new folder below {@code scratch}. */
    public Mover(Path scratch, ObjectNode task, String... jvmFlags) {
        this(scratch, task, Map.of(), jvmFlags);
    }

    private Mover(Path scratch, ObjectNode task, Map<String, String> environment, String... jvmFlags) {
        try {
            folder = Files.createTempDirectory(scratch, "mover-");
            Path file = Files.writeString(
                    folder.resolve("task.json"),
                    task.deepCopy()
                            .put("resultFile", folder.resolve("result").toString())
                            .toString());
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin/java").toString(),
                    "@" + IMAGE.resolve("mover.args"),
                    "--limit-modules=" + String.join(",", Files.readAllLines(IMAGE.resolve("modules"))),
                    "-XX:MaxRAM=384m",
                    // It lives for seconds, and shares the cores with other tests.
                    "-XX:TieredStopAtLevel=1",
                    "-Djava.io.tmpdir=" + folder));
            command.addAll(List.of(jvmFlags));
            command.addAll(
                    List.of("-cp", System.getProperty("java.class.path"), Main.class.getName(), file.toString()));
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectOutput(folder.resolve("stdout").toFile())
                    .redirectError(folder.resolve("stderr").toFile());
            builder.environment().clear();
            builder.environment().putAll(environment);
            builder.environment().put("AWS_EC2_METADATA_DISABLED", "true");
            builder.environment().put("AWS_CONFIG_FILE", folder.resolve("none").toString());
            builder.environment()
                    .put("AWS_SHARED_CREDENTIALS_FILE", folder.resolve("none").toString());
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a task to its end, and returns the final report. */
    public static JsonNode run(Path scratch, ObjectNode task, String... jvmFlags) {
        return run(scratch, task, Map.of(), jvmFlags);
    }

    /** Runs a task in a pod with these environment variables. */
    static JsonNode run(Path scratch, ObjectNode task, Map<String, String> environment, String... jvmFlags) {
        try (Mover mover = new Mover(scratch, task, environment, jvmFlags)) {
            return mover.result();
        }
    }

    /** Returns a task that has only its action. */
    public static ObjectNode task(String action) {
        return Fields.JSON.createObjectNode().put("action", action);
    }

    /** Returns a task with a store and a backup. */
    public static ObjectNode task(String action, ObjectNode store, String name, String id) {
        ObjectNode task = task(action).set("store", store.deepCopy());
        task.putObject("backup").put("name", name).put("id", id);
        return task;
    }

    /** Returns the part {@code store} of a task, for a folder that exists. */
    public static ObjectNode volume(Path path) {
        ObjectNode store = Fields.JSON.createObjectNode();
        store.putObject("volume").put("claimName", "backups").put("path", path.toString());
        return store;
    }

    /** Checks a final report's state and the words in its message, and returns it. */
    public static JsonNode assertEnded(JsonNode report, String state, String... words) {
        assertThat(report.path("state").asString()).as("%s", report).isEqualTo(state);
        for (String word : words) {
            assertThat(report.path("message").asString()).contains(word);
        }
        return report;
    }

    /** Returns the reports so far. */
    public List<JsonNode> reports() {
        String output = text("stdout");
        return output.substring(0, output.lastIndexOf('\n') + 1)
                .lines()
                .map(Mover::parse)
                .toList();
    }

    /** Waits until the last report is as wanted. It fails at once if the mover ends with another. */
    public JsonNode await(String what, Predicate<JsonNode> wanted) {
        List<JsonNode> found = new ArrayList<>();
        Eventually.holds(what, LIMIT, () -> {
            boolean alive = process.isAlive();
            reports().reversed().stream().limit(1).filter(wanted).forEach(found::add);
            assertThat(alive || !found.isEmpty())
                    .as("the mover ended before %s: %s", what, output())
                    .isTrue();
            return !found.isEmpty();
        });
        return found.getFirst();
    }

    /** Waits for the end, and returns the final report, which the last line, the result file and the exit code must agree on. */
    public JsonNode result() {
        Eventually.holds("the end of the mover", LIMIT, () -> !process.isAlive());
        assertThat(folder.resolve("result")).as(output()).exists();
        JsonNode report = parse(text("result"));
        assertThat(reports()).last().isEqualTo(report);
        assertThat(process.exitValue())
                .isEqualTo(report.path("state").asString().equals("Completed") ? 0 : 1);
        assertThat(report.path("message").asString()).as(output()).doesNotContain("has a bug");
        return report;
    }

    /** Returns all that it has written, as its pod's log would show it. */
    public String output() {
        return text("stdout") + text("stderr");
    }

    /** Tells whether it still runs. */
    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns its process id. */
    public long pid() {
        return process.pid();
    }

    /** Sends SIGTERM, and waits until the mover has noticed it. On a busy machine, it could otherwise finish its task first. */
    public void terminate() {
        process.destroy();
        Patience.until(LIMIT, "the mover's shutdown hook runs", () -> !process.isAlive() || hasThread("stop"));
    }

    private boolean hasThread(String name) {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/task"))) {
            for (Path thread : threads) {
                if (Files.readString(thread.resolve("comm")).strip().equals(name)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | DirectoryIteratorException e) {
            // A thread or the process has ended just now.
            return false;
        }
    }

    /** Sends SIGKILL, and waits for the end. */
    public void kill() {
        process.destroyForcibly();
        Eventually.holds("the end of the mover", LIMIT, () -> !process.isAlive());
    }

    @Override
    public void close() {
        kill();
    }

    private String text(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode parse(String line) {
        try {
            return Fields.JSON.readTree(line);
        } catch (JacksonException e) {
            throw new AssertionError("this is no report: " + line, e);
        }
    }
}
