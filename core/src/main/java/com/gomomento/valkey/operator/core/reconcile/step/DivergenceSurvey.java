package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import com.gomomento.valkey.operator.core.observe.ReplicationHistory.Divergence;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.plan.SyncNote;
import com.gomomento.valkey.operator.core.port.KubeletPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Adds to the report of a promoted server how far former primaries have gone on without it. A former primary of a sharded cluster
 * replaces its data by a full sync within moments of its return, and then only the log of its successor has the offset that it had
 * reached. Logs are read beside the steps, so no step waits for one. All clusters share an instance.
 */
public final class DivergenceSurvey {

    private static final Duration RETRY = Duration.ofSeconds(6);

    /** The readings of each cluster, by the UID of the pod. */
    private final Map<ClusterKey, Map<String, Reading>> readings = Collections.synchronizedMap(new HashMap<>());

    /** One request for a log, made when its server had refused so many syncs. */
    private static final class Reading {
        final long refusedSyncs;
        final Instant askedAt;
        volatile RefusalLog log = RefusalLog.NONE;

        Reading(long refusedSyncs, Instant askedAt) {
            this.refusedSyncs = refusedSyncs;
            this.askedAt = askedAt;
        }
    }

    /**
     * Returns the observation with what is known so far, and asks for the logs that are missing.
     *
     * @param superseded the answers of former standalone primaries, which the observation shows as silent
     */
    public Observation addTo(
            Observation seen, List<StandaloneReport.Answer> superseded, KubernetesPort kubernetes, Context context) {
        Map<String, Reading> earlier = readings.getOrDefault(context.key(), Map.of());
        Map<String, Reading> current = new HashMap<>();
        SortedMap<NodeName, NodeReport> reports = new TreeMap<>(seen.reports());
        Observations.answering(seen.reports()).forEach((name, server) -> {
            PodView pod = seen.kubernetes().pods().get(name);
            Optional<ReplicationHistory> history = server.load().details().history();
            if (pod == null || history.isEmpty()) {
                return;
            }
            RefusalLog log = RefusalLog.NONE;
            long wanted = SyncNote.of(pod).newRefusals(history.get());
            if (wanted > 0) {
                long refused = history.get().refusedSyncs();
                Reading reading = Optional.ofNullable(earlier.get(pod.uid()))
                        .filter(last -> last.refusedSyncs == refused)
                        .filter(last -> last.log.refusals() >= wanted
                                || last.askedAt.plus(RETRY).isAfter(context.now()))
                        .orElseGet(() -> read(name, refused, kubernetes.kubelets(), context));
                current.put(pod.uid(), reading);
                log = reading.log;
            }
            List<Divergence> found = new ArrayList<>(log.divergences());
            if (!server.self().slots().isEmpty()) {
                superseded.forEach(old -> divergence(history.get(), old).ifPresent(found::add));
            }
            if (log.refusals() > 0 || !found.isEmpty()) {
                reports.put(name, with(server, history.get(), log.refusals(), found));
            }
        });
        if (current.isEmpty()) {
            forget(context.key());
        } else {
            readings.put(context.key(), current);
        }
        return new Observation(seen.kubernetes(), reports, seen.access());
    }

    /** Drops the readings of a cluster that is gone. */
    public void forget(ClusterKey cluster) {
        readings.remove(cluster);
    }

    private static Reading read(NodeName pod, long refusedSyncs, Optional<KubeletPort> kubelets, Context context) {
        Reading reading = new Reading(refusedSyncs, context.now());
        kubelets.ifPresent(port -> port.readLog(context.key(), pod, text -> reading.log = RefusalLog.parse(text)));
        return reading;
    }

    private static Optional<Divergence> divergence(ReplicationHistory primary, StandaloneReport.Answer former) {
        return former.load().details().history().map(old -> {
            long offset = former.offset().bytes();
            if (old.id().equals(primary.previousId())) {
                return new Divergence(primary.branchOffset(), OptionalLong.of(offset - primary.branchOffset()));
            }
            // Two operators have each promoted a replica of the same primary.
            if (!old.previousId().isEmpty() && old.previousId().equals(primary.previousId())) {
                long shared = Math.min(old.branchOffset(), primary.branchOffset());
                return new Divergence(primary.branchOffset(), OptionalLong.of(offset - shared));
            }
            // A server knows only one earlier stream, so offsets can't be compared after a second failover.
            return new Divergence(primary.branchOffset(), OptionalLong.empty());
        });
    }

    private static Reachable with(Reachable server, ReplicationHistory own, int refusals, List<Divergence> found) {
        ReplicationHistory history = new ReplicationHistory(
                own.id(),
                own.previousId(),
                own.branchOffset(),
                own.backlogHasBranch(),
                own.awaitsStream(),
                own.refusedSyncs(),
                refusals,
                found);
        NodeReport.Load load = server.load();
        return new Reachable(
                server.id(),
                server.version(),
                server.role(),
                server.replication(),
                server.offset(),
                server.clusterOk(),
                server.currentEpoch(),
                server.view(),
                server.migrations(),
                server.memory(),
                server.directives(),
                new NodeReport.Load(
                        load.changes(),
                        load.commandsPerSecond(),
                        load.bytesPerSecond(),
                        load.fork(),
                        load.details().withHistory(Optional.of(history))));
    }
}
