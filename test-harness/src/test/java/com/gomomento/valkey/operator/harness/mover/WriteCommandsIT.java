package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.harness.valkey.Release;
import com.gomomento.valkey.operator.mover.imports.ImportTask;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Task;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each write of a source either arrives or is refused with its name. The source's own command table says which commands and options there
 * are, and {@code write-commands.txt} must have an example of each.
 */
class WriteCommandsIT {
    private static final Path EXAMPLES = Path.of("src/test/resources/write-commands.txt");

    /** They move keys to other servers, which {@code ImportFaultsIT} covers. */
    private static final Set<String> OF_RESHARDINGS = Set.of("MIGRATE", "TRIMSLOTS", "CLUSTER FLUSHSLOT");

    private static final String OF_REDIS =
            "ARINSERT ARMSET ARRING ARSET BITOP VADD XACKDEL XADD XDELEX XNACK XTRIM ZINTERSTORE ZUNIONSTORE";

    private static final String KEYS =
            "SET @s v;SET @n 5;RPUSH @l 3 1 2;RPUSH @k 7;SADD @e a b;SADD @f b c;ZADD @z 1 a 2 b 3 c;ZADD @y 0 b 0 d;"
                    + "HSET @h a 1 b 2;GEOADD @g 13.3 38.1 a 15.1 37.5 b;PFADD @p a;XADD @x 1-1 f v;XADD @x 2-1 f v;XADD @x 3-1 f v;"
                    + "XGROUP CREATE @x g 0;XREADGROUP GROUP g c COUNT 2 STREAMS @x >";

    private final ImportGround ground;

    WriteCommandsIT(@TempDir Path folder) {

        this.ground = new ImportGround(folder);
    }

    @AfterEach
    void close() {
        ground.close();
    }

    /** {@code refused} has the commands that stop the import with some of their options. */
    @ParameterizedTest
    @CsvSource({
        "OLDEST,V8_1,false,",
        "NEWEST,V9_1,true," + OF_REDIS + " SORT SWAPDB",
        "NEWEST,V8_1,false," + OF_REDIS + " field",
        "VALKEY,V9_1,false,",
        "VALKEY,V8_1,false,GEOSEARCHSTORE field"
    })
    void eachWriteArrivesOrIsRefusedByName(String which, Release release, boolean sharded, String refused)
            throws IOException {
        ImportSide source = which.equals("VALKEY")
                ? ground.client(ground.standalone("repl-diskless-sync-delay 0"))
                : ground.redis(which);
        MoverCluster target = sharded
                ? MoverCluster.form(ground.servers("cluster-databases 3"), release, 2, 0)
                : MoverCluster.standalone(ground.servers("databases 3"), release, 0);
        Connection server = source.ownerOf("");
        // A source begins to send its writes at its next tick.
        server.call("CONFIG", "SET", "hz", "300");
        Task task =
                Task.parse(ground.task(source, ImportGround.TO_FOLLOW, target).toString());
        Set<String> accepted = new HashSet<>();
        Set<String> refusals = new TreeSet<>();
        CompletableFuture<Void> running = follow(task);

        List<String> examples = Files.readAllLines(EXAMPLES).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        for (int i = 0; i < examples.size(); i++) {
            // The second time, many commands have no effect. A source may replicate them all the same.
            List<String> commands = run(server, KEYS + ";" + examples.get(i) + ";" + examples.get(i), i + ":");
            commands.forEach(command -> accepted.addAll(optionsOf(command)));
            while (!running.isDone() && server.call("WAIT", "1", "20").number() == 0) {
                Thread.onSpinWait();
            }
            if (running.isDone()) {
                assertThat(examples.get(i)).doesNotContain("XACKDEL @x g IDS");
                refusals.add(nameIn(running, examples.get(i)));
                server.call(
                        "EVAL",
                        "for _, key in ipairs(redis.call('KEYS', ARGV[1])) do redis.call('DEL', key) end",
                        "0",
                        i + ":*");
                Eventually.holds(
                        "the end of the link",
                        Mover.LIMIT,
                        () -> source.info("replication", "connected_slaves").contains("0"));
                running = follow(task);
            }
        }
        ground.askForCutOver();
        running.join();

        assertThat(inCommandTable(server))
                .filteredOn(option -> !accepted.contains(option))
                .as("without an example")
                .isEmpty();
        assertThat(refusals).containsExactlyInAnyOrder(refused == null ? new String[0] : refused.split(" ", -1));
        ground.assertSame(source, target);
    }

