package com.gomomento.valkey.operator.harness.week;

import com.gomomento.valkey.operator.harness.scenario.ClusterClient;
import com.gomomento.valkey.operator.harness.scenario.Reply;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The ways in which the application writes a record. Each is atomic, and has keys of its own in one slot. In a command, {@code #} stands for
 * the record's hash tag, and {@code %} for its number.
 */
enum Write {
    STRING("SET #value v%", "GET #value -> v%"),
    COUNTER("INCRBY #value %", "GET #value -> %"),
    BITS_AND_SKETCH(
            "MULTI; SETBIT #bits 77 1; PFADD #sketch a b %; GEOADD #places 13.4 52.5 p%; EXEC",
            "BITCOUNT #bits -> 1; EXISTS #sketch -> 1; ZRANGE #places 0 -1 -> [p%]"),
    TRANSACTION(
            "MULTI; HSET #job id %; ZADD #delayed % job; SADD #tags t%; RPUSH #queue %; EXEC",
            "HGETALL #job -> [id, %]; ZSCORE #delayed job -> %; SMEMBERS #tags -> [t%]; LRANGE #queue 0 -1 -> [%]"),
    SCRIPT(
            "EVAL redis.call('set',KEYS[1],%,'ex',864000)return(redis.call('rpush',KEYS[2],%)) 2 #lock #queue",
            "GET #lock -> %; EVAL_RO return(redis.call('ttl',KEYS[1])>800000) 1 #lock -> 1; LRANGE #queue 0 -1 -> [%]"),
    CONSUMER_GROUP(
            "MULTI; XADD #jobs 1-% job new; XGROUP CREATE #jobs all 0; XREADGROUP GROUP all one STREAMS #jobs >; EXEC",
            "XLEN #jobs -> 1; XPENDING #jobs all -> [1, 1-%, 1-%, [[one, 1]]]"),
    /** Its key is gone before anybody looks, and must stay so. */
    EXPIRING("SET #value v% PX 50", "GET #value -> v%"),
    MODULE("HELLOTYPE.INSERT #numbers %", "HELLOTYPE.RANGE #numbers 0 9 -> [%]");

    private final String commands;

    /** Commands, each with its reply after an arrow. */
    private final String reads;

    Write(String commands, String reads) {
        this.commands = commands;
        this.reads = reads;
    }

    static int slot(int record) {
        return ClusterClient.slot("r" + record);
    }

    List<List<String>> commands(int record) {
        return parts(commands, record).map(Write::words).toList();
    }

    List<String> deletion(int record) {
        return onAllKeys("DEL", record);
    }

    /** Returns the commands whose replies {@link #judge} takes. */
    List<List<String>> reads(int record) {
        return Stream.concat(
                        Stream.of(onAllKeys("EXISTS", record)),
                        parts(reads, record).map(read -> words(read.split(" -> ", 2)[0])))
                .toList();
    }

    Ledger.Found judge(int record, List<Reply> replies) {
        if (replies.getFirst().equals(new Reply.Amount(0))) {
            return new Ledger.Found.Absent();
        }
        List<String> found = replies.stream().skip(1).map(Reply::words).toList();
        List<String> expected =
                parts(reads, record).map(read -> read.split(" -> ", 2)[1]).toList();
        return found.equals(expected)
                ? new Ledger.Found.Whole()
                : new Ledger.Found.Damaged("reads " + found + " instead of " + expected);
    }

    private List<String> onAllKeys(String command, int record) {
        Stream<String> keys = commands(record).stream()
                .flatMap(List::stream)
                .filter(word -> word.startsWith("{"))
                .distinct();
        return Stream.concat(Stream.of(command), keys).toList();
    }

    private static Stream<String> parts(String text, int record) {
        return Arrays.stream(text.replace("%", Integer.toString(record))
                .replace("#", "{r" + record + "}")
                .split("; ", -1));
    }

    private static List<String> words(String command) {
        return List.of(command.split(" ", -1));
    }
}
