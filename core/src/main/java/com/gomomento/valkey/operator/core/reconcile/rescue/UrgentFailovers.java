package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import com.gomomento.valkey.operator.core.reconcile.step.FailoverEvents;
import com.gomomento.valkey.operator.core.reconcile.step.Observations;
import com.gomomento.valkey.operator.core.reconcile.step.OpenConnections;
import com.gomomento.valkey.operator.core.rescue.Heir;
import com.gomomento.valkey.operator.core.rescue.Suspect;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The failovers of one step that can't wait for a plan: of primaries that are about to end, have just ended, or are lost with their Kubernetes node. */
public final class UrgentFailovers {
    /** A kubelet reports the end of a container within this time. */
    private static final Duration REPORTING = Duration.ofSeconds(1);

    /** An election that was asked for is not begun anew within this time. */
    private static final Duration ELECTION = Duration.ofSeconds(1);

    /** A kubelet that shuts down has ended a pod within the pod's grace period. */
    private static final Duration SHUTDOWN = Duration.ofSeconds(30);

    /** With fewer primaries, the others are no majority when one is lost. */
    public static final int LEAST_VOTERS = 3;

    private final Context context;
    private final Optional<FailoverPort> port;
    private final Ledger ledger;
    private final NodeWatch nodes;
    private final ReplicaWatch replicas;
    private final boolean standalone;
    private final SortedMap<String, Instant> given = new TreeMap<>();

    public UrgentFailovers(
            Context context, ClusterDeclaration cluster, Ledger ledger, NodeWatch nodes, ReplicaWatch replicas) {
        this.replicas = replicas;
        this.standalone = cluster.reach().isStandalone();
        this.nodes = nodes;
        this.context = context;
        this.port = ChangeGate.isOpen(cluster) ? context.valkey().failovers() : Optional.empty();
        this.ledger = ledger;
    }

    /** Returns the ledger with the orders of this step, so that the planner waits for their effect. */
    public Ledger noted() {
        return withPending(ledger, given);
    }

    private static Ledger withPending(Ledger ledger, SortedMap<String, Instant> more) {
        if (more.isEmpty()) {
            return ledger;
        }
        SortedMap<String, Instant> pending = new TreeMap<>(ledger.pending());
        pending.putAll(more);
        return ledger.withPending(pending);
    }

    /**
     * Lets primaries hand over whose pods somebody has deleted or evicted, or whose Kubernetes nodes shut down. Their kubelets tell them
     * to end at the same moment, so this comes before all other work.
     *
     * @param alsoDeletedPods false for a standby. The lead would report its failover as a failure. A shutdown may end the lead, too.
     */
    public void handOver(KubernetesView view, boolean alsoDeletedPods) {
        for (PodView pod : view.pods().values()) {
            boolean leaves = pod.phase() == PodView.Phase.RUNNING
                    && pod.ip().isPresent()
                    && ((alsoDeletedPods
                                    && pod.deadline()
                                            .filter(context.now()::isBefore)
                                            .isPresent())
                            || shutsDown(pod, view));
            if (leaves && port.isPresent() && mayLead(pod, view)) {
                handOver(pod, view, port.get());
            }
        }
    }

    private static boolean shutsDown(PodView pod, KubernetesView view) {
        return view.surroundings()
                .machineOf(pod)
                .filter(Machine::isShuttingDown)
                .isPresent();
    }

    private boolean mayLead(PodView pod, KubernetesView view) {
        return !ledger.silentSince().containsKey(pod.name()) && Observations.isRecordedPrimary(view, pod.name());
    }

