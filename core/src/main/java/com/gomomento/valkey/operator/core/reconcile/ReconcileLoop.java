package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.reconcile.rescue.Inquiries;
import com.gomomento.valkey.operator.core.reconcile.step.DivergenceSurvey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Takes the steps of clusters: it observes one, plans, acts, and publishes the status. A step never waits for the effect of
 * an action. The next step looks again at what is not finished.
 *
 * <p>Safe to run twice at the same time, also by two processes: every action is idempotent and guarded. A step may be cut off
 * anywhere. The next one can read everything from Kubernetes and Valkey.
 */
public final class ReconcileLoop {

    private volatile Phases phases;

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
        this.phases = new Phases(
                kubernetes,
                valkey,
                journal,
                defaultZoneSpread,
                planning,
                Optional.empty(),
                new DivergenceSurvey(),
                new Releases(),
                Optional.empty());
    }

    /**
     * Lets the loop find lost Kubernetes nodes by itself, if the ports have {@link KubernetesPort#kubelets} and {@link
     * FailoverPort#silences}. Otherwise a lost Kubernetes node is left to Valkey's election and to Kubernetes. Call it before the first step.
     *
     * @param wake must {@link Rest#end} the cluster's rest and have its next step taken soon. It is called on any thread, and must not wait.
     */
    public void watchNodes(Consumer<ClusterKey> wake) {
        Phases setup = phases;
        Optional<Inquiries> inquiries = setup.valkey()
                .failovers()
                .flatMap(FailoverPort::silences)
                .flatMap(silences ->
                        setup.kubernetes().kubelets().map(kubelets -> new Inquiries(kubelets, silences, wake)));
        phases = setup.with(setup.leadership(), inquiries);
    }

    /** Lets the steps only fail over while another operator leads. Without it, they do everything. Call it before the first step. */
    public void follow(Leadership leadership) {
        phases = phases.with(Optional.of(leadership), phases.inquiries());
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
        if (!phases.leadership().map(Leadership::leads).orElse(true)) {
            rest.end();
            return phases.standBy(key, ledger, clock);
        }
        Instant now = clock.instant();
        Optional<ClusterStep> resting = rest.known(ledger, now)
                .map(known -> new ClusterStep(phases, known.cluster(), known.resolution(), ledger, now, clock));
        if (resting.isPresent()) {
            if (rest.hasHeard(resting.get().observe(), now)) {
                return rest.goOn(ledger, now);
            }
            rest.end();
        }
        return phases.run(key, ledger, clock, rest, resting);
    }

    /**
     * Returns what is left to do when the operator ends on purpose. Primaries with volumes may require a replica, and without an operator
     * they would refuse all writes once it crashes. Call it after the last step, and run the tasks, which may be done in parallel.
     *
     * @return no task if another operator goes on, or if the API server has not answered for 15 s
     */
    public List<Runnable> lastTasks() {
        List<Runnable> tasks = phases.releases().all();
        return tasks.isEmpty() || phases.leadership().map(Leadership::isLast).orElse(true) ? tasks : List.of();
    }

    /**
     * Does only what a fast failover needs: it holds connections to the primaries whose pods are Ready. That costs much less than a
     * step, so an operator that starts with many clusters does it for all of them first.
     *
     * @return false if the cluster needs its step at once
     */
    public boolean protect(ClusterKey key, InstantSource clock) {
        if (phases.isBeingAdopted(key)
                || !(phases.kubernetes().observe(key) instanceof KubernetesPort.Present cluster)) {
            return false;
        }
        Collection<PodView> pods = cluster.view().pods().values();
        Optional<ClusterStatus> formed = cluster.published().filter(status -> !status.creating());
        if (cluster.declaration().reach().isStandalone() || formed.isEmpty()) {
            return false;
        }
        Instant now = clock.instant();
        Ledger ledger = Ledger.EMPTY.of(cluster.declaration().uid(), now);
        return new ClusterStep(phases, cluster, ledger, now, clock).protect()
                && formed.get().looksWellWith(pods);
    }
}