    /** Valkey 8.1.1 can crash if it loads a library while another thread frees the old ones. */
    @Test
    void functionsAreNeverFreedInTheBackground() {
        ImportSide source = ground.redis("NEWEST");
        MoverCluster target = MoverCluster.standalone(ground.servers(), Release.V8_1, 0);
        Mover mover = ground.follow(ground.task(source, ImportGround.TO_FOLLOW, target));

        for (int i = 0; i < 100; i++) {
            source.callAll(
                    "FUNCTION",
                    "LOAD",
                    "#!lua name=l%d\nredis.register_function('f%d', function() end)".formatted(i, i));
        }
        source.call("FUNCTION FLUSH ASYNC");
        ground.cutOver(mover);

        assertThat(ground.client(target).info("memory", "number_of_libraries")).containsOnly("0");
        assertThat(ground.client(target).info("memory", "lazyfreed_objects")).containsOnly("0");
    }

    /** Runs the import in this process, because it is started again after each refusal. */
    private static CompletableFuture<Void> follow(Task task) {
        CompletableFuture<Void> following = new CompletableFuture<>();
        Progress progress = new Progress(report -> {
            if (report.contains("Following")) {
                following.complete(null);
            }
        });
        CompletableFuture<Void> running =
                CompletableFuture.runAsync(new ImportTask(task, progress)::run, Thread::startVirtualThread);
        CompletableFuture.anyOf(following, running).join();
        return running;
    }

    /** Returns the command of the example that the refusal names, or "field" if it is about the TTL of one. */
    private static String nameIn(CompletableFuture<Void> ended, String example) {
        assertThat(ended.exceptionNow()).as(example).isInstanceOf(Refusal.class);
        String message = String.valueOf(ended.exceptionNow().getMessage());
        return message.contains("a field of a hash a TTL")
                ? "field"
                : Stream.of(example.split(";", -1))
                        .map(command -> command.split(" ", -1)[0])
                        .filter(name -> message.matches(".* " + name + "\\b.*"))
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(example + " was refused with: " + message));
    }

    /** Returns the commands that the source has accepted. */
    private static List<String> run(Connection server, String example, String prefix) throws IOException {
        List<String> accepted = new ArrayList<>();
        Reply last = new Reply.Nil();
        for (String command : example.split(";", -1)) {
            List<byte[]> words = new ArrayList<>();
            for (String word : command.split(" ", -1)) {
                words.add(
                        word.equals("^")
                                ? (last instanceof Reply.Bulk bulk ? bulk.value() : new byte[0])
                                : (word.equals("LIBRARY")
                                                ? ImportGround.LIBRARY.formatted("library")
                                                : word.replace("@", prefix))
                                        .getBytes(StandardCharsets.UTF_8));
            }
            server.send(words.toArray(byte[][]::new));
            server.flush();
            last = server.read();
            if (!(last instanceof Reply.Rejected)) {
                accepted.add(command);
            }
        }
        return accepted;
    }

    /** Returns the command alone, with each of its words, and the same for its subcommand. */
    private static List<String> optionsOf(String command) {
        String[] words = command.split(" ", -1);
        return Stream.of(words[0], words[0] + " " + words[Math.min(1, words.length - 1)])
                .flatMap(name -> Stream.concat(Stream.of(name), Stream.of(words).map(word -> name + " " + word)))
                .toList();
    }

    /** Returns each write command alone, and with each of its options. Redis 6.2 lists no options, and has only those of later releases. */
    private static Set<String> inCommandTable(Connection server) throws IOException {
        List<Reply> commands = new ArrayList<>(server.call("COMMAND").items());
        Set<String> options = new TreeSet<>();
        for (int i = 0; i < commands.size(); i++) {
            List<Reply> fields = commands.get(i).items();
            commands.addAll(fields.size() > 9 ? fields.get(9).items() : List.of());
            String name = fields.getFirst().text().toUpperCase(Locale.ROOT).replace('|', ' ');
            if (fields.get(2).items().contains(new Reply.Status("write")) && !OF_RESHARDINGS.contains(name)) {
                options.add(name);
                addTokens(server.ask("COMMAND", "DOCS", fields.getFirst().text()), name, options);
            }
        }
        return options;
    }

    private static void addTokens(Reply docs, String command, Set<String> options) throws IOException {
        List<Reply> items = docs instanceof Reply.Array(List<Reply> values) ? values : List.of();
        for (int i = 0; i < items.size(); i++) {
            if (i % 2 == 0
                    && items.get(i) instanceof Reply.Bulk field
                    && field.text().equals("token")) {
                options.add(command + " " + items.get(i + 1).text());
            }
            addTokens(items.get(i), command, options);
        }
    }
}