    private void handOver(PodView pod, KubernetesView view, FailoverPort failovers) {
        List<Target> siblings = context.targets(view.pods().values().stream()
                .filter(other -> other.shard().equals(pod.shard()) && !other.terminating() && !shutsDown(other, view))
                .map(PodView::name)
                .toList());
        String once = "hand over from " + pod.name();
        if (siblings.isEmpty()
                || isPending(once)
                || siblings.stream().anyMatch(other -> isPending(ValkeyAction.Failover.key(other.name())))) {
            return;
        }
        Target address = siblings.getFirst().at(pod.name(), pod.ip().orElseThrow());
        Target leaving =
                Observations.recordedId(view, pod.name()).map(address::onlyIf).orElse(address);
        SortedMap<NodeName, NodeReport> reports = new TreeMap<>();
        // Asking a server that has ended takes long once its pod's network is gone. A port tells that sooner.
        if (failovers.listening(List.of(leaving)).values().stream().anyMatch(Listening::open)) {
            reports.putAll(context.valkey()
                    .observe(
                            Stream.concat(siblings.stream(), Stream.of(leaving)).toList()));
        }
        if (reports.get(pod.name()) instanceof Reachable primary && primary.role() == Role.PRIMARY) {
            String why = pod.terminating()
                    ? "pod of primary is being deleted, failover to replica"
                    : "Kubernetes node of primary shuts down, failover to replica";
            Heir.of(primary, reports).ifPresent(failover -> {
                replicas.beforeHandover(pod, leaving, primary);
                order(failover, why);
            });
        } else {
            given.put(once, pod.deadline().orElse(context.now().plus(SHUTDOWN)));
        }
    }

    private void order(ValkeyAction.Failover failover, String why) {
        note(
                failover,
                context.valkey().execute(context.targets(), List.of(failover)).getFirst(),
                why);
    }

    private void note(ValkeyAction.Failover failover, ActionResult result, String why) {
        if (result.perhapsApplied()) {
            context.journal().record(ActionJournal.ofFailover(context.key(), failover, why));
            given.put(failover.key(), context.now().plus(ELECTION));
            FailoverEvents.noteIfPlanned(failover, given, context.now());
        }
    }

    /** Watches the primaries that have a replica and the replicas that they require, and has replicas elected whose primaries have ended or are lost. */
    public void watch(Observation observation, boolean leads) {
        if (port.isEmpty()) {
            OpenConnections.closeIdle(context.valkey(), context.key());
            return;
        }
        FailoverPort failovers = port.get();
        nodes.reportSilent(observation, context.targets(), context.journal());
        electOnLostNodes(observation, failovers);
        Set<NodeId> followed = new HashSet<>();
        SortedMap<NodeName, NodeId> primaries = new TreeMap<>();
        observation.reports().forEach((name, report) -> {
            if (report instanceof Reachable server) {
                server.self().primary().ifPresent(followed::add);
                if (!server.self().slots().isEmpty()) {
                    primaries.put(name, server.id());
                }
            }
        });
        // A primary whose pod is being deleted is not observed any more, and is the most likely one to end.
        SortedMap<NodeName, Target> reach = new TreeMap<>(context.targets());
        for (PodView pod : observation.kubernetes().pods().values()) {
            Optional<NodeId> id = Observations.recordedId(observation.kubernetes(), pod.name())
                    .filter(followed::contains);
            if (id.isPresent() && pod.wasSeenToEnd()) {
                elect(pod, Suspect.of(pod.name(), id.get(), observation), failovers);
            } else if (id.isPresent() && pod.terminating() && pod.ip().isPresent()) {
                primaries.put(pod.name(), id.get());
                Target other = reach.firstEntry().getValue();
                reach.put(pod.name(), other.at(pod.name(), pod.ip().get()).onlyIf(id.get()));
            }
        }
        boolean nobodyVotes = Observations.answering(observation.reports()).values().stream()
                .limit(1)
                .allMatch(server -> server.view().voters().size() < LEAST_VOTERS);
        primaries.values().retainAll(followed);
        Context later = new Context(context.key(), reach, context.valkey(), context.journal(), context.clock());
        hold(
                failovers,
                later,
                primaries,
                () -> observation,
                nobodyVotes,
                replicas.replicas(observation, failovers, leads));
    }

    /** Lets the kubelets see the hangs that a plan has noted in this ledger. Returns the ledger with the times of the next tries. */
    public Ledger exposeHangs(Ledger planned, Observation observation) {
        return port.map(failovers -> new AcceptQueues(context, failovers, nodes.policy()).fill(planned, observation))
                .map(tries -> withPending(planned, tries))
                .orElse(planned);
    }

