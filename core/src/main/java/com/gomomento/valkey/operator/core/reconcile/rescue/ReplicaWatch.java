package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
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
import com.gomomento.valkey.operator.core.plan.RequiredReplica;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import com.gomomento.valkey.operator.core.reconcile.step.Observations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Lifts the {@link RequiredReplica} of a primary whose replica is gone. Writers get errors until then, so this can't wait for a plan.
 *
 * @param ownPort returns the servers for a call that may run beside the step
 */
public record ReplicaWatch(
        Context context,
        KubernetesPort kubernetes,
        KubernetesPort.Present cluster,
        Optional<ClusterSpec> spec,
        Supplier<ValkeyPort> ownPort) {

    /** A primary misses a silent replica after 3 s, and refuses writes after 10 s at the earliest. */
    private static final Duration POLL = Duration.ofSeconds(1);

    /** The kernel closes the sockets of a dead process within some milliseconds. */
    private static final Duration SOON = Duration.ofMillis(10);

    /** After this time, a closed connection is left to the steps. */
    private static final Duration LIMIT = Duration.ofMillis(600);

    /** A standby leaves a closed connection to the lead for this long. */
    private static final Duration LEADS_TURN = Duration.ofMillis(250);

    private static final String GONE = "primary has no replica, letting it take writes alone";

    /** A primary whose directive the operator switches. */
    private record Primary(PodView pod, Reachable server) {}

    private List<Primary> primaries(Observation seen) {
        return seen.kubernetes().pods().values().stream()
                .filter(pod -> RequiredReplica.isLeftToOperator(pod, spec))
                .flatMap(pod -> seen.report(pod.name()) instanceof Reachable server
                        ? Stream.of(new Primary(pod, server))
                        : Stream.empty())
                .filter(one -> (RequiredReplica.suits(one.server()) || RequiredReplica.isOn(one.server()))
                        && !Observations.isHeldBack(seen.kubernetes(), one.pod().name(), one.server())
                        && !one.pod().terminating()
                        && isOnlyOwner(one.server(), seen))
                .toList();
    }

    /** A primary that was replaced behind a network partition must go on refusing writes. */
    private static boolean isOnlyOwner(Reachable server, Observation seen) {
        return !server.self().slots().isEmpty()
                && Observations.answering(seen.reports()).values().stream()
                        .noneMatch(other -> !other.id().equals(server.id())
                                && other.self()
                                        .slots()
                                        .containsAll(server.self().slots()));
    }

    /** Lifts the requirement of each primary that hears no replica or is about to lose it, and of all primaries during a pause. */
    public void check(Observation seen, boolean leads) {
        for (Primary primary : primaries(seen)) {
            if (!RequiredReplica.isOn(primary.server())) {
                continue;
            }
            NodeName name = primary.pod().name();
            if (!ChangeGate.isOpen(cluster.declaration())) {
                if (leads && kubernetes.refreshInputs(cluster.declaration())) {
                    lift(
                            context.valkey(),
                            name,
                            primary.server().id(),
                            "cluster is paused, letting primary take writes alone");
                }
            } else if (losesLastReplica(primary, seen)) {
                // The kubelet is ending that replica, and nobody will promote it. So the API server is not asked.
                if (leads) {
                    lift(context.valkey(), name, primary.server().id(), GONE);
                }
            } else if (isAlone(primary.server()) && isConfirmed(primary.pod())) {
                lift(context.valkey(), name, primary.server().id(), GONE);
            }
        }
    }

    /** Returns when to step again at the latest, if a primary may soon refuse writes because its replica can't be found. */
    public Optional<Duration> pace(Observation seen) {
        boolean inDoubt = primaries(seen).stream()
                .filter(primary -> RequiredReplica.isOn(primary.server()))
                .anyMatch(primary -> isAlone(primary.server())
                        || siblings(primary, seen).stream()
                                .noneMatch(pod -> isInSync(seen.report(pod.name()), primary)));
        return inDoubt ? Optional.of(POLL) : Optional.empty();
    }

    private static boolean isAlone(Reachable primary) {
        return !primary.load().details().hearsReplica();
    }

    private static List<PodView> siblings(Primary primary, Observation seen) {
        return seen.kubernetes().pods().values().stream()
                .filter(pod -> pod.shard().equals(primary.pod().shard())
                        && !pod.name().equals(primary.pod().name()))
                .toList();
    }

    private static boolean follows(NodeReport report, Primary primary) {
        return report instanceof Reachable replica
                && replica.self().primary().equals(Optional.of(primary.server().id()));
    }

    private static boolean isInSync(NodeReport report, Primary primary) {
        return follows(report, primary)
                && report instanceof Reachable replica
                && replica.replication().filter(NodeReport.ReplicaLink::up).isPresent();
    }

    /** True if a replica is being ended on purpose, and the other pods of the shard are known not to be in sync. */
    private boolean losesLastReplica(Primary primary, Observation seen) {
        List<PodView> siblings = siblings(primary, seen);
        return siblings.stream().anyMatch(pod -> leaves(pod, seen.kubernetes()))
                && siblings.stream()
                        .filter(pod -> !leaves(pod, seen.kubernetes()))
                        .map(pod -> seen.report(pod.name()))
                        .noneMatch(report -> report instanceof NodeReport.Unreachable || isInSync(report, primary));
    }

    private boolean leaves(PodView pod, KubernetesView view) {
        return pod.deadline().filter(context.now()::isBefore).isPresent()
                || view.surroundings()
                        .machineOf(pod)
                        .filter(Machine::isShuttingDown)
                        .isPresent();
    }

    /**
     * True if the API server answers, and nobody is known to have replaced this primary. An operator that is cut off together with a primary
     * sees just what it would see if the replica were gone, while another operator promotes that replica.
     */
    private boolean isConfirmed(PodView primary) {
        if (!kubernetes.refreshInputs(cluster.declaration())
                || !(kubernetes.observe(context.key()) instanceof KubernetesPort.Present now)) {
            return false;
        }
        // Just after a network partition, the watch on pods is behind. The status has been read anew.
        boolean stillLeads = now.published().equals(cluster.published())
                || now.published().stream()
                        .flatMap(status -> status.nodes().stream())
                        .anyMatch(node -> node.name().equals(primary.name())
                                && node.role().equals(Optional.of(Role.PRIMARY)));
        return stillLeads
                && Optional.ofNullable(now.view().pods().get(primary.name()))
                        .filter(pod -> pod.uid().equals(primary.uid()) && !pod.terminating())
                        .isPresent();
    }

    /** Lifts the requirement of a sharded primary that hands over outside of a plan. {@code RequireReplicaRule} has the reason. */
    void beforeHandover(PodView pod, Target target, Reachable primary) {
        if (!cluster.declaration().reach().isStandalone()
                && RequiredReplica.isLeftToOperator(pod, spec)
                && RequiredReplica.suits(primary)) {
            SortedMap<NodeName, Target> targets = new TreeMap<>(context.targets());
            targets.put(pod.name(), target);
            var _ = context.valkey().execute(targets, List.of(RequiredReplica.lift(pod.name(), primary.id())));
        }
    }

    /** A replica to hold a connection to, and what to do when it closes that connection. */
    record Watched(Target replica, Supplier<FailoverPort.HangUp> hungUp) {}

    /** Returns the replicas that a primary may require. A standby does not see when the lead sets the directive. */
    SortedMap<NodeName, Watched> replicas(Observation seen, FailoverPort port, boolean leads) {
        SortedMap<NodeName, Watched> replicas = new TreeMap<>();
        for (Primary primary : primaries(seen)) {
            PodView pod = primary.pod();
            NodeId id = primary.server().id();
            Observations.answering(seen.reports()).forEach((name, server) -> {
                if (follows(server, primary)) {
                    Target replica = context.target(name).onlyIf(server.id());
                    replicas.put(name, new Watched(replica, () -> hangUp(port, replica, pod, id, leads)));
                }
            });
        }
        return replicas;
    }

    /** Runs beside the steps, because a step may wait for Kubernetes or for a silent server. */
    private FailoverPort.HangUp hangUp(FailoverPort port, Target replica, PodView primary, NodeId id, boolean leads) {
        Instant begun = context.now();
        return () -> {
            Duration passed = Duration.between(begun, context.now()).abs();
            if (!leads && passed.compareTo(LEADS_TURN) < 0) {
                return Optional.of(LEADS_TURN);
            }
            Optional<Duration> again = passed.compareTo(LIMIT) < 0 ? Optional.of(SOON.plus(passed)) : Optional.empty();
            if (port.listening(List.of(replica)).values().stream().anyMatch(Listening::open)) {
                return again;
            }
            ValkeyPort valkey = ownPort.get();
            Optional<Reachable> requiring = askIfOn(valkey, primary.name(), id);
            if (requiring.isPresent() && !isAlone(requiring.get())) {
                return again;
            }
            if (requiring.isPresent() && isConfirmed(primary)) {
                lift(valkey, primary.name(), id, GONE);
            }
            return Optional.empty();
        };
    }

    /** True if servers are silent, and no primary has answered. The operator may be the one that is cut off, so the last {@link #release} still holds. */
    public static boolean missesAllPrimaries(Observation seen) {
        return seen.reports().values().stream().anyMatch(NodeReport.Unreachable.class::isInstance)
                && Observations.answering(seen.reports()).values().stream()
                        .allMatch(server -> server.self().slots().isEmpty());
    }

    /** Returns what lifts all requirements when this operator stops looking after the cluster; empty if there can be none. */
    public Optional<Runnable> release(Observation seen) {
        SortedMap<NodeName, NodeId> ids = new TreeMap<>();
        primaries(seen).forEach(one -> ids.put(one.pod().name(), one.server().id()));
        if (ids.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(() -> ids.forEach((name, id) -> {
            ValkeyPort valkey = ownPort.get();
            if (askIfOn(valkey, name, id).isPresent()) {
                lift(valkey, name, id, "no operator looks after the cluster, letting primary take writes alone");
            }
        }));
    }

    private Optional<Reachable> askIfOn(ValkeyPort valkey, NodeName name, NodeId id) {
        return valkey.observe(List.of(context.target(name).onlyIf(id))).get(name) instanceof Reachable server
                        && server.id().equals(id)
                        && RequiredReplica.isOn(server)
                ? Optional.of(server)
                : Optional.empty();
    }

    private void lift(ValkeyPort valkey, NodeName name, NodeId id, String message) {
        ValkeyAction lift = RequiredReplica.lift(name, id);
        ActionResult result = valkey.execute(context.targets(), List.of(lift)).getFirst();
        ActionJournal.failure(context.key(), lift.key(), result)
                .ifPresentOrElse(
                        context.journal()::record,
                        () -> context.tell(Journal.Level.INFO, "operator.controller", message, "node", name));
    }
}
