package com.gomomento.valkey.operator.valkey.read;

import static com.gomomento.valkey.operator.valkey.Mutations.damaged;
import static com.gomomento.valkey.operator.valkey.Mutations.fuzz;
import static com.gomomento.valkey.operator.valkey.Mutations.sample;
import static com.gomomento.valkey.operator.valkey.Mutations.stretched;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.valkey.Mutations;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a server answers, the readers give a value or a short sentence. Anything else would end the whole observation. */
class ReplyFuzzTest {
    private int read;
    private int refused;

    private interface Parser {
        void parse(String text) throws MalformedReply;
    }

    private Consumer<String> counting(Parser parser) {
        return text -> {
            try {
                parser.parse(text);
                read++;
            } catch (MalformedReply e) {
                refused++;
                // The sentence goes into the status and the log.
                assertThat(e.sentence().length()).as("length of the sentence").isLessThan(500);
                assertThat(e.sentence()).doesNotContainPattern("\\p{Cntrl}");
            }
        };
    }

    private void fuzzAround(String sample, Parser parser) throws MalformedReply {
        parser.parse(sample);
        fuzz(600, random -> damaged(sample, random), counting(parser));
        fuzz(15, random -> stretched(sample, random), counting(parser));
        assertThat(List.of(read, refused))
                .as("inputs that were read, and refused")
                .allMatch(count -> count > 5);
    }

    private static void info(String text) throws MalformedReply {
        InfoText info = InfoText.parse("INFO", text);
        info.memory();
        info.load();
        info.hasKeys();
        info.age("uptime_in_seconds");
    }

    private static void nodes(String text) throws MalformedReply {
        NodesTable table = NodesTable.parse(text, new NodesTable.Known());
        assertThat(table.own().id()).isEqualTo(table.self());
        assertThat(table.view().all().stream()
                        .mapToInt(line -> line.slots().size())
                        .sum())
                .as("slots, of which none has two owners")
                .isEqualTo(table.view().slots().size());
    }

    private static void load(String text) throws MalformedReply {
        if (LoadReader.read(List.of(new Reply.Text(text)), Instant.EPOCH).isEmpty()) {
            throw new MalformedReply("no sample", "");
        }
    }

    private static void standalone(String text) throws MalformedReply {
        if (StandaloneReader.read(List.of(new Reply.Text(text), new Reply.Items(List.of())), Set.of())
                instanceof StandaloneReport.Silence(var why)) {
            throw new MalformedReply("no report", why.detail());
        }
    }

    /** The text has one word of an entry in each line. */
    private static void migrations(String text) throws MalformedReply {
        MigrationsReader.read(new Reply.Items(
                List.of(new Reply.Items(text.lines().<Reply>map(Reply.Text::new).toList()))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"info-8.1.txt", "info-9.1.txt"})
    void ofInfo(String file) throws MalformedReply {
        fuzzAround(sample(file).replace("\n", "\r\n"), ReplyFuzzTest::info);
    }

    @Test
    void ofStandaloneServers() throws MalformedReply {
        fuzzAround("""
run_id:%1$s
valkey_version:9.1.0
role:master
slave0:ip=10.0.0.2,port=6379,state=online,offset=14,lag=0
master_replid:%1$s
master_repl_offset:14
loading:0
used_memory:1000
mem_not_counted_for_evict:300
maxmemory:5000
""".formatted("a".repeat(40)), ReplyFuzzTest::standalone);
    }

    /** Few of the many lines matter, so each number is replaced here with some chance. */
    @ParameterizedTest
    @ValueSource(strings = {"info-8.1.txt", "info-9.1.txt"})
    void ofLoad(String file) throws MalformedReply {
        String sample = sample(file);
        List<String> huge = List.of("9223372036854775807", "-1", "0");
        fuzzAround(sample, ReplyFuzzTest::load);
        fuzz(
                100,
                random -> sample.lines()
                        .map(line -> line.matches("\\w+:[\\d.]+") && random.nextBoolean()
                                ? line.substring(0, line.indexOf(':') + 1)
                                        + (line.contains(".") ? "1e308" : Mutations.one(huge, random))
                                : line)
                        .collect(Collectors.joining("\n", "", "\n")),
                counting(ReplyFuzzTest::load));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes-8.1.txt", "nodes-9.1.txt"})
    void ofClusterNodes(String file) throws MalformedReply {
        fuzzAround(sample(file), ReplyFuzzTest::nodes);
    }

    @Test
    void ofMigrations() throws MalformedReply {
        fuzzAround(sample("migration.txt"), ReplyFuzzTest::migrations);
    }

    /** Chance never finds words with one hash code, and a hash table may compare each of them with all others. */
    @Test
    void wordsWithOneHashCodeCostNoMore() {
        List<String> words = IntStream.range(0, 1 << 15)
                .mapToObj(number -> IntStream.range(0, 15)
                        .mapToObj(bit -> (number >> bit & 1) == 0 ? "Aa" : "BB")
                        .collect(Collectors.joining()))
                .toList();
        String line = "a".repeat(40) + " 10.0.0.1:6379@16379,%s %s - 0 0 1 connected\n";
        List<String> tables = List.of(
                line.formatted("host", String.join(",", words)),
                words.stream().map(word -> line.formatted(word, "master")).collect(Collectors.joining()));
        tables.forEach(table -> Mutations.bounded(
                table.length(), () -> counting(ReplyFuzzTest::nodes).accept(table)));
        assertThat(refused).isEqualTo(2);
    }
}
