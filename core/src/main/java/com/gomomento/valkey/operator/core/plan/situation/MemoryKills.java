package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport.MemoryUse;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers that the kernel killed within the last 24 h because their containers were out of memory.
 *
 * <p>A killed pod is deleted within seconds. From then on, only the condition {@code OutOfMemory} tells of it. So the condition's
 * message is also the memory: each step reads the kills from the published message, and writes them again.
 *
 * @param all the latest, latest first
 * @param unpublished those of {@code all} that the published status does not have yet
 */
public record MemoryKills(List<Kill> all, List<Kill> unpublished) {

    private static final Duration TOLD_FOR = Duration.ofHours(24);

    /** The message lists at most this many kills, because a server with too little memory may be killed every few minutes. */
    private static final int MAX_TOLD = 10;

    private static final String BREAK = "; ";
    private static final String ADVICE = "raise resources.memory or lower maxmemory";
    private static final String KILLED = " ran out of memory and was killed at ";
    private static final Pattern SENTENCE = Pattern.compile("\\w+\\s(\\S+)" + KILLED + "(\\S+Z)(?:: (.*))?");

    /**
     * A killed server.
     *
     * @param facts its limit, what its data used when last seen, and its maxmemory, as far as they are known
     */
    public record Kill(NodeName node, Instant at, String facts) {

        private String sentence() {
            return "pod " + node + KILLED + at + (facts.isEmpty() ? "" : ": " + facts);
        }
    }

    static MemoryKills of(ObservedCluster cluster) {
        if (cluster.published().flatMap(ClusterStatus::memoryKills).isEmpty()
                && cluster.kubernetes().pods().values().stream().noneMatch(ServerExit::outOfMemory)) {
            return new MemoryKills(List.of(), List.of());
        }
        Map<NodeName, Kill> kills = new LinkedHashMap<>();
        cluster.published().flatMap(ClusterStatus::memoryKills).map(MemoryKills::read).stream()
                .flatMap(List::stream)
                .forEach(kill -> kills.put(kill.node(), kill));
        List<Kill> seen = cluster.kubernetes().pods().values().stream()
                .filter(pod -> ServerExit.outOfMemory(pod) && !kills.containsKey(pod.name()))
                .map(pod -> seen(pod, cluster))
                .toList();
        List<Kill> all = Stream.concat(kills.values().stream(), seen.stream())
                .filter(kill -> kill.at().plus(TOLD_FOR).isAfter(cluster.now()))
                .sorted(Comparator.comparing(Kill::at).reversed())
                .limit(MAX_TOLD)
                .toList();
        return new MemoryKills(all, all.stream().filter(seen::contains).toList());
    }

    private static Kill seen(PodView pod, ObservedCluster cluster) {
        Optional<MemoryUse> use = Optional.ofNullable(cluster.ledger().memory().get(pod.name()));
        String facts = Stream.of(
                        ServerConfig.limits(pod)
                                .filter(limits -> limits.memoryBytes() > 0)
                                .map(limits -> "limit " + MemoryFit.mebibytes(limits.memoryBytes())),
                        use.map(last -> "data " + MemoryFit.mebibytes(last.usedBytes()) + " when last seen"),
                        use.filter(last -> last.maxBytes() > 0)
                                .map(last -> "maxmemory " + MemoryFit.mebibytes(last.maxBytes())))
                .flatMap(Optional::stream)
                .collect(Collectors.joining(", "));
        Instant at = pod.exit().flatMap(PodView.Exit::at).orElse(cluster.now());
        return new Kill(pod.name(), at, facts);
    }

    /** Reads what {@link #message} wrote. Whatever somebody else put there is left out. */
    private static List<Kill> read(String message) {
        return Arrays.stream(message.split(BREAK))
                .map(SENTENCE::matcher)
                .filter(Matcher::matches)
                .flatMap(parts -> read(parts).stream())
                .toList();
    }

    private static Optional<Kill> read(Matcher parts) {
        try {
            return Optional.of(new Kill(
                    new NodeName(parts.group(1)),
                    Instant.parse(parts.group(2)),
                    Optional.ofNullable(parts.group(3)).orElse("")));
        } catch (IllegalArgumentException | DateTimeException e) {
            // Somebody has edited the status.
            return Optional.empty();
        }
    }

    /** Returns what was killed and what to do about it; empty if nothing was killed. */
    public Optional<String> message() {
        return message(all);
    }

    /** Returns the message for one server, or "" if it was not killed. The text is appended to a sentence about the lost data. */
    public String causeAt(Optional<NodeName> node) {
        return cause(all.stream()
                .filter(kill -> node.equals(Optional.of(kill.node())))
                .toList());
    }

    /** Like {@link #causeAt}, for all servers that were killed from this time on. */
    public String causeSince(Instant time) {
        return cause(all.stream().filter(kill -> !kill.at().isBefore(time)).toList());
    }

    private static String cause(List<Kill> kills) {
        return message(kills).map(BREAK::concat).orElse("");
    }

    private static Optional<String> message(List<Kill> kills) {
        return kills.isEmpty()
                ? Optional.empty()
                : Optional.of(kills.stream().map(Kill::sentence).collect(Collectors.joining(BREAK)) + BREAK + ADVICE);
    }
}
