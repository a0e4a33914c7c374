package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.access.Trust;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.BackupPlanner;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.plan.StandbyPlanner;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ClusterEvent;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.reconcile.ReconcileLoop.Outcome;
import com.gomomento.valkey.operator.core.reconcile.access.AccessStep;
import com.gomomento.valkey.operator.core.reconcile.backup.BackupStep;
import com.gomomento.valkey.operator.core.reconcile.rescue.NodeWatch;
import com.gomomento.valkey.operator.core.reconcile.rescue.ReplicaWatch;
import com.gomomento.valkey.operator.core.reconcile.rescue.ScriptKills;
import com.gomomento.valkey.operator.core.reconcile.rescue.UrgentFailovers;
import com.gomomento.valkey.operator.core.reconcile.standalone.StandaloneShard;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.ChangedDefaults;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import com.gomomento.valkey.operator.core.reconcile.step.DivergenceSurvey;
import com.gomomento.valkey.operator.core.reconcile.step.Execution;
import com.gomomento.valkey.operator.core.reconcile.step.PodlessServers;
import com.gomomento.valkey.operator.core.reconcile.step.Refusals;
import com.gomomento.valkey.operator.core.reconcile.step.Results;
import com.gomomento.valkey.operator.core.reconcile.step.RolloutStep;
import com.gomomento.valkey.operator.core.reconcile.step.ServerTargets;
import com.gomomento.valkey.operator.core.reconcile.step.SlotSurvey;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** What each phase does with a cluster that can be read, and what the phases share. {@link Phases} has their order. */
final class ClusterStep {

    private final KubernetesPort kubernetes;
    private final ValkeyPort valkey;
    private final Journal journal;
    private final Planning planning;
    private final Optional<Leadership> leadership;
    private final DivergenceSurvey divergences;
    private final KubernetesPort.Present cluster;
    private final Instant now;
    private final Resolution resolution;
    private final Optional<ClusterSpec> spec;
    private final Optional<Trust> tls;
    private final Optional<StandaloneShard> standalone;
    private final Context context;
    private final UrgentFailovers urgent;
    private final NodeWatch nodes;
    private final ReplicaWatch replicas;
    private final Releases releases;
    private boolean leads = true;
    private Ledger ledger;
    private Duration spentOnAccess = Duration.ZERO;
    private Instant plannedAt;
    private Optional<Observation> answers = Optional.empty();

    /** The declaration with which the plan was made. The phases after the plan read no other. */
    private ClusterDeclaration inForce;

    ClusterStep(Phases setup, KubernetesPort.Present cluster, Ledger ledger, Instant now, InstantSource clock) {
        this(
                setup,
                cluster,
                SpecResolver.resolve(cluster.declaration(), cluster.catalog(), setup.defaultZoneSpread()),
                ledger,
                now,
                clock);
    }

    /** For a cluster whose spec was resolved before. */
    ClusterStep(
            Phases setup,
            KubernetesPort.Present cluster,
            Resolution resolution,
            Ledger ledger,
            Instant now,
            InstantSource clock) {
        this.kubernetes = setup.kubernetes();
        this.nodes = new NodeWatch(setup.inquiries(), cluster, clock);
        this.valkey = nodes.sparing(setup.valkey());
        this.journal = setup.journal();
        this.planning = setup.planning();
        this.leadership = setup.leadership();
        this.divergences = setup.divergences();
        this.cluster = cluster;
        this.ledger = ledger;
        this.now = now;
        this.plannedAt = now;
        this.resolution = resolution;
        this.spec = resolution instanceof Resolution.Resolved(ClusterSpec usable)
                ? Optional.of(usable)
                : SpecInForce.earlier(cluster.declaration(), SpecInForce.stored(cluster.published()), ledger);
        this.inForce = cluster.declaration();
        this.tls = ServerTargets.trust(cluster, ledger.access());
        this.standalone = cluster.declaration().reach().isStandalone()
                ? Optional.of(new StandaloneShard(valkey, kubernetes, journal, cluster, clock))
                : Optional.empty();
        this.context = new Context(
                cluster.declaration().key(),
                ServerTargets.of(
                        cluster.view(),
                        cluster.declaration().reach().mode(),
                        tls,
                        spec,
                        // An old primary that is back must be asked, however long it was silent.
                        nodes.hasJustReturned() ? Ledger.EMPTY : ledger,
                        now),
                standalone.isPresent() ? standalone.get() : valkey,
                journal,
                clock);
        this.releases = setup.releases();
        this.replicas = new ReplicaWatch(context, kubernetes, cluster, spec, ownPort(setup, cluster, clock));
        this.urgent = new UrgentFailovers(context, cluster.declaration(), ledger, nodes, replicas);
    }

    /** A {@link StandaloneShard} is not shared between threads. */
    private static Supplier<ValkeyPort> ownPort(Phases setup, KubernetesPort.Present cluster, InstantSource clock) {
        return () -> cluster.declaration().reach().isStandalone()
                ? new StandaloneShard(setup.valkey(), setup.kubernetes(), setup.journal(), cluster, clock)
                : setup.valkey();
    }

    KubernetesPort.Present cluster() {
        return cluster;
    }

    Resolution resolution() {
        return resolution;
    }

    /** Returns the time at which the step began. */
    Instant now() {
        return now;
    }

    /** Returns the ledger with what the phases before the plan have noted. */
    Ledger ledger() {
        return ledger;
    }

    /**
     * True if held connections report each primary that ends or falls silent, and clients depend on nothing else that only a look shows. They
     * do on a full disk, and on a standalone replica that falls behind.
     */
    boolean isWatched() {
        return nodes.isActive()
                && standalone.isEmpty()
                && inForce.storage().isEmpty()
                && spec.filter(known -> known.replicasPerShard() > 0 && !ServerConfig.forbidsElections(known))
                        .isPresent();
    }