    /**
     * Watches the members that their ValkeyNodes call primaries, before any server was asked. The servers are asked only when a connection
     * ends, so a role that is out of date promotes nobody.
     *
     * @return false if this cluster has no fast failovers
     */
    public boolean watchRecorded(KubernetesView view, Supplier<Observation> observe) {
        SortedMap<NodeName, NodeId> primaries = new TreeMap<>();
        for (PodView pod : view.pods().values()) {
            if (pod.ready() && mayLead(pod, view)) {
                Observations.recordedId(view, pod.name()).ifPresent(id -> primaries.put(pod.name(), id));
            }
        }
        port.ifPresent(
                failovers -> hold(failovers, context, primaries, observe, primaries.size() < LEAST_VOTERS, Map.of()));
        return port.isPresent();
    }

    private void hold(
            FailoverPort failovers,
            Context context,
            SortedMap<NodeName, NodeId> primaries,
            Supplier<Observation> observe,
            boolean nobodyVotes,
            Map<NodeName, ReplicaWatch.Watched> required) {
        List<Target> servers = context.targets(primaries.keySet()).stream()
                .map(server -> server.onlyIf(Objects.requireNonNull(primaries.get(server.name()))))
                .toList();
        Function<NodeName, FailoverPort.HangUp> hungUp = name -> {
            if (!primaries.containsKey(name)) {
                return Objects.requireNonNull(required.get(name)).hungUp().get();
            }
            // Standalone servers hold no elections, so the planner promotes on the kubelet's report.
            return standalone
                    ? Optional::empty
                    : new CrashFailover(
                            context,
                            failovers,
                            name,
                            () -> Suspect.of(name, Objects.requireNonNull(primaries.get(name)), observe.get()));
        };
        Optional<SilencePort.Watch> silence = nodes.of(servers, nobodyVotes, context.journal());
        List<Target> held = Stream.concat(
                        standalone && silence.isEmpty() ? Stream.empty() : servers.stream(),
                        required.values().stream()
                                .map(ReplicaWatch.Watched::replica)
                                .filter(replica -> !primaries.containsKey(replica.name())))
                .toList();
        silence.ifPresentOrElse(
                watch -> failovers.silences().orElseThrow().hold(context.key(), held, hungUp, watch),
                () -> failovers.hold(context.key(), held, hungUp));
    }

    private void electOnLostNodes(Observation observation, FailoverPort failovers) {
        SortedMap<NodeName, Duration> lost = new TreeMap<>();
        nodes.findings()
                .forEach(finding -> finding.suspicion().pods().forEach(pod -> lost.put(pod.name(), finding.silence())));
        lost.keySet().removeIf(name -> observation.report(name) instanceof Reachable);
        lost.forEach((name, silence) -> Observations.recordedId(observation.kubernetes(), name)
                .flatMap(id -> NodeLossElection.of(Suspect.of(name, id, observation), observation, silence))
                .filter(failover -> !nodes.valkeyElectsFirst() || NodeLossElection.isDueInValkey(failover, observation))
                .filter(failover -> !isPending(failover.key()))
                .ifPresent(failover -> note(
                        failover,
                        failovers.elect(context.target(failover.node()), failover),
                        "Kubernetes node of primary is lost, issued FAILOVER FORCE on replica")));
    }

    private void elect(PodView ended, Suspect primary, FailoverPort failovers) {
        String key = "elect a replica of " + ended.name();
        Instant at = ended.exit().flatMap(PodView.Exit::at).orElse(context.now().minus(REPORTING));
        boolean unheard = primary.siblings().stream()
                .anyMatch(sibling -> !primary.members().containsValue(sibling));
        if (!unheard
                && !isPending(key)
                && new CrashFailover(context, failovers, primary.name(), () -> primary).afterTermination(at)) {
            given.put(key, context.now().plus(ELECTION));
        }
    }

    private boolean isPending(String key) {
        return ledger.pending().getOrDefault(key, Instant.MIN).isAfter(context.now());
    }
}
