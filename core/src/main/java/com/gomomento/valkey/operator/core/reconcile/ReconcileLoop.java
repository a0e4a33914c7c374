package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.reconcile.adoption.Adoption;
import com.gomomento.valkey.operator.core.reconcile.backup.BackupStep;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.LeftoverStep;
import com.gomomento.valkey.operator.core.reconcile.step.OpenConnections;
import com.gomomento.valkey.operator.core.reconcile.step.TurningPoints;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * One step of one cluster: adopt, hand over, observe, elect, keep access, plan, execute, publish, move data. A step never waits for the effect of
 * an action. The next step looks again at what is not finished.
 *
 * <p>Safe to run twice at the same time, also by two processes: every action is idempotent and guarded. A step may be cut off
 * anywhere. The next one can read everything from Kubernetes and Valkey.
 */
public final class ReconcileLoop {

    private static final Duration UNDECODABLE_POLL = Duration.ofSeconds(30);

    private final KubernetesPort kubernetes;
    private final ValkeyPort valkey;
    private final Journal journal;
    private final Phases.Setup setup;

    /**
     * Creates the loop with the planner of this operator.
     *
     * @param defaultZoneSpread for clusters that don't set it
     */
    public ReconcileLoop(KubernetesPort kubernetes, ValkeyPort valkey, Journal journal, ZoneSpread defaultZoneSpread) {
        this(kubernetes, valkey, journal, defaultZoneSpread, Planner::plan);
    }

    /**
     * Creates the loop with a planner of the embedder's own.
     *
     * @param defaultZoneSpread for clusters that don't set it
     * @param planning decides each step
     */
    public ReconcileLoop(
            KubernetesPort kubernetes,
            ValkeyPort valkey,
            Journal journal,
            ZoneSpread defaultZoneSpread,
            Planning planning) {
        this.kubernetes = kubernetes;
        this.valkey = valkey;
        this.journal = journal;
        this.setup = new Phases.Setup(kubernetes, valkey, journal, defaultZoneSpread, planning);
    }

    /**
     * The result of a step.
     *
     * @param ledger for the next step
     * @param requeueAfter when to step again at the latest
     * @param gone whether the cluster no longer exists, so that no further step is needed
     */
    public record Outcome(Ledger ledger, Duration requeueAfter, boolean gone) {}

    /**
     * Takes one step.
     *
     * @param key which cluster
     * @param ledger what the last step left, or {@link Ledger#EMPTY}
     * @param clock tells the time. The step is planned with the time at which it begins. Its results are remembered with the time
     *     at which the actions ended, which may be long after.
     */
    public Outcome step(ClusterKey key, Ledger ledger, InstantSource clock) {
        return step(key, ledger, clock, new Rest());
    }

    /**
     * Like {@link #step(ClusterKey, Ledger, InstantSource)}, but makes no plan while the cluster is at rest and stays as it is.
     *
     * @param rest the same for all steps of this cluster. The caller must {@link Rest#end} it whenever something has changed.
     */
    public Outcome step(ClusterKey key, Ledger ledger, InstantSource clock, Rest rest) {
        Instant now = clock.instant();
        Optional<Rest.Settled> known = rest.known(ledger, now);
        if (known.isPresent()) {
            Phases step = new Phases(setup, known.get().cluster(), known.get().resolution(), ledger, now, clock);
            Observation seen = step.observe();
            if (rest.hasHeard(seen, now)) {
                return rest.goOn(ledger, now);
            }
            rest.end();
            // Asking a silent server again would delay its failover.
            if (kubernetes.observe(key).equals(step.cluster())) {
                return finish(step, seen, rest);
            }
        }
        return read(key, ledger, clock, rest);
    }

