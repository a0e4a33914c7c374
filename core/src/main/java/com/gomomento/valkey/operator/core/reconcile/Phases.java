package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.reconcile.ReconcileLoop.Outcome;
import com.gomomento.valkey.operator.core.reconcile.adoption.Adoption;
import com.gomomento.valkey.operator.core.reconcile.backup.BackupStep;
import com.gomomento.valkey.operator.core.reconcile.rescue.Inquiries;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.DivergenceSurvey;
import com.gomomento.valkey.operator.core.reconcile.step.FirstChoices;
import com.gomomento.valkey.operator.core.reconcile.step.LeftoverStep;
import com.gomomento.valkey.operator.core.reconcile.step.OpenConnections;
import com.gomomento.valkey.operator.core.reconcile.step.PortNeeds;
import com.gomomento.valkey.operator.core.reconcile.step.TurningPoints;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The phases of one step, in their order. {@link ClusterStep} has what each does. */
record Phases(
        KubernetesPort kubernetes,
        ValkeyPort valkey,
        Journal journal,
        ZoneSpread defaultZoneSpread,
        Planning planning,
        Optional<Leadership> leadership,
        DivergenceSurvey divergences,
        Releases releases,
        Optional<Inquiries> inquiries) {

    private static final Duration UNDECODABLE_POLL = Duration.ofSeconds(30);

    /** A standby seldom looks by itself, because its watches and its held connections report each primary that fails. */
    private static final Duration STANDBY_POLL = Duration.ofMinutes(5);

    Phases with(Optional<Leadership> lease, Optional<Inquiries> running) {
        return new Phases(
                kubernetes, valkey, journal, defaultZoneSpread, planning, lease, divergences, releases, running);
    }

    /**
     * Takes one step. A comment says why each write before the plan can't wait for it.
     *
     * @param begun a step at rest whose servers have said something new. It goes on if nothing has changed in Kubernetes.
     */
    Outcome run(ClusterKey key, Ledger ledger, InstantSource clock, Rest rest, Optional<ClusterStep> begun) {
        Instant now = clock.instant();
        // 1. Adopt. A pod of v0.6 is no member yet, so a plan would replace it.
        Optional<Duration> adopting = adopt(key, now);
        if (adopting.isPresent()) {
            return new Outcome(ledger, adopting.get(), false);
        }
        // 2. Read.
        KubernetesPort.Snapshot read = kubernetes.observe(key);
        if (!(read instanceof Present found)) {
            return endWithoutCluster(key, read, ledger, now);
        }
        Optional<String> unsupported = PortNeeds.unmet(found, kubernetes, valkey);
        if (unsupported.isPresent()) {
            return halt(found.declaration(), found.published(), unsupported.get(), ledger, now);
        }
        // 3. Take over what an earlier cluster has left. A plan would form an empty cluster beside its servers.
        Optional<Duration> takingOver = LeftoverStep.run(kubernetes, found, journal, now);
        if (takingOver.isPresent()) {
            return new Outcome(ledger, takingOver.get(), false);
        }
        // Then choose what the spec leaves open. A plan would call the cluster Invalid.
        FirstChoices.Result chosen = FirstChoices.run(
                kubernetes, found, ledger.of(found.declaration().uid(), now), journal, now);
        Present cluster = chosen.cluster();
        ClusterStep step = begun.filter(same -> same.cluster().equals(cluster))
                .orElseGet(() -> new ClusterStep(this, cluster, chosen.ledger(), now, clock));
        // 4. Hand over. The kubelet is already ending the primary of a deleted pod.
        step.handOver();
        // 5. Observe.
        Observation answers = step.observe();
        Optional<Outcome> tooLate = step.putOff(answers);
        if (tooLate.isPresent()) {
            rest.end();
            return tooLate.get();
        }
        // 6. Elect. Clients of a crashed primary or of a primary without its replica wait, and the next phase may take
        // seconds.
        step.elect(answers);
        // 7. Keep access. Only a server can judge ACL rules and TLS files.
        Observation observation = step.keepAccess(answers);
        if (rest.hasSeen(cluster, observation, step.now())) {
            return rest.goOn(rest.beat(step.ledger(), journal, step.now()), step.now());
        }
        rest.end();
        // 8. Plan.
        Plan plan = step.plan(observation);
        if (!plan.status().loss().equals(cluster.published().flatMap(ClusterStatus::loss))) {
            // A repair or retention removes the evidence of lost data, so neither runs before the status has the loss.
            boolean told = new ChangeGate(kubernetes, cluster).confirmsLoss()
                    && ActionJournal.error(publish(cluster.declaration(), cluster.published(), plan))
                            .isEmpty();
            return step.execute(plan, observation, told);
        }
        Optional<Plan> urgent = step.urgentPart(plan, observation);
        if (urgent.isPresent()) {
            // The status and all other writes would delay the failovers of the other clusters on a lost Kubernetes
            // node.
            rest.disturb();
            return step.execute(urgent.get(), observation, true);
        }

        // 9. Execute, and expose hangs to their kubelets.
        Outcome executed = step.execute(plan, observation, true);
        // 10. Publish.
        publish(cluster.declaration(), cluster.published(), plan);
        // 11. Move data.
        Outcome outcome = step.moveData(plan, observation, executed);
        // No watch reports what this step has written itself.
        if (Rest.mayFollow(cluster, observation, plan, outcome)
                && kubernetes.observe(key).equals(cluster)) {
            rest.begin(step, observation, plan);
            Outcome resting = rest.goOn(outcome.ledger(), step.now());
            return resting.requeueAfter().compareTo(outcome.requeueAfter()) > 0 ? resting : outcome;
        }
        rest.disturb();
        return outcome;
    }

    /** Takes the step of a standby. It has phases 2, 4, 5, 6, 8 and 9, and each does only what a failover needs. */
    Outcome standBy(ClusterKey key, Ledger ledger, InstantSource clock) {
        KubernetesPort.Snapshot read = kubernetes.observe(key);
        if (!(read instanceof Present cluster)
                || isBeingAdopted(key)
                || PortNeeds.unmet(cluster, kubernetes, valkey).isPresent()) {
            forget(key);
            releases.forget(key);
            // The lead may be dead. A cluster that is forgotten would get no step when this operator leads.
            boolean done = read instanceof KubernetesPort.Gone && !hasUntoldOrphans(key);
            return new Outcome(Ledger.EMPTY, STANDBY_POLL, done);
        }
        Instant now = clock.instant();
        ClusterStep step =
                new ClusterStep(this, cluster, ledger.of(cluster.declaration().uid(), now), now, clock);
        step.standBy();
        step.handOver();
        Observation answers = step.observe();
        return step.putOff(answers).orElseGet(() -> {
            step.elect(answers);
            Observation observation = step.withLostNodes(answers);
            Plan plan = step.planFailovers(observation);
            Outcome outcome = step.execute(plan, observation, true);
            boolean sleeps = step.reportsSilence() && Rest.mayFollow(cluster, observation, plan, outcome);
            return sleeps ? new Outcome(outcome.ledger(), STANDBY_POLL, false) : outcome;
        });
    }

    /** Returns when to step again while the cluster is being adopted from v0.6, or given back. Empty if it is the planner's. */
    private Optional<Duration> adopt(ClusterKey key, Instant now) {
        return kubernetes
                .adoption()
                .flatMap(port -> new Adoption(port, kubernetes, valkey, journal, defaultZoneSpread).step(key, now));
    }

    boolean isBeingAdopted(ClusterKey key) {
        return kubernetes.adoption().flatMap(port -> port.observe(key)).isPresent();
    }

    private boolean hasUntoldOrphans(ClusterKey key) {
        return kubernetes
                .backups()
                .filter(port -> BackupStep.hasUntoldOrphans(port, key))
                .isPresent();
    }

    private void forget(ClusterKey key) {
        OpenConnections.closeAll(valkey, key);
        inquiries.ifPresent(running -> running.leave(key));
        divergences.forget(key);
        leadership.ifPresent(known -> known.forget(key));
    }

    /** Ends the step of a cluster that is gone, or can't be read. */
    private Outcome endWithoutCluster(ClusterKey key, KubernetesPort.Snapshot read, Ledger ledger, Instant now) {
        // The pods of a deleted cluster may have been orphaned, and no step would notice that a replica has ended.
        releases.run(key, last -> read instanceof KubernetesPort.Gone || kubernetes.refreshInputs(last));
        forget(key);
        return switch (read) {
            case KubernetesPort.Gone _ -> {
                kubernetes.backups().ifPresent(port -> BackupStep.withoutCluster(port, key, journal));
                yield new Outcome(Ledger.EMPTY, Duration.ZERO, true);
            }
            case KubernetesPort.Undecodable(String reason) -> {
                journal.record(ActionJournal.failure(key, List.of(), "read ValkeyCluster", reason));
                yield new Outcome(ledger, UNDECODABLE_POLL, false);
            }
            case KubernetesPort.Obscured(var declaration, var published, String reason) -> {
                journal.record(ActionJournal.failure(key, List.of(), "read members", reason));
                yield declaration.deleting()
                        ? new Outcome(ledger, UNDECODABLE_POLL, false)
                        : halt(declaration, published, reason, ledger, now);
            }
            case Present _ -> throw new IllegalArgumentException("cluster " + key + " can be read");
        };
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

    private ActionResult publish(ClusterDeclaration declaration, Optional<ClusterStatus> observed, Plan plan) {
        ActionResult published = kubernetes.publish(declaration, observed, plan.status(), plan.nextSteps());
        // Of two operators, only one succeeds in changing the status. So each change is announced once.
        if (published instanceof ActionResult.Applied) {
            TurningPoints.between(observed, plan).forEach(event -> kubernetes.announce(declaration, event));
        }
        ActionJournal.failure(declaration.key(), "write status", published).ifPresent(journal::record);
        return published;
    }
}
