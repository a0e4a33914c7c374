package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.observe.Outcomes;
import com.gomomento.valkey.operator.core.observe.SlowCommand;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads from {@code INFO} and {@code SLOWLOG GET} how a server has served its clients. */
final class OutcomesReader {

    /** An entry has at most 32 arguments of 128 bytes, so the reply stays small. */
    static final List<String> SLOW_LOG = List.of("SLOWLOG", "GET", "16");

    /** The commands of the operator, of probes, of replicas and of logins. They would hide the latency of a quiet application. */
    private static final Set<String> HOUSEKEEPING =
            Set.of("acl auth client cluster config hello info ping psync replconf replicaof slowlog sync".split(" "));

    private static final Pattern CALLS = Pattern.compile("calls=(\\d{1,15}),usec=(\\d{1,15})");
    private static final Pattern ERRORS = Pattern.compile("count=(\\d{1,15})");
    private static final Pattern COMMAND = Pattern.compile("[A-Za-z0-9_.-]{1,64}");
    private static final int LONGEST_NAME = 64;
    private static final int FIELDS = 6;

    private OutcomesReader() {}

    /** A server refuses {@code SLOWLOG} until it has the users of this release. It has no slow commands then. */
    static Outcomes read(InfoText info, Reply slowLog) throws MalformedReply {
        long calls = 0;
        long micros = 0;
        for (Map.Entry<String, String> line : info.startingWith("cmdstat_").entrySet()) {
            Matcher counts = CALLS.matcher(line.getValue());
            String command = line.getKey().substring("cmdstat_".length()).split("\\|", 2)[0];
            if (!HOUSEKEEPING.contains(command) && counts.lookingAt()) {
                calls += Long.parseLong(counts.group(1));
                micros += Long.parseLong(counts.group(2));
            }
        }
        long refusedWrites = Stream.of("OOM", "MISCONF", "NOREPLICAS")
                .flatMap(code -> info.find("errorstat_" + code).stream())
                .map(ERRORS::matcher)
                .filter(Matcher::lookingAt)
                .mapToLong(count -> Long.parseLong(count.group(1)))
                .sum();
        // A replica also logs the slow writes that its primary sends.
        String primary = ":" + info.find("master_port").orElse("none");
        return new Outcomes(
                info.orZero("evicted_keys"),
                info.orZero("keyspace_hits"),
                info.orZero("keyspace_misses"),
                info.orZero("rejected_connections"),
                refusedWrites,
                calls,
                micros,
                items(slowLog).stream()
                        .flatMap(entry -> slowCommand(items(entry)).stream())
                        .filter(command -> !command.client().endsWith(primary))
                        .toList());
    }

    /** Of the arguments, only the first leaves this method. The server has run it, so it is the name of a command. */
    private static Optional<SlowCommand> slowCommand(List<Reply> entry) {
        List<String> fields = entry.stream()
                .map(field ->
                        field instanceof Reply.Items(List<Reply> words) && !words.isEmpty() ? words.getFirst() : field)
                .map(field -> field instanceof Reply.Text(String text) ? text : "")
                .toList();
        if (fields.size() < FIELDS
                || !fields.stream().limit(3).allMatch(number -> Check.isDigits(number, 15))
                || !COMMAND.matcher(fields.get(3)).matches()
                || HOUSEKEEPING.contains(fields.get(3).toLowerCase(Locale.ROOT))) {
            return Optional.empty();
        }
        return Optional.of(new SlowCommand(
                Long.parseLong(fields.get(0)),
                Instant.ofEpochSecond(Long.parseLong(fields.get(1))),
                fields.get(3).toUpperCase(Locale.ROOT),
                Long.parseLong(fields.get(2)),
                shortened(fields.get(4)),
                shortened(fields.get(5))));
    }

    private static List<Reply> items(Reply reply) {
        return reply instanceof Reply.Items(List<Reply> items) ? items : List.of();
    }

    private static String shortened(String text) {
        return text.substring(0, Math.min(LONGEST_NAME, text.length()));
    }
}
