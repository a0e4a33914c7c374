package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.plan.MoveCheck;
import com.gomomento.valkey.operator.valkey.command.SlotMove.Stopped;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Seen;
import com.gomomento.valkey.operator.valkey.read.ReportReader;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads the settings and databases of a move's source and target. They decide whether the target can take the source's data. */
record MoveEnds(ValkeyCommands executor) {

    private static final String DATABASES = "cluster-databases";
    private static final String NODE_TIMEOUT = "cluster-node-timeout";
    private static final String LONGEST_ARGUMENT = "proto-max-bulk-len";
    private static final String LONGEST_COMMAND = "client-query-buffer-limit";
    private static final String ALL_BUFFERS = "maxmemory-clients";

    private static final Pattern MODULE = Pattern.compile("(?m)^module:name=([^,\\r\\n]*),ver=(-?\\d{1,10}),");
    private static final Pattern DATABASE = Pattern.compile("(?m)^db(\\d{1,10}):keys=");

    /** Reads a server's running configuration. It may differ from the spec, because a server keeps what it was started with. */
    MoveCheck.End read(Seen server) throws NoAnswer, Stopped {
        List<Reply> replies = executor.ask(
                server,
                List.of(
                        List.of("INFO", "modules"),
                        ReportReader.configGet(
                                Set.of(DATABASES, NODE_TIMEOUT, LONGEST_ARGUMENT, LONGEST_COMMAND, ALL_BUFFERS))),
                StandardCharsets.ISO_8859_1);
        SortedMap<String, Long> modules = new TreeMap<>();
        MODULE.matcher(SlotMove.text(replies.getFirst()))
                .results()
                .forEach(module -> modules.put(module.group(1), Long.parseLong(module.group(2))));
        SortedMap<String, Long> numbers = new TreeMap<>();
        List<String> words = SlotMove.texts(replies.getLast());
        for (int i = 0; i + 1 < words.size(); i += 2) {
            // Only maxmemory-clients can be a percentage.
            String value = words.get(i + 1);
            long number = SlotMove.number(new Reply.Text(value.replace("%", "")));
            numbers.put(
                    words.get(i), value.endsWith("%") ? server.now().memory().maxBytes() / 100 * number : number);
        }
        long longest = Math.min(numbers.getOrDefault(LONGEST_ARGUMENT, 0L), numbers.getOrDefault(LONGEST_COMMAND, 0L));
        // The source is a client of the target, which counts a large value twice.
        long buffers = numbers.getOrDefault(ALL_BUFFERS, 0L);
        return new MoveCheck.End(
                server.target().name(),
                // Before 9.0 a cluster has one database, and no such directive.
                numbers.getOrDefault(DATABASES, 1L),
                modules,
                Duration.ofMillis(numbers.getOrDefault(NODE_TIMEOUT, 0L)),
                buffers == 0 ? longest : Math.min(longest, buffers / 2),
                server.now().memory().residentBytes());
    }

    /** Returns the databases in which a server has keys now. */
    List<Integer> databases(Seen server) throws NoAnswer, Stopped {
        Reply keyspace = executor.ask(server, List.of(List.of("INFO", "keyspace")), StandardCharsets.ISO_8859_1)
                .getFirst();
        return DATABASE.matcher(SlotMove.text(keyspace))
                .results()
                .map(database -> Integer.valueOf(database.group(1)))
                .toList();
    }
}