    /** A step that begins with reading Kubernetes. */
    private Outcome read(ClusterKey key, Ledger ledger, InstantSource clock, Rest rest) {
        Instant now = clock.instant();
        // A pod of v0.6 is no member yet, so a plan would replace it.
        Optional<Duration> adopting = adopt(key, now);
        if (adopting.isPresent()) {
            return new Outcome(ledger, adopting.get(), false);
        }
        return switch (kubernetes.observe(key)) {
            case KubernetesPort.Gone ignored -> {
                kubernetes.backups().ifPresent(port -> BackupStep.withoutCluster(port, key, journal));
                OpenConnections.closeAll(valkey, key);
                yield new Outcome(Ledger.EMPTY, Duration.ZERO, true);
            }
            case KubernetesPort.Undecodable(String reason) -> {
                warn(key, "read ValkeyCluster", reason);
                OpenConnections.closeAll(valkey, key);
                yield new Outcome(ledger, UNDECODABLE_POLL, false);
            }
            case KubernetesPort.Obscured(var declaration, var published, String reason) -> {
                warn(key, "read members", reason);
                OpenConnections.closeAll(valkey, key);
                if (declaration.deleting()) {
                    yield new Outcome(ledger, UNDECODABLE_POLL, false);
                }
                yield halt(declaration, published, reason, ledger, now);
            }
            case KubernetesPort.Present present
            when !canRun(present) ->
                halt(
                        present.declaration(),
                        present.published(),
                        "this program supports neither spec.mode Standalone nor spec.external",
                        ledger,
                        now);
            case KubernetesPort.Present present
            when !canFill(present.declaration()) ->
                halt(
                        present.declaration(),
                        present.published(),
                        "this program supports neither spec.backup nor spec.bootstrap",
                        ledger,
                        now);
            case KubernetesPort.Present present
            when !seesVolumes(present) ->
                halt(
                        present.declaration(),
                        present.published(),
                        kubernetes.volumes().isPresent()
                                ? "the cluster has volumes, but the operator can't list PersistentVolumeClaims; apply the RBAC rules of its release"
                                : "this program does not support spec.storage",
                        ledger,
                        now);
            case KubernetesPort.Present present ->
                // Servers of an earlier cluster are no members yet, so a plan would form an empty cluster beside them.
                LeftoverStep.run(kubernetes, present, journal, now)
                        .map(again -> new Outcome(ledger, again, false))
                        .orElseGet(() -> {
                            Phases step = new Phases(
                                    setup,
                                    present,
                                    ledger.of(present.declaration().uid(), now),
                                    now,
                                    clock);
                            step.handOver(); // The kubelet is already ending the primary of a deleted pod.
                            return finish(step, step.observe(), rest);
                        });
        };
    }

    /**
     * Does only what a fast failover needs: it holds connections to the primaries whose pods are Ready. That costs much less than a
     * step, so an operator that starts with many clusters does it for all of them first.
     *
     * @return false if the cluster needs its step at once
     */
    public boolean protect(ClusterKey key, InstantSource clock) {
        boolean adopting =
                kubernetes.adoption().flatMap(port -> port.observe(key)).isPresent();
        if (adopting || !(kubernetes.observe(key) instanceof KubernetesPort.Present cluster)) {
            return false;
        }
        Collection<PodView> pods = cluster.view().pods().values();
        Optional<ClusterStatus> formed = cluster.published().filter(status -> !status.creating());
        if (cluster.declaration().reach().isStandalone() || formed.isEmpty()) {
            return false;
        }
        Instant now = clock.instant();
        return new Phases(setup, cluster, Ledger.EMPTY.of(cluster.declaration().uid(), now), now, clock).protect()
                && formed.get().looksWellWith(pods);
    }

    /** False if an embedder's ports lack what the cluster needs. */
    private boolean canRun(KubernetesPort.Present cluster) {
        Reach reach = cluster.declaration().reach();
        boolean hasServices = cluster.view().details().clientObjects().isPresent();
        return reach.isStandalone()
                ? hasServices && valkey.standalone().isPresent()
                : hasServices || reach.external().isEmpty();
    }

