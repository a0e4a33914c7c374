package com.gomomento.valkey.operator.core.reconcile.load;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.SlowCommand;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Copies the slow commands of a cluster into the operator's log, because a server's slow log ends with its pod. */
public final class SlowCommandLog {

    /** Each round of samples logs only so many, so that one cluster can't flood the log that all clusters share. */
    private static final int MOST_LINES = 5;

    /** Of a server that was not sampled before, older commands were logged by an earlier operator. */
    private static final Duration RECENT = Duration.ofMinutes(1);

    private SlowCommandLog() {}

    /** Returns the lines for the slowest commands between two rounds of samples. */
    public static List<Journal.Entry> between(
            ClusterKey cluster, Map<NodeName, LoadSample> earlier, Map<NodeName, LoadSample> later) {
        return later.entrySet().stream()
                .flatMap(server -> news(Optional.ofNullable(earlier.get(server.getKey())), server.getValue())
                        .map(command -> Map.entry(server.getKey(), command)))
                .sorted(Comparator.comparingLong(slow -> -slow.getValue().micros()))
                .limit(MOST_LINES)
                .map(slow -> line(cluster, slow.getKey(), slow.getValue()))
                .toList();
    }

    private static Stream<SlowCommand> news(Optional<LoadSample> earlier, LoadSample later) {
        Instant recent =
                Instant.EPOCH.plus(later.serverTimeMicros(), ChronoUnit.MICROS).minus(RECENT);
        return earlier.filter(sample -> sample.runId().equals(later.runId()))
                .map(sample -> later.outcomes().since(sample.outcomes()).slowCommands().stream())
                .orElseGet(() -> later.outcomes().slowCommands().stream()
                        .filter(command -> command.at().isAfter(recent)));
    }

    private static Journal.Entry line(ClusterKey cluster, NodeName pod, SlowCommand command) {
        return ActionJournal.of(
                Journal.Level.INFO,
                cluster,
                "operator.slowlog",
                "slow command",
                "pod",
                pod.value(),
                "command",
                command.name(),
                "duration_ms",
                Math.round(command.micros() / 1000.0),
                "ended_at",
                command.at().toString(),
                "client",
                command.client(),
                "client_name",
                command.clientName());
    }
}
