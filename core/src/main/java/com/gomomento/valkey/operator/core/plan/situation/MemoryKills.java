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
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The servers that the kernel killed within the last 24 h because their containers were out of memory.
 *
 * <p>A killed pod is deleted within seconds. From then on, only the condition {@code OutOfMemory} tells of it, so each step carries
 * the clauses of the published message over. It looks up only the time and the pod's name in a clause, so the wording is free to change.
 *
 * @param all the latest, latest first
 * @param unpublished those of {@code all} that the published status does not have yet
 */
public record MemoryKills(List<Kill> all, List<KilledPod> unpublished) {

    private static final Duration TOLD_FOR = Duration.ofHours(24);

    /** The message lists at most this many kills, because a server with too little memory may be killed every few minutes. */
    private static final int MAX_TOLD = 10;

    private static final String BREAK = "; ";
    private static final String ADVICE =
            "raise resources.memory. If the data was near maxmemory, a lower maxmemory helps, too. If it was far below, look for a client with a script that needs much memory, or with very many scripts, watched keys or channels";
    private static final Pattern TIME = Pattern.compile("\\d{4}-[\\d-]+T[\\d:.]+Z");

    /** A clause of the message, and the time that it names. */
    public record Kill(Instant at, String clause) {

        private boolean isOf(NodeName pod) {
            return List.of(clause.split("[\\s:,]")).contains(pod.value());
        }
    }

    /**
     * A pod that Kubernetes still shows as killed.
     *
     * @param facts its limit, what its data used when last seen, and its maxmemory, as far as they are known
     */
    public record KilledPod(NodeName name, Instant at, String facts) {

        private Kill kill() {
            return new Kill(
                    at,
                    "pod " + name + " ran out of memory and was killed at " + at
                            + (facts.isEmpty() ? "" : ": " + facts));
        }
    }

    static MemoryKills of(ObservedCluster cluster) {
        List<Kill> published = cluster.published()
                .flatMap(ClusterStatus::memoryKills)
                .map(MemoryKills::clauses)
                .orElse(List.of());
        List<KilledPod> seen = cluster.kubernetes().pods().values().stream()
                .filter(pod ->
                        ServerExit.outOfMemory(pod) && published.stream().noneMatch(kill -> kill.isOf(pod.name())))
                .map(pod -> seen(pod, cluster))
                .sorted(Comparator.comparing(KilledPod::at).reversed())
                .toList();
        List<Kill> all = Stream.concat(published.stream(), seen.stream().map(KilledPod::kill))
                .filter(kill -> kill.at().plus(TOLD_FOR).isAfter(cluster.now()))
                .sorted(Comparator.comparing(Kill::at).reversed())
                .limit(MAX_TOLD)
                .toList();
        return new MemoryKills(
                all, seen.stream().filter(pod -> all.contains(pod.kill())).toList());
    }

    private static KilledPod seen(PodView pod, ObservedCluster cluster) {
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
        return new KilledPod(pod.name(), at, facts);
    }

    /** Returns the clauses that name a time. The advice at the end of the message names none. */
    private static List<Kill> clauses(String message) {
        return Arrays.stream(message.split(BREAK))
                .flatMap(clause -> time(clause).map(at -> new Kill(at, clause)).stream())
                .toList();
    }

    private static Optional<Instant> time(String clause) {
        try {
            return TIME.matcher(clause).results().findFirst().map(time -> Instant.parse(time.group()));
        } catch (DateTimeException e) {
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
        return cause(
                all.stream().filter(kill -> node.filter(kill::isOf).isPresent()).toList());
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
                : Optional.of(kills.stream().map(Kill::clause).collect(Collectors.joining(BREAK)) + BREAK + ADVICE);
    }
}
