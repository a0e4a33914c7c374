package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.observe.Utilization;
import com.gomomento.valkey.operator.core.observe.Work;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.LoadPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.load.AutoscalingStep;
import com.gomomento.valkey.operator.core.reconcile.load.SlowCommandLog;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ServerTargets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Samples the nodes of one cluster, publishes their utilization, and scales the cluster by it. It runs beside the {@link ReconcileLoop},
 * so that neither waits for the other. Not shared between threads.
 */
public final class LoadLoop {

    /** How often to call {@link #step}. */
    public static final Duration EVERY = Duration.ofSeconds(30);

    /** If the server's and the operator's clock differ by more than this over one interval, one of them was reset. */
    private static final Duration CLOCKS = Duration.ofSeconds(5);

    private final ClusterKey key;
    private final LoadPort kubernetes;
    private final ValkeyPort valkey;
    private final Journal journal;
    private final AutoscalingStep autoscaling;
    private SortedMap<NodeName, LoadSample> earlier = new TreeMap<>();

    /** Creates the loop of one cluster. Rates need two samples, so its first step publishes none. */
    public LoadLoop(ClusterKey key, LoadPort kubernetes, ValkeyPort valkey, Journal journal) {
        this.key = key;
        this.kubernetes = kubernetes;
        this.valkey = valkey;
        this.journal = journal;
        this.autoscaling = new AutoscalingStep(kubernetes, journal);
    }

    /** Takes one round of samples, and acts on them. */
    public void step(Instant now) {
        kubernetes.observe(key).ifPresent(cluster -> {
            SortedMap<NodeName, LoadSample> first = earlier;
            SortedMap<NodeName, Utilization> utilization = sample(cluster.present(), now);
            SlowCommandLog.between(key, first, earlier).forEach(journal::record);
            // If somebody has removed a server's maxmemory by hand, nobody knows how full it is.
            SortedMap<NodeName, Utilization> whole = new TreeMap<>(utilization);
            whole.values().removeIf(sample -> sample.memoryPercent().isEmpty());
            Map<NodeName, Work> work = new HashMap<>();
            first.forEach((node, sample) -> {
                LoadSample second = earlier.get(node);
                if (second != null && whole.containsKey(node)) {
                    work.put(node, Work.between(sample, second));
                }
            });
            autoscaling.run(cluster, whole, work, now);
            publish(utilization);
        });
    }

    private SortedMap<NodeName, Utilization> sample(KubernetesPort.Present cluster, Instant now) {
        SortedMap<NodeName, Target> targets = ServerTargets.of(cluster, now);
        List<PodView> pods = cluster.view().pods().values().stream()
                .filter(pod -> !pod.terminating())
                .toList();
        SortedMap<NodeName, LoadSample> later = valkey.sample(pods.stream()
                .flatMap(pod -> Stream.ofNullable(targets.get(pod.name())))
                .toList());
        SortedMap<NodeName, Utilization> utilization = new TreeMap<>();
        Map<ShardId, Long> written = new HashMap<>();
        pods.forEach(pod -> Optional.ofNullable(later.get(pod.name()))
                .filter(sample -> sample.role() == Role.PRIMARY)
                .ifPresent(sample -> written.merge(pod.shard(), sample.offset(), Math::max)));
        for (PodView pod : pods) {
            LoadSample first = earlier.get(pod.name());
            LoadSample second = later.get(pod.name());
            if (first != null && second != null && isOneInterval(first, second)) {
                // The two servers answer some milliseconds apart, so a replica may seem to be ahead.
                Long offset = written.get(pod.shard());
                Optional<Long> lag = offset != null && second.role() == Role.REPLICA
                        ? Optional.of(Math.max(0, offset - second.offset()))
                        : Optional.empty();
                ServerConfig.limits(pod)
                        // Without a limit, the measure is the one core that runs the commands.
                        .map(limits -> limits.cpuMillis() > 0 ? limits.cpuMillis() / 1000.0 : 1.0)
                        .flatMap(cpus -> Utilization.between(first, second, cpus))
                        .ifPresent(found -> utilization.put(pod.name(), found.withLagBytes(lag)));
            }
        }
        earlier = later;
        return utilization;
    }

    private static boolean isOneInterval(LoadSample first, LoadSample second) {
        Duration ours = Duration.between(first.takenAt(), second.takenAt());
        Duration servers = Duration.of(second.serverTimeMicros() - first.serverTimeMicros(), ChronoUnit.MICROS);
        return ours.minus(servers).abs().compareTo(CLOCKS) < 0 && ours.compareTo(EVERY.multipliedBy(3)) < 0;
    }

    private void publish(SortedMap<NodeName, Utilization> utilization) {
        for (Map.Entry<NodeName, Utilization> node : utilization.entrySet()) {
            Optional<Journal.Entry> failure = ActionJournal.failure(
                    key, "write utilization", kubernetes.publish(key, node.getKey(), node.getValue()));
            if (failure.isPresent()) {
                // An API server in trouble is not asked once more for each node.
                journal.record(failure.get());
                return;
            }
        }
    }
}