    private boolean canFill(ClusterDeclaration cluster) {
        return (kubernetes.backups().isPresent() && valkey.users().isPresent())
                || (cluster.details().backup().isEmpty()
                        && cluster.details().bootstrap().isEmpty());
    }

    /** False if a shard whose data is on a volume would look lost. */
    private static boolean seesVolumes(KubernetesPort.Present cluster) {
        return cluster.view().details().volumes().isPresent()
                || (SpecInForce.eitherOf(cluster.declaration(), cluster.published())
                                .allMatch(asked -> asked.storage().isEmpty())
                        && cluster.view().pods().values().stream()
                                .allMatch(pod -> pod.details().volume().isEmpty()));
    }

    private Outcome halt(
            ClusterDeclaration declaration,
            Optional<ClusterStatus> published,
            String reason,
            Ledger ledger,
            Instant now) {
        Plan plan = Planner.halted(declaration, published, reason, ledger, now);
        plan.events().forEach(journal::record);
        publish(declaration, published, plan);
        return new Outcome(plan.ledger(), plan.requeueAfter(), false);
    }

    /** The phases of a step after the servers were asked. A comment says why each write before the plan can't wait for it. */
    private Outcome finish(Phases step, Observation seen, Rest rest) {
        Optional<Outcome> later = step.putOff(seen);
        if (later.isPresent()) {
            rest.end();
            return later.get();
        }
        KubernetesPort.Present cluster = step.cluster();
        step.elect(seen); // Clients of a crashed primary wait, and the next phase may take seconds.
        Observation observation = step.keepAccess(seen); // Only a server can judge ACL rules and TLS files.
        if (rest.hasSeen(cluster, observation, step.now())) {
            return rest.goOn(step.ledger(), step.now());
        }
        rest.end();
        Plan plan = step.plan(observation);
        // A repair removes the evidence of a loss of data. So the loss is published first, and nothing is repaired if
        // that fails.
        boolean lossFirst = !plan.status().loss().equals(cluster.published().flatMap(ClusterStatus::loss));
        boolean mayExecute = !lossFirst
                || (new ChangeGate(kubernetes, cluster).confirmsLoss()
                        && publish(cluster.declaration(), cluster.published(), plan));
        Outcome outcome = step.execute(plan, observation, mayExecute);
        if (!lossFirst) {
            publish(cluster.declaration(), cluster.published(), plan);
        }
        // Retention must not act before the status has the time of a loss.
        Outcome last = lossFirst ? outcome : step.moveData(plan, observation, outcome);
        // No watch reports what this step has written itself.
        if (Rest.mayFollow(cluster, observation, plan, last)
                && kubernetes.observe(cluster.declaration().key()).equals(cluster)) {
            rest.begin(cluster, step.resolution(), observation, last.ledger(), step.now());
        }
        return last;
    }

    /** Returns when to step again while the cluster is being adopted from v0.6, or given back. Empty if it is the planner's. */
    private Optional<Duration> adopt(ClusterKey key, Instant now) {
        return kubernetes
                .adoption()
                .flatMap(port ->
                        new Adoption(port, kubernetes, valkey, journal, setup.defaultZoneSpread()).step(key, now));
    }

    /** Publishes the status. Returns true if it is known to be in force. */
    private boolean publish(ClusterDeclaration declaration, Optional<ClusterStatus> observed, Plan plan) {
        ActionResult published = kubernetes.publish(declaration, observed, plan.status(), plan.nextSteps());
        // Of two operators, only one succeeds in changing the status. So each change is announced once.
        if (published instanceof ActionResult.Applied) {
            TurningPoints.between(observed, plan.status(), plan.reasons())
                    .forEach(event -> kubernetes.announce(declaration, event));
        }
        Optional<Journal.Entry> failure = ActionJournal.failure(declaration.key(), "write status", published);
        failure.ifPresent(journal::record);
        return failure.isEmpty();
    }

    private void warn(ClusterKey key, String action, String error) {
        journal.record(ActionJournal.failure(key, List.of(), action, error));
    }
}
