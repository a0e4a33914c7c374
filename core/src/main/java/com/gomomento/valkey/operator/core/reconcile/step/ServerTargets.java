package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.MountedCertificates;
import com.gomomento.valkey.operator.core.access.Trust;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.volume.Start;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Which servers a step asks, and how it reaches them. */
public final class ServerTargets {
    /**
     * After this much silence, a server that was told to end is asked less often. The planner believes in its silence earlier.
     */
    private static final Duration SILENT = Duration.ofSeconds(15);

    private ServerTargets() {}

    /** Returns how to verify the servers of a cluster; empty without TLS. Until pods have files, no server is trusted. */
    public static Optional<Trust> trust(KubernetesPort.Present cluster, AccessLedger known) {
        Optional<MountedCertificates> files = cluster.view().certificates().or(known::mounted);
        return cluster.declaration()
                .tlsSecret()
                .map(_ -> new Trust(
                        cluster.declaration().host(),
                        files.map(MountedCertificates::trusted).orElse(""),
                        files.map(MountedCertificates::proven)));
    }

    /** Returns the servers to ask, for a caller that has no ledger. */
    public static SortedMap<NodeName, Target> of(KubernetesPort.Present cluster, Instant now) {
        Optional<Trust> tls = trust(cluster, Ledger.EMPTY.access());
        return of(cluster.view(), cluster.declaration().reach().mode(), tls, Optional.empty(), Ledger.EMPTY, now);
    }

    /** Returns the servers to ask; none until the operator has its passwords. */
    public static SortedMap<NodeName, Target> of(
            KubernetesView view,
            ClusterMode mode,
            Optional<Trust> tls,
            Optional<ClusterSpec> spec,
            Ledger ledger,
            Instant now) {
        SortedMap<NodeName, Target> targets = new TreeMap<>();
        if (view.credentials().isEmpty()) {
            return targets;
        }
        SecretText password = view.credentials().get().operator();
        // Most pods note the same directives, so each text is read once.
        Map<List<Object>, SortedSet<String>> directivesByKind = new HashMap<>();
        for (PodView pod : view.pods().values()) {
            boolean runs = pod.phase() == PodView.Phase.RUNNING
                    && !(pod.terminating() && canBeSkipped(pod, view, ledger, now));
            if (runs && pod.ip().isPresent()) {
                List<Object> kind = List.of(
                        Optional.ofNullable(pod.annotations().get(Markers.DIRECTIVES)),
                        pod.volume().isPresent(),
                        pod.annotations().containsKey(Start.ANNOTATION));
                SortedSet<String> directives = directivesByKind.computeIfAbsent(
                        kind, _ -> ServerConfig.directivesOf(pod, spec, view.clientObjects()));
                targets.put(
                        pod.name(),
                        new Target(
                                pod.name(),
                                pod.ip().get(),
                                ServerConfig.CLIENT_PORT,
                                password,
                                directives,
                                tls,
                                mustBe(pod, view),
                                mode));
            }
        }
        return targets;
    }

    /**
     * Returns the node id that the server of a pod must name before it gets the password. Only a Ready pod that stays on a ready Kubernetes node
     * is sure to have its address. Any other may be on a Kubernetes node that is gone, or may have been torn down without a report.
     */
    private static Optional<NodeId> mustBe(PodView pod, KubernetesView view) {
        boolean doubtful =
                view.surroundings().machineOf(pod).filter(Machine::isUnready).isPresent();
        return pod.ready() && !pod.terminating() && !doubtful
                ? Optional.empty()
                : Observations.recordedId(view, pod.name());
    }

    /** Returns the addresses at which a member may still run. */
    public static Set<String> addresses(KubernetesView view, SortedMap<NodeName, Target> targets) {
        Set<String> addresses = new HashSet<>();
        for (Target target : targets.values()) {
            addresses.add(target.ip());
        }
        for (PodView pod : view.pods().values()) {
            if (!pod.finished()) {
                pod.ip().ifPresent(addresses::add);
            }
        }
        return addresses;
    }

    /**
     * True if a pod that was told to end is not asked now, because waiting for its answer would hold up the rest. It is not asked
     * before its deadline. If the kubelet is stuck or cut off, the server may live on after that. So it is asked until it has
     * been silent for 15 s, and then with each heartbeat. If it may have the last copy of its shard, it is always asked, because
     * the operator may be the one that was cut off, and the shard must not come back empty for an old silence.
     */
    private static boolean canBeSkipped(PodView pod, KubernetesView view, Ledger ledger, Instant now) {
        Instant silence = ledger.silentSince().getOrDefault(pod.name(), now);
        boolean mayEnd = pod.deadline().filter(now::isBefore).isPresent();
        boolean silent =
                !silence.plus(SILENT).isAfter(now) && ledger.nextHeartbeat().isAfter(now);
        return mayEnd || (silent && hasActiveSibling(pod, view));
    }

    private static boolean hasActiveSibling(PodView pod, KubernetesView view) {
        return view.pods().values().stream()
                .filter(other -> other.shard().equals(pod.shard()) && other.ready() && !other.terminating())
                .flatMap(other -> Stream.ofNullable(view.records().get(other.name())))
                .anyMatch(record -> record.status().lifecycle() == Lifecycle.ACTIVE);
    }
}