    /** True if held connections report each primary that falls silent. A standby needs to know nothing else. */
    boolean reportsSilence() {
        return nodes.isActive();
    }

    /** See {@link ReconcileLoop#protect}. */
    boolean protect() {
        return urgent.watchRecorded(cluster.view(), this::observe);
    }

    /** Makes this the step of a standby. Call it before the first phase. */
    void standBy() {
        leads = false;
    }

    void handOver() {
        urgent.handOver(cluster.view(), leads);
    }

    /** Asks the servers, but only once in a step. Asking a silent server again would delay its failover. */
    Observation observe() {
        if (answers.isEmpty()) {
            KubernetesView view = standalone.map(StandaloneShard::view).orElse(cluster.view());
            Observation seen = PodlessServers.observe(context.valkey(), context.targets(), tls, view, ledger.endings());
            Observation whole = standalone.map(shard -> shard.whole(seen)).orElse(seen);
            answers = Optional.of(ChangedDefaults.withoutUnchanged(whole, context.targets()));
            leadership.ifPresent(known -> known.count(context.key(), seen));
        }
        return answers.get();
    }

    /** Returns the outcome of the step if it ends here, because the operator was too slow for these answers or was interrupted. */
    Optional<Outcome> putOff(Observation seen) {
        return LateObservations.putOff(context, cluster, seen, urgent.noted());
    }

    /** Only the lead stops a former primary, because its last answer is the evidence of lost writes, and only the lead reports them. */
    void elect(Observation seen) {
        if (leads) {
            standalone.ifPresent(StandaloneShard::endSuperseded);
        }
        urgent.watch(seen, leads);
        replicas.check(seen, leads);
        if (!ReplicaWatch.missesAllPrimaries(seen)) {
            releases.note(cluster.declaration(), replicas.release(seen));
        }
        Optional<ClusterEvent> warning = nodes.checkKubelets(seen, journal);
        if (leads) {
            warning.ifPresent(event -> kubernetes.announce(cluster.declaration(), event));
        }
        valkey.keep(context.key(), ServerTargets.addresses(cluster.view(), context.targets()));
        ledger = LateObservations.forget(urgent.noted());
    }

    Observation keepAccess(Observation seen) {
        Instant begun = context.now();
        AccessStep.Result access = AccessStep.run(context, kubernetes, cluster, resolution, seen.reports(), ledger);
        spentOnAccess = Duration.between(begun, context.now());
        ledger = access.ledger();
        KubernetesView view = seen.kubernetes()
                .withOnlyOperator(leadership.filter(Leadership::isAlone).isPresent());
        return nodes.addFindings(new Observation(view, seen.reports(), access.report()));
    }

    Plan plan(Observation seen) {
        Observation observation = divergences.addTo(
                ScriptKills.run(context, valkey, cluster, seen, ledger),
                standalone.map(StandaloneShard::lastWords).orElse(List.of()),
                kubernetes,
                context);
        Plan first = planWith(ledger, observation);
        Plan plan = SlotSurvey.withoutOldSizes(ledger, first.ledger())
                .map(unweighed -> planWith(unweighed, observation))
                .orElse(first);
        plan.events().forEach(journal::record);
        // The reports have grown older while users and certificates were kept.
        plannedAt = context.now().minus(spentOnAccess);
        return RolloutStep.addTo(plan, kubernetes, cluster);
    }

    Observation withLostNodes(Observation seen) {
        return nodes.addFindings(seen);
    }

    Plan planFailovers(Observation seen) {
        Plan plan = StandbyPlanner.plan(cluster.declaration(), resolution, seen, cluster.published(), ledger, now);
        plan.events().forEach(journal::record);
        plannedAt = context.now();
        return urgentPart(plan, seen).orElse(plan);
    }

    private Plan planWith(Ledger known, Observation observation) {
        Ledger informed = SlotSurvey.ask(context.valkey(), context.targets(), observation.reports(), spec, known);
        inForce = SpecInForce.of(cluster.declaration(), resolution, observation, cluster.published(), informed)
                .declaration();
        return planning.plan(
                cluster.declaration(),
                resolution,
                observation,
                RolloutStep.forPlanner(cluster.published()),
                informed,
                now);
    }

    Optional<Plan> urgentPart(Plan plan, Observation observation) {
        return nodes.urgentPart(plan, observation);
    }

    Outcome moveData(Plan plan, Observation observation, Outcome outcome) {
        Ledger after = outcome.ledger();
        List<BackupAction> actions = cluster.published()
                .map(status -> BackupPlanner.actions(inForce, observation, status, plan, after, now))
                .orElse(List.of());
        if (actions.isEmpty()) {
            return outcome;
        }
        Map<String, ActionResult> results = BackupStep.run(
                context,
                kubernetes.backups().orElseThrow(),
                inForce,
                new ChangeGate(kubernetes, cluster),
                actions,
                after);
        return new Outcome(
                Refusals.noteIn(after, results, context.now()),
                Results.requeue(results.values(), outcome.requeueAfter()),
                false);
    }

    Outcome execute(Plan plan, Observation observation, boolean allowed) {
        Results results = allowed
                ? new Execution(context, kubernetes, inForce, observation, new ChangeGate(kubernetes, cluster))
                        .run(plan, plannedAt)
                : new Results(new LinkedHashMap<>());
        Ledger noted = results.noteIn(plan.ledger(), context.now());
        Duration again = replicas.pace(observation)
                .filter(soon -> soon.compareTo(plan.requeueAfter()) < 0)
                .orElse(plan.requeueAfter());
        return new Outcome(urgent.exposeHangs(noted, observation), results.requeue(again), false);
    }
}
