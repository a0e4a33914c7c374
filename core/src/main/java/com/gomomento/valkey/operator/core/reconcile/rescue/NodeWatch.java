package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.Observations;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** One step's side of the {@link Inquiries}: it reports silent primaries, and brings the findings into the step. */
public final class NodeWatch {
    /** A question that ran into its time limit has waited at least this long. */
    private static final Duration TIMED_OUT = Duration.ofMillis(500);

    private final Optional<Inquiries> inquiries;
    private final ClusterKey key;
    private final KubernetesView view;
    private final FailoverPolicy policy;
    private final boolean valkeyElectsFirst;
    private final InstantSource clock;

    /** Creates the watch for one step. Without {@code all}, or unless the cluster wants fast failovers, it finds nothing. */
    public NodeWatch(Optional<Inquiries> all, KubernetesPort.Present cluster, InstantSource clock) {
        this.key = cluster.declaration().key();
        this.view = cluster.view();
        this.clock = clock;
        // The step has not yet chosen between the written and the stored spec, so the more patient one counts.
        this.policy = SpecInForce.eitherOf(cluster.declaration(), cluster.published())
                .map(ClusterDeclaration::effectiveFailover)
                .max(Comparator.comparing((FailoverPolicy asked) -> !asked.isFast())
                        .thenComparing(FailoverPolicy::beforeTakeover)
                        .thenComparing(FailoverPolicy::beforeElection))
                .orElseThrow();
        this.valkeyElectsFirst = SpecInForce.eitherOf(cluster.declaration(), cluster.published())
                .anyMatch(spec -> spec.storage().isPresent()
                        && spec.failover().silenceSeconds().isEmpty());
        boolean wanted = policy.isFast() && ChangeGate.isOpen(cluster.declaration());
        this.inquiries = wanted ? all : Optional.empty();
        all.ifPresent(running -> running.leaveIf(
                key, suspicion -> !wanted || !suspicion.policy().equals(policy) || !suspicion.holdsIn(view)));
    }

    FailoverPolicy policy() {
        return policy;
    }

    /** True if the operator starts no election before Valkey's own, however long {@code cluster-node-timeout} is. */
    boolean valkeyElectsFirst() {
        return valkeyElectsFirst;
    }

    /** True if silent primaries are reported. */
    public boolean isActive() {
        return inquiries.isPresent();
    }

    /** Tries now and then whether an inquiry could get its evidence. Returns the Event to announce, if there is news. */
    public Optional<ClusterEvent> checkKubelets(Observation seen, Journal journal) {
        return inquiries.flatMap(running -> running.checks().run(key, seen, journal, clock.instant()));
    }

    /** Returns a port that does not wait for servers whose silence an inquiry has just shown. */
    public ValkeyPort sparing(ValkeyPort valkey) {
        return inquiries
                .<ValkeyPort>map(
                        running -> new KnownSilences(valkey, server -> running.isSilent(key, server, clock.instant())))
                .orElse(valkey);
    }

    /** True if a Kubernetes node that was silent has just answered. */
    public boolean hasJustReturned() {
        return inquiries
                .filter(running -> running.hasJustReturned(key, clock.instant()))
                .isPresent();
    }

    /** Returns the observation with {@link PodView#nodeSilence} on the pods of the Kubernetes nodes that may be given up. */
    public Observation addFindings(Observation seen) {
        List<Inquiries.Finding> findings = new ArrayList<>();
        for (Inquiries.Finding finding : findings()) {
            List<Reachable> replicas = replicasOf(finding.suspicion(), seen);
            // If a replica still hears from a primary there, the operator may be cut off while a kubelet is down.
            boolean missed = replicas.stream()
                    .allMatch(replica ->
                            Guards.misses(replica, replica.self().primary().orElseThrow()));
            inquiries.orElseThrow().noteReplicas(finding.suspicion(), missed);
            if (finding.verdict() == Inquiry.Verdict.TAKE_OVER && missed && !replicas.isEmpty()) {
                findings.add(finding);
            }
        }
        if (findings.isEmpty()) {
            return seen;
        }
        SortedMap<NodeName, PodView> pods = new TreeMap<>(seen.kubernetes().pods());
        for (Inquiries.Finding finding : findings) {
            pods.replaceAll(
                    (name, pod) -> finding.suspicion().covers(name, pod.ip().orElse(""))
                            ? pod.withNodeSilence(Optional.of(finding.silence()))
                            : pod);
        }
        return new Observation(seen.kubernetes().withPods(pods), seen.reports(), seen.access());
    }

