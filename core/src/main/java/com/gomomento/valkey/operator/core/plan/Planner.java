package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.config.UnprovenSpec;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import com.gomomento.valkey.operator.core.plan.primaries.HandoverRule;
import com.gomomento.valkey.operator.core.plan.primaries.TakeoverRule;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Hibernation;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Situation.Basis;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.slots.RebalanceRule;
import com.gomomento.valkey.operator.core.plan.status.Advice;
import com.gomomento.valkey.operator.core.plan.status.Heartbeat;
import com.gomomento.valkey.operator.core.plan.status.LateInputs;
import com.gomomento.valkey.operator.core.plan.status.LongWait;
import com.gomomento.valkey.operator.core.plan.status.NextStatus;
import com.gomomento.valkey.operator.core.plan.status.NextSteps;
import com.gomomento.valkey.operator.core.plan.status.StatusPace;
import com.gomomento.valkey.operator.core.plan.status.StatusWithoutSpec;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides the next step of one cluster with an ordered list of {@link Rules}. Each rule looks for one gap between spec and observation.
 * No phase is stored, so each step derives state and lifecycle anew. The planner is a pure function, so equal inputs give equal plans.
 */
public final class Planner {

    /** How often a cluster that needs nothing is looked at. Changes in Kubernetes wake it earlier. */
    private static final Duration QUIET_POLL = Duration.ofSeconds(5);

    private static final Duration PAUSED_POLL = Duration.ofSeconds(2);

    private static final Duration HALTED_POLL = Duration.ofSeconds(30);

    private Planner() {}

    /** Returns a planner with these rules, for tests in which a rule is missing or replaced. */
    static Planning of(List<Rule> rules) {
        List<Rule> own = List.copyOf(rules);
        return (declaration, resolution, observation, published, ledger, now) -> explain(
                        own, declaration, resolution, observation, published, ledger, now)
                .plan();
    }

    /**
     * Plans the next step.
     *
     * @param declaration the cluster as its user wrote it
     * @param resolution the spec that it resolves to, or why there is none
     * @param observation what was seen
     * @param published the present status, if any
     * @param ledger what is remembered
     * @param now the time
     */
    public static Plan plan(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now) {
        return explain(declaration, resolution, observation, published, ledger, now)
                .plan();
    }

    /**
     * Plans the next step as {@link #plan} does, and says which rule asked for each action, which told users each reason, and
     * why a rule holds back.
     */
    public static Explanation explain(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now) {
        return explain(Rules.ALL, declaration, resolution, observation, published, ledger, now);
    }

    /**
     * Plans the step of a cluster if an object that belongs to it can't be read. The step changes nothing. It reports the
     * problem, and logs the heartbeat if it is due.
     *
     * @param published the present status, if any
     * @param unreadable which object can't be read, and why
     * @param remembered what the last step left
     * @param now the time
     */
    public static Plan halted(
            ClusterDeclaration declaration,
            Optional<ClusterStatus> published,
            String unreadable,
            Ledger remembered,
            Instant now) {
        Ledger ledger = remembered.of(declaration.uid(), now);
        Draft draft = new Draft(declaration.key(), ledger, now, HALTED_POLL);
        Heartbeat heartbeat = Heartbeat.of(published, draft, ledger, now);
        return reportOnly(StatusWithoutSpec.halted(declaration, published, unreadable), heartbeat, draft, ledger);
    }

    private static Plan reportOnly(ClusterStatus status, Heartbeat heartbeat, Draft draft, Ledger ledger) {
        heartbeat.explain(status, draft, ledger);
        Ledger next = ledger.withSaid(draft.said()).withNextHeartbeat(heartbeat.next());
        return new Plan(List.of(), status, draft.requeueAfter(), draft.reasons(), draft.events(), next);
    }

