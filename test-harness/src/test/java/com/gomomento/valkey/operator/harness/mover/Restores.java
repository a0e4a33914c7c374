package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.harness.valkey.ValkeyServer;
import com.gomomento.valkey.operator.mover.rdb.Crc64;
import com.gomomento.valkey.operator.mover.restore.RestoreTask;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Task;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What the tests of restores share. */
final class Restores {

    /** RDB files of real servers, each with a description of its data, and the scripts that made both. */
    static final Path SAMPLES =
            Path.of("../mover/src/test/resources/rdb").toAbsolutePath().normalize();

    private Restores() {}

    static ObjectNode ofFiles(MoverCluster target, Path store, String... files) {
        ObjectNode task = into(target, Mover.volume(store));
        List.of(files).forEach(task.putArray("files")::add);
        return task;
    }

    static ObjectNode ofBackup(MoverCluster target, Path store, String name) {
        ObjectNode task = into(target, Mover.volume(store));
        task.putObject("backup").put("name", name);
        return task;
    }

    /** Returns the check before a restore into a running cluster. */
    static ObjectNode check(MoverCluster target, Path store, String name) {
        return ofBackup(target, store, name).put("action", "check").set("cluster", target.toTask(MoverUser.BACKUP));
    }

    /** Makes a task a refill of these slots, with the rights that the operator gives it. */
    static ObjectNode refill(MoverCluster target, ObjectNode task, String slots) {
        String user = "ACL SETUSER refill reset on >" + MoverCluster.PASSWORD + " " + MoverUser.REFILL_RIGHTS;
        target.all().forEach(server -> MoverCluster.ok(server, user.split(" ", -1)));
        task.withObjectProperty("cluster").put("username", "refill");
        return task.put("slots", slots);
    }

    private static ObjectNode into(MoverCluster target, ObjectNode store) {
        ObjectNode task = Mover.task("restore").set("store", store);
        return task.set("cluster", target.toTask(MoverUser.RESTORE));
    }

    /** Runs a restore in this process, which saves a JVM's start, and returns its final report. */
    static JsonNode run(ObjectNode task) {
        Progress progress = new Progress(_ -> {});
        Stage outcome = Stage.COMPLETED;
        try {
            Task parsed = Task.parse(task.toString());
            if (parsed.action() == MoverTask.Action.CHECK) {
                new RestoreTask(parsed, progress).check();
            } else {
                new RestoreTask(parsed, progress).run();
            }
        } catch (Failure | Refusal e) {
            outcome = e instanceof Refusal ? Stage.REFUSED : Stage.FAILED;
            assertThat(e.getMessage()).doesNotEndWith(".").doesNotContain(MoverCluster.PASSWORD);
            progress.message(String.valueOf(e.getMessage()));
        }
        return Fields.JSON.readTree(progress.finish(outcome));
    }

    static JsonNode assertEnds(ObjectNode task, String state, String... words) {
        return Mover.assertEnded(run(task), state, words);
    }

    /** Returns a line for each key of these servers, with its database, type, TTL and content. */
    static List<String> describe(List<ValkeyServer> servers) throws IOException {
        String script = Files.readString(SAMPLES.resolve("describe.lua"));
        return servers.stream()
                .flatMap(server -> server.call("EVAL", script, "0").lines())
                .sorted()
                .toList();
    }

    /** Returns what {@link #describe} said of the server that wrote a sample. */
    static List<String> described(String sample) throws IOException {
        return Files.readAllLines(SAMPLES.resolve(sample + ".txt")).stream()
                .sorted()
                .toList();
    }

    static long keys(List<ValkeyServer> servers) {
        return servers.stream()
                .mapToLong(server -> Long.parseLong(server.call("DBSIZE")))
                .sum();
    }

    /** Writes a file with {@code count} strings for each prefix, in that order. Their names go on with a number. */
    static void writeStrings(Path file, int count, String value, String... prefixes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeBytes("REDIS0011");
        for (String prefix : prefixes) {
            for (int i = 0; i < count; i++) {
                out.write(0);
                for (String text : List.of(prefix + i, value)) {
                    out.write(0x80);
                    out.writeInt(text.length());
                    out.write(text.getBytes(StandardCharsets.US_ASCII));
                }
            }
        }
        writeFile(file, bytes.toByteArray());
    }

    /** Writes a header and entries, and after them the end and the checksum. */
    static void writeFile(Path file, byte[] start) throws IOException {
        ByteBuffer whole = ByteBuffer.allocate(start.length + 9)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(start)
                .put((byte) 0xFF);
        Files.write(
                file,
                whole.putLong(Crc64.update(0, whole.array(), 0, start.length + 1))
                        .array());
    }

    /** Lets a server write its data into a file. */
    static void save(ValkeyServer server, Path file) throws IOException {
        MoverCluster.ok(server, "SAVE");
        Files.move(server.folder().resolve("dump.rdb"), file);
    }
}
