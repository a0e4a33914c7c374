package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Those directives of a server that its applications notice. A source may hide any of them. */
record Settings(Map<String, String> values) {
    static final String POLICY = "maxmemory-policy";
    static final String DATABASES = "databases";
    static final String CLUSTER_DATABASES = "cluster-databases";

    private static final String EVENTS = "notify-keyspace-events";
    private static final String BUFFERS = "client-output-buffer-limit";

    /** Every supported server has the same defaults for these. */
    private static final List<String> EQUAL = List.of(
            POLICY,
            "maxmemory-samples",
            "lfu-log-factor",
            "lfu-decay-time",
            "timeout",
            "tcp-keepalive",
            "lua-time-limit");

    /**
     * The limits with their defaults. The operator derives lower ones from the memory, so nearly every source has higher ones. They count only if
     * somebody has raised them above the default.
     */
    private static final Map<String, Long> LIMITS = Map.of(
            "maxclients",
            10_000L,
            "proto-max-bulk-len",
            512L << 20,
            "client-query-buffer-limit",
            1L << 30,
            "min-replicas-to-write",
            0L);

    private static final long SUBSCRIBER_BYTES = 32L << 20;
    private static final Pattern SUBSCRIBERS = Pattern.compile("pubsub (\\d{1,18}) \\d+ \\d+");

    /** The classes of events that {@code A} stands for. */
    private static final String ALL_EVENTS = "g$lshzxetd";

    /** Reads the reply to {@code CONFIG GET}, and drops all other directives, because some are passwords. */
    static Settings of(Reply reply) throws IOException {
        Map<String, String> values = new HashMap<>();
        List<Reply> items = reply.items();
        for (int i = 0; i + 1 < items.size(); i += 2) {
            String name = items.get(i).text();
            if (EQUAL.contains(name)
                    || LIMITS.containsKey(name)
                    || List.of(EVENTS, BUFFERS, DATABASES, CLUSTER_DATABASES).contains(name)) {
                values.put(name, items.get(i + 1).text());
            }
        }
        return new Settings(values);
    }

    /** Returns the values of this source that the cluster needs in order to behave alike, by the names of their directives. */
    SortedMap<String, String> missingIn(Settings cluster) {
        SortedMap<String, String> missing = new TreeMap<>();
        values.forEach((name, value) -> Optional.ofNullable(cluster.values.get(name))
                .flatMap(ours -> needed(name, value, ours))
                .ifPresent(needed -> missing.put(name, needed)));
        return missing;
    }

    private static Optional<String> needed(String name, String theirs, String ours) {
        if (name.equals(EVENTS)) {
            return neededEvents(theirs, ours);
        }
        if (name.equals(BUFFERS)) {
            Matcher source = SUBSCRIBERS.matcher(theirs);
            Matcher cluster = SUBSCRIBERS.matcher(ours);
            return source.find() && cluster.find() && bytes(source) > Math.max(SUBSCRIBER_BYTES, bytes(cluster))
                    ? Optional.of(source.group())
                    : Optional.empty();
        }
        Long usual = LIMITS.get(name);
        boolean differs = usual == null
                ? EQUAL.contains(name) && !theirs.equals(ours)
                : number(theirs) > Math.max(usual, number(ours));
        return differs ? Optional.of(theirs) : Optional.empty();
    }

    /** Leaves out the classes that only Redis has, because Valkey would refuse the value. Without K or E, a server sends no event. */
    private static Optional<String> neededEvents(String theirs, String ours) {
        String known = theirs.replaceAll("[^AKEmn" + ALL_EVENTS + "]", "");
        String present = ours.replace("A", ALL_EVENTS);
        boolean lacks = known.replace("A", ALL_EVENTS).chars().anyMatch(flag -> present.indexOf(flag) < 0);
        return lacks && known.matches(".*[KE].*") ? Optional.of(known) : Optional.empty();
    }

    private static long bytes(Matcher limit) {
        long hard = number(limit.group(1));
        return hard == 0 ? Long.MAX_VALUE : hard;
    }

    /** Returns how many databases the server has; 0 if it hides that. */
    long databases(boolean sharded) {
        return number(values.getOrDefault(sharded ? CLUSTER_DATABASES : DATABASES, sharded ? "1" : ""));
    }

    private static long number(String text) {
        return text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }

    /** Returns directives as YAML for {@code spec.valkey}. */
    static String asYaml(SortedMap<String, String> directives) {
        return directives.entrySet().stream()
                .map(directive -> directive.getKey() + ": " + directive.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