    private static Explanation explain(
            List<Rule> rules,
            ClusterDeclaration written,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger remembered,
            Instant now) {
        SpecInForce inForce =
                SpecInForce.of(written, resolution, observation, published, remembered.of(written.uid(), now));
        ClusterDeclaration declaration = inForce.declaration();
        boolean valid = inForce.source() == SpecInForce.Source.WRITTEN;
        Ledger ledger = NextLedger.withoutOldRefusals(
                remembered.of(declaration.uid(), now), valid ? inForce.spec() : Optional.empty());
        Draft draft = new Draft(declaration.key(), ledger, now, QUIET_POLL);
        Heartbeat heartbeat = Heartbeat.of(published, draft, ledger, now);
        observation.access().warnings().forEach(draft::tellOnce);

        inForce.fault().ifPresent(fault -> draft.because(Reason.Kind.INPUT, fault));
        LateInputs late = new LateInputs(published, now);
        if (inForce.spec().isEmpty()) {
            ClusterStatus status = StatusWithoutSpec.unresolved(
                    declaration,
                    published,
                    observation.kubernetes().pods(),
                    inForce.fault().orElseThrow());
            return new Explanation(reportOnly(late.await(status, draft), heartbeat, draft, ledger), draft.parts());
        }
        Basis basis = inForce.source() == SpecInForce.Source.PODS ? Basis.PODS : Basis.DECLARED;
        if (basis == Basis.DECLARED) {
            Advice.note(inForce.spec().get(), observation, draft);
        }
        if (valid && !declaration.equals(written)) {
            draft.progress(Draft.Rank.ASIDE, "checking the new spec before its storage and backup take effect");
            draft.wakeWhenNoticed();
        }
        ObservedCluster cluster =
                ObservedCluster.of(declaration, observation, published, ledger, ledger.memories(), now);
        Situation declared = Situation.of(declaration, inForce.spec().get(), basis, cluster);
        Optional<Ledger.Doubt> doubt = UnprovenSpec.doubt(declared);
        Situation situation = UnprovenSpec.settle(
                declared, doubt, running -> Situation.of(declaration, running, Basis.RUNNING, cluster));
        draft.speaks(UnprovenSpec.class);
        UnprovenSpec.tell(doubt, situation, draft);
        draft.speaks(Planner.class);
        if (Succession.underWay(situation)) {
            draft.stillDisrupted(HandoverRule.POLL);
        }
        apply(rules, inForce, situation, draft);
        if (declaration.paused()
                && !(draft.actions().isEmpty() && draft.reasons().isEmpty())) {
            draft.because(Reason.Kind.PAUSED, "nothing is changed while spec.paused is true");
        }
        LongWait.tell(situation, draft);
        ClusterStatus status = late.await(NextStatus.of(situation, draft), draft)
                .withSpecInForce(inForce.toStore(
                        written, published, isAccepted(declared, draft), UnprovenSpec.previous(declared)));
        tellTransition(situation, status, draft);
        heartbeat.explain(status, draft, ledger);
        StatusPace wording = StatusPace.of(status, published, draft, ledger, now);
        Ledger next = NextLedger.next(declared, situation, doubt, draft, wording.at(), heartbeat.next());
        List<Action> actions = declaration.paused() ? List.of() : Batches.ordered(possible(draft.actions(), situation));
        Duration again = draft.requeueAfter();
        // While the cluster is paused, nothing that the plan waits for happens by itself.
        boolean idle = declaration.paused() && again.compareTo(PAUSED_POLL) < 0;
        List<Reason> reasons = draft.reasons();
        List<Explanation.Part> parts = draft.parts();
        List<String> nextSteps = reasons.isEmpty() ? List.of() : NextSteps.of(parts);
        Plan plan = new Plan(
                actions, wording.status(), idle ? PAUSED_POLL : again, reasons, draft.events(), next, nextSteps);
        return new Explanation(plan, parts);
    }

    /** True if no rule has found a fault in the spec, and no server has yet to try its directives. */
    private static boolean isAccepted(Situation declared, Draft draft) {
        return draft.reasons().stream().noneMatch(reason -> reason.kind() == Reason.Kind.INPUT)
                && declared.inputs()
                        .recipe()
                        .directives()
                        .equals(declared.inputs().directives().wishText());
    }

    private static void apply(List<Rule> rules, SpecInForce inForce, Situation situation, Draft draft) {
        boolean valid = inForce.source() == SpecInForce.Source.WRITTEN;
        boolean declared = inForce.source() != SpecInForce.Source.PODS;
        Optional<ClusterStatus> published = situation.cluster().published();
        draft.fill().publish(published.flatMap(status -> status.fill()));
        draft.fill().publishRequest(published.flatMap(status -> status.restoreRequest()));
        boolean collected = situation.cluster().kubernetes().isCollected(inForce.declaration());
        boolean hibernates = Hibernation.holds(situation);
        for (Rule rule : rules) {
            if (hibernates && !Rules.DURING_HIBERNATION.contains(rule.getClass())) {
                continue;
            }
            // Slots that have begun to leave a shard go on moving, because no rule repairs the shard that they leave.
            boolean allowed = rule instanceof Rule.Repair || (declared && (valid || rule instanceof RebalanceRule));
            if (allowed && (!collected || rule instanceof TakeoverRule)) {
                draft.speaks(rule.getClass());
                rule.apply(situation, draft);
            }
        }
        draft.speaks(Planner.class);
        if (situation.metadata().deleting()) {
            draft.because(
                    Reason.Kind.PAUSED,
                    "the cluster is being deleted"
                            + (collected ? "" : "; it is looked after until its finalizers are removed"));
        }
    }

    /** Leaves out actions on pods that are gone while their servers still run. */
    private static List<Action> possible(List<Action> actions, Situation situation) {
        Set<NodeName> there = situation.cluster().kubernetes().pods().keySet();
        return actions.stream()
                .filter(action -> switch (action) {
                    case KubernetesAction.MarkPod mark -> there.contains(mark.name());
                    case KubernetesAction.DeletePod delete -> there.contains(delete.name());
                    default -> true;
                })
                .toList();
    }

    private static void tellTransition(Situation situation, ClusterStatus status, Draft draft) {
        Optional<ClusterState> before = situation.cluster().published().map(ClusterStatus::state);
        boolean wasCreating = !situation.hasBeenActive() || before.equals(Optional.of(ClusterState.CREATING));
        if (wasCreating && status.state() == ClusterState.ACTIVE) {
            draft.tell(
                    Journal.Level.INFO,
                    "operator.controller.bootstrap",
                    "cluster formed, transitioning to Active",
                    "shards",
                    status.shards(),
                    "nodes",
                    status.nodes().size());
        }
    }
}