    private List<Reachable> replicasOf(Suspicion suspicion, Observation seen) {
        Set<NodeId> there = suspicion.pods().stream()
                .flatMap(pod -> Observations.recordedId(view, pod.name()).stream())
                .collect(Collectors.toSet());
        return Observations.answering(seen.reports()).values().stream()
                .filter(server ->
                        server.self().primary().filter(there::contains).isPresent())
                .toList();
    }

    /** Returns the part of the plan that can't wait while other clusters need a failover, too; empty if the whole plan runs. */
    public Optional<Plan> urgentPart(Plan plan, Observation seen) {
        return inquiries.flatMap(running -> failover(plan, seen, running)
                .or(() -> view.pods().values().stream()
                        .flatMap(pod ->
                                pod
                                        .machine()
                                        .flatMap(machine -> running.queueOn(machine, key, clock.instant()))
                                        .stream())
                        .flatMap(queue -> Triage.behind(queue, plan).stream())
                        .findFirst()));
    }

    private Optional<Plan> failover(Plan plan, Observation seen, Inquiries running) {
        for (Inquiries.Part part : running.shared(key, clock.instant())) {
            Optional<Plan> failover = Triage.of(plan, seen, part);
            running.noteWaiting(part.suspicion(), failover.isPresent());
            // While all clusters there sit out a long silenceSeconds, their statuses delay no failover.
            if (failover.isPresent()
                    && running.queueOn(part.suspicion().machine(), key, clock.instant())
                            .isPresent()) {
                return failover;
            }
        }
        return Optional.empty();
    }

    List<Inquiries.Finding> findings() {
        return inquiries.map(running -> running.findings(key, clock.instant())).orElse(List.of());
    }

    /** Reports the primaries that this step could not connect to. An operator that has just started holds no connection to them. */
    void reportSilent(Observation seen, SortedMap<NodeName, Target> targets, Journal journal) {
        seen.reports().forEach((name, report) -> {
            boolean stays = Optional.ofNullable(view.pods().get(name))
                    .filter(pod -> !pod.terminating())
                    .isPresent();
            if (report instanceof NodeReport.Unreachable(NodeReport.Unreachable.Reason reason, String _)
                    && reason == NodeReport.Unreachable.Reason.TIMEOUT
                    && !report.equals(NodeReport.Unreachable.OPERATOR_LATE)
                    && stays
                    && Observations.isRecordedPrimary(view, name)) {
                suspect(Objects.requireNonNull(targets.get(name)), TIMED_OUT, journal);
            }
        });
    }

    /**
     * Returns how to watch the held connections; empty if this cluster has no inquiries. The silence of a server that is none of these
     * primaries only wakes the cluster.
     *
     * @param pings true if nobody else would notice that a primary hangs
     */
    Optional<SilencePort.Watch> of(List<Target> primaries, boolean pings, Journal journal) {
        return inquiries.map(running -> new SilencePort.Watch(
                pings,
                name -> primaries.stream()
                        .filter(primary -> primary.name().equals(name))
                        .findFirst()
                        .ifPresentOrElse(
                                primary -> suspect(primary, SilencePort.REPORTED_AFTER, journal),
                                () -> running.wake(key))));
    }

    private void suspect(Target primary, Duration proven, Journal journal) {
        inquiries.ifPresent(running -> Suspicion.of(key, policy, view, primary.name(), primary)
                .ifPresent(suspicion -> running.open(suspicion, proven, journal, clock)));
    }
}
