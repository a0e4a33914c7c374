package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.RolloutPort;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.rollout.Report;
import com.gomomento.valkey.operator.core.rollout.Rollouts;
import com.gomomento.valkey.operator.core.rollout.Turn;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;

/**
 * Wakes the clusters whose turn in a rollout has changed, and writes the statuses of ValkeyConfigs. One runs for all clusters. It decides
 * nothing, so rollouts only get slower without it.
 */
public final class RolloutLoop {

    /** How often to call {@link #step}. */
    public static final Duration EVERY = Duration.ofSeconds(1);

    private static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

    /** A step writes at most this many ValkeyConfigs, so that clusters are not woken late for their turn. */
    private static final int MOST_WRITES = 20;

    private final KubernetesPort kubernetes;
    private final Journal journal;
    private final Consumer<ClusterKey> wake;
    private final Map<String, Instant> failedAt = new HashMap<>();
    private Map<ClusterKey, Turn> turns = Map.of();
    private String lastWritten = "";

    /** {@code wake} makes a cluster take a step soon. */
    public RolloutLoop(KubernetesPort kubernetes, Journal journal, Consumer<ClusterKey> wake) {
        this.kubernetes = kubernetes;
        this.journal = journal;
        this.wake = wake;
    }

    /** Takes one step. Call it from one thread. */
    public void step(Instant now) {
        kubernetes.rollouts().ifPresent(port -> {
            Rollouts rollouts = port.observe();
            rollouts.turns().forEach((key, turn) -> {
                if (!turn.equals(turns.get(key))) {
                    wake.accept(key);
                }
            });
            turns = rollouts.turns();
            failedAt.values().removeIf(at -> Duration.between(at, now).abs().compareTo(AFTER_FAILURE) >= 0);
            publish(port, rollouts.reports(), now);
        });
    }

    /** Goes on where the last step has ended, so that each ValkeyConfig gets its turn. */
    private void publish(RolloutPort port, SortedMap<String, Report> reports, Instant now) {
        List<Map.Entry<String, Report>> round =
                new ArrayList<>(reports.tailMap(lastWritten).entrySet());
        round.addAll(reports.headMap(lastWritten).entrySet());
        int writes = 0;
        for (Map.Entry<String, Report> report : round) {
            String name = report.getKey();
            ActionResult result =
                    failedAt.containsKey(name) ? new ActionResult.AlreadyDone() : port.publish(name, report.getValue());
            ActionJournal.error(result).ifPresent(error -> {
                failedAt.put(name, now);
                LinkedHashMap<String, Object> fields = new LinkedHashMap<>();
                fields.put("config", name);
                fields.put("error", error);
                journal.record(new Journal.Entry(
                        Journal.Level.WARN, "operator.controller", "status of ValkeyConfig cannot be written", fields));
            });
            if (!(result instanceof ActionResult.AlreadyDone) && ++writes == MOST_WRITES) {
                lastWritten = name;
                return;
            }
        }
    }
}
