package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.access.Trust;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Ledger.DirectivesAnswer;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * One step of one cluster: observe, plan, execute, publish. The step never waits. The next one looks again at what is not
 * finished.
 *
 * <p>Safe to run twice at the same time, also by two processes: every action is idempotent and guarded. A step may be cut off
 * anywhere. The next one can read everything from Kubernetes and Valkey.
 */
public final class ReconcileLoop {

    /** After a change, look at once whether it took effect. The short pause lets watches bring what others did meanwhile. */
    private static final Duration AFTER_CHANGE = Duration.ofMillis(10);

    /** An action that found nothing to do was planned on an old view. This gives the view time to catch up. */
    private static final Duration AFTER_NO_OP = Duration.ofMillis(250);

    private static final Duration UNDECODABLE_POLL = Duration.ofSeconds(30);

    private final KubernetesPort kubernetes;
    private final ValkeyPort valkey;
    private final Journal journal;
    private final ZoneSpread defaultZoneSpread;
    private final Planning planning;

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
        this.defaultZoneSpread = defaultZoneSpread;
        this.planning = planning;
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
        Instant now = clock.instant();
        Optional<Duration> adopting = kubernetes
                .adoption()
                .flatMap(port -> new Adoption(port, kubernetes, valkey, journal, defaultZoneSpread).step(key, now));
        if (adopting.isPresent()) {
            return new Outcome(ledger, adopting.get(), false);
        }
        return switch (kubernetes.observe(key)) {
            case KubernetesPort.Gone ignored -> {
                UrgentFailovers.letGo(valkey, key);
                yield new Outcome(Ledger.EMPTY, Duration.ZERO, true);
            }
            case KubernetesPort.Undecodable(String reason) -> {
                warn(key, "read ValkeyCluster", reason);
                UrgentFailovers.letGo(valkey, key);
                yield new Outcome(ledger, UNDECODABLE_POLL, false);
            }
            case KubernetesPort.Obscured(var declaration, var published, String reason) -> {
                warn(key, "read members", reason);
                UrgentFailovers.letGo(valkey, key);
                if (declaration.deleting()) {
                    yield new Outcome(ledger, UNDECODABLE_POLL, false);
                }
                Plan plan = Planner.halted(declaration, published, reason, ledger, now);
                plan.events().forEach(journal::record);
                publish(declaration, published, plan);
                yield new Outcome(plan.ledger(), plan.requeueAfter(), false);
            }

            case KubernetesPort.Present present ->
                step(present, ledger.of(present.declaration().uid(), now), now, clock);
        };
    }

    private Outcome step(KubernetesPort.Present present, Ledger ledger, Instant now, InstantSource clock) {
        ClusterDeclaration declaration = present.declaration();
        Resolution resolution = SpecResolver.resolve(declaration, present.catalog(), defaultZoneSpread);
        Optional<ClusterSpec> spec = usableSpec(resolution, ledger);
        Optional<Trust> tls = TlsStep.trust(present, ledger.access());
        SortedMap<NodeName, ValkeyPort.Target> targets = Targets.of(present.view(), tls, spec, ledger, now);
        Context context = new Context(declaration.key(), targets, valkey, journal, clock);
        UrgentFailovers urgent = new UrgentFailovers(context, declaration.paused(), ledger);
        urgent.handOver(present.view());
        Observation seen = PodlessServers.observe(valkey, targets, tls, present.view(), ledger.endings());
        SortedMap<NodeName, NodeReport> reports = seen.reports();
        urgent.watch(seen);
        valkey.keep(declaration.key(), Targets.addresses(present.view(), targets));
        Instant observed = clock.instant();
        AccessStep.Result access =
                new AccessStep(context, kubernetes, present, reports, urgent.noted()).run(resolution);
        Duration delay = Duration.between(observed, clock.instant());
        Observation observation = new Observation(seen.kubernetes(), reports, access.report());
        Ledger informed = SlotSurvey.ask(valkey, targets, reports, spec, access.ledger());
        Plan plan = planning.plan(declaration, resolution, observation, present.published(), informed, now);
        plan.events().forEach(journal::record);
        // Once a loss of data has been dealt with, nothing shows it any more. So it is published first. If that
        // fails, nothing is done.
        boolean tellFirst = !plan.status().loss().equals(present.published().flatMap(ClusterStatus::loss));
        Instant planned = clock.instant().minus(delay);
        boolean goOn = !tellFirst || publish(declaration, present.published(), plan);
        Results results = goOn
                ? execute(declaration, plan, observation, targets, () -> Duration.between(planned, clock.instant()))
                : new Results(new LinkedHashMap<>());
        Instant done = clock.instant();
        if (!tellFirst) {
            publish(declaration, present.published(), plan);
        }
        return new Outcome(
                plan.ledger()
                        .withResults(
                                Refusals.next(plan.ledger().refusals(), results.byKey(), done),
                                results.pending(plan.ledger().pending(), done),
                                results.directives(plan.ledger().directives())),
                results.requeue(plan.requeueAfter()),
                false);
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

    private static Optional<ClusterSpec> usableSpec(Resolution resolution, Ledger ledger) {
        return switch (resolution) {
            case Resolution.Resolved(ClusterSpec spec) -> Optional.of(spec);
            case Resolution.Unusable ignored -> ledger.lastGood();
        };
    }

    private record Results(SequencedMap<Action, ActionResult> byAction) {

        SequencedMap<String, ActionResult> byKey() {
            SequencedMap<String, ActionResult> byKey = new LinkedHashMap<>();
            byAction.forEach((action, result) -> {
                if (answer(action, result).isEmpty()) {
                    byKey.put(action.key(), result);
                }
            });
            return byKey;
        }

        /** Returns what servers have said to new directives, because no observation shows it. */
        SortedMap<NodeName, DirectivesAnswer> directives(SortedMap<NodeName, DirectivesAnswer> before) {
            SortedMap<NodeName, DirectivesAnswer> answers = new TreeMap<>(before);
            byAction.forEach((action, result) ->
                    answer(action, result).ifPresent(answer -> answers.put(((ValkeyAction) action).node(), answer)));
            return answers;
        }

        /** Returns the actions that were given and have not shown yet. If no answer came, the action may have been done. */
        SortedMap<String, Instant> pending(SortedMap<String, Instant> before, Instant now) {
            SortedMap<String, Instant> pending = new TreeMap<>(before);
            pending.values().removeIf(shows -> !shows.isAfter(now));
            byAction.forEach((action, result) -> {
                boolean given = result instanceof ActionResult.Applied || result instanceof ActionResult.Unknown;
                if (given && action.settles().isPositive()) {
                    pending.put(action.key(), now.plus(action.settles()));
                }
            });
            return pending;
        }

        Duration requeue(Duration planned) {
            boolean changed = byAction.values().stream()
                    .anyMatch(result -> result instanceof ActionResult.Applied || result instanceof ActionResult.Told);
            boolean noOp = byAction.values().stream().anyMatch(result -> result instanceof ActionResult.AlreadyDone);
            Duration soon = changed ? AFTER_CHANGE : noOp ? AFTER_NO_OP : planned;
            return soon.compareTo(planned) < 0 ? soon : planned;
        }
    }

    private static Optional<DirectivesAnswer> answer(Action action, ActionResult result) {
        if (!(action instanceof ValkeyAction.SetDirectives set)) {
            return Optional.empty();
        }
        return switch (result) {
            case ActionResult.Told(SortedMap<String, String> words) ->
                Optional.of(DirectivesAnswer.taken(set.changes(), words));
            case ActionResult.Rejected(String words) -> DirectivesAnswer.refused(set.changes(), words);
            case ActionResult.Applied ignored -> Optional.of(DirectivesAnswer.taken(set.changes(), new TreeMap<>()));
            case ActionResult.AlreadyDone ignored -> Optional.empty();
            case ActionResult.Unknown ignored -> Optional.empty();
        };
    }

    private Results execute(
            ClusterDeclaration declaration,
            Plan plan,
            Observation observation,
            SortedMap<NodeName, ValkeyPort.Target> targets,
            Supplier<Duration> age) {
        List<KubernetesAction> writes = new ArrayList<>();
        List<KubernetesAction.DeletePod> deletions = new ArrayList<>();
        List<ResizePod> resizes = new ArrayList<>();
        List<ValkeyAction> commands = new ArrayList<>();
        for (Action action : plan.actions()) {
            switch (action) {
                case KubernetesAction.DeletePod deletion -> deletions.add(deletion);
                case KubernetesAction write -> writes.add(write);
                case ResizePod resize -> resizes.add(resize);
                case ValkeyAction command -> commands.add(command);
            }
        }
        SequencedMap<Action, ActionResult> results = new LinkedHashMap<>();
        for (List<KubernetesAction> batch : budgetFirst(writes)) {
            collect(declaration.key(), batch, kubernetes.execute(declaration, batch), results);
        }
        if (!resizes.isEmpty()) {
            collect(declaration.key(), resizes, kubernetes.resize(declaration, resizes), results);
        }
        for (KubernetesAction.DeletePod deletion : deletions) {
            // Each pod by itself: if the API server lets a deletion wait, the last look at the servers gets old.
            List<ActionResult> outcome = FinalCheck.refusal(deletion, observation, targets, valkey)
                    .map(List::of)
                    .orElseGet(() -> kubernetes.execute(declaration, List.of(deletion)));
            collect(declaration.key(), List.of(deletion), outcome, results);
            if (outcome.getFirst() instanceof ActionResult.Unknown) {
                // Waiting for each of the others, too, would keep servers waiting for their commands.
                break;
            }
        }
        List<ValkeyAction> late = new ArrayList<>(FinalCheck.lateClaims(commands, observation, targets, valkey));
        late.addAll(FinalCheck.lateChangesOfRole(commands, age.get()));
        late.forEach(command -> results.put(command, new ActionResult.AlreadyDone()));
        commands.removeAll(late);
        for (List<ValkeyAction> batch : FinalCheck.claimsFirst(commands)) {
            collect(declaration.key(), batch, valkey.execute(targets, batch), results);
        }
        return new Results(results);
    }

    /** If the operator ended between a new pod and the budget that counts it, Kubernetes could evict a last copy. */
    private static List<List<KubernetesAction>> budgetFirst(List<KubernetesAction> writes) {
        boolean creates = writes.stream().anyMatch(KubernetesAction.CreateMember.class::isInstance);
        return FinalCheck.first(writes, write -> creates && write instanceof KubernetesAction.ApplyDisruptionBudget);
    }

    private void collect(
            ClusterKey key,
            List<? extends Action> actions,
            List<ActionResult> outcomes,
            SequencedMap<Action, ActionResult> results) {
        if (actions.size() != outcomes.size()) {
            throw new IllegalStateException(actions.size() + " actions gave " + outcomes.size() + " results");
        }
        for (int i = 0; i < actions.size(); i++) {
            Action action = actions.get(i);
            ActionResult outcome = outcomes.get(i);
            results.put(action, outcome);
            switch (outcome) {
                case ActionResult.Told ignored ->
                    ActionJournal.entry(key, action).ifPresent(journal::record);
                case ActionResult.Applied ignored ->
                    ActionJournal.entry(key, action).ifPresent(journal::record);
                case ActionResult.AlreadyDone ignored -> {}
                case ActionResult.Rejected(String reason)
                when answer(action, outcome)
                        .filter(answer -> answer.verdict() == DirectivesAnswer.Verdict.AT_START_ONLY)
                        .isPresent() ->
                    journal.record(ActionJournal.of(
                            Journal.Level.INFO,
                            key,
                            "operator.controller",
                            "directives are taken at start only, replacing nodes",
                            "reason",
                            reason));
                case ActionResult.Rejected(String reason) -> warn(key, action, reason);
                case ActionResult.Unknown(String reason) ->
                    warn(key, action, "no answer, it may have been done: " + reason);
            }
        }
    }

    private void warn(ClusterKey key, Action action, String error) {
        warn(key, ActionJournal.subject(action), action.key(), error);
    }

    private void warn(ClusterKey key, String action, String error) {
        warn(key, List.of(), action, error);
    }

    private void warn(ClusterKey key, List<String> subject, String action, String error) {
        journal.record(ActionJournal.failure(key, subject, action, error));
    }
}
