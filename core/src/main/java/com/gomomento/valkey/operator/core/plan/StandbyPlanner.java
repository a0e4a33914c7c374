package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.clients.PrimaryRouteRule;
import com.gomomento.valkey.operator.core.plan.clients.StandaloneServicesRule;
import com.gomomento.valkey.operator.core.plan.peers.FollowRule;
import com.gomomento.valkey.operator.core.plan.primaries.FenceRule;
import com.gomomento.valkey.operator.core.plan.primaries.RejoinDelayRule;
import com.gomomento.valkey.operator.core.plan.primaries.TakeoverRule;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.status.DiagnosisRule;
import com.gomomento.valkey.operator.core.plan.volumes.InheritanceRule;
import com.gomomento.valkey.operator.core.plan.volumes.RecoveryRule;
import com.gomomento.valkey.operator.core.plan.volumes.VolumeNotesRule;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Plans the step of a standby operator, with only the rules of a failover. Cutting a whole plan down would not do: its ledger would
 * remember tries that nobody has made, and losses that nobody has told.
 */
public final class StandbyPlanner {

    /** Among the ledger's pending actions while the standby finishes its own failover. The lead may have died with the primary. */
    private static final String FINISHING = "finish-failover";

    /** By then one of the operators leads. */
    private static final Duration FINISHED = Duration.ofSeconds(20);

    /** DiagnosisRule has no actions. It sets the pace of the steps. */
    private static final List<Rule> BEFORE = List.of(new DiagnosisRule(), new FenceRule(), new TakeoverRule());

    /** What clients wait for after a promotion. */
    private static final List<Rule> AFTER =
            List.of(new RejoinDelayRule(), new FollowRule(), new PrimaryRouteRule(), new StandaloneServicesRule());

    private static final Planning FAILOVERS = Planner.of(List.of((Rule.Repair) StandbyPlanner::apply));

    private StandbyPlanner() {}

    /** Like {@link Planner#plan}. The plan leaves the status as it is, and has no heartbeat. */
    public static Plan plan(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now) {
        SortedMap<String, Instant> pending = new TreeMap<>(ledger.pending());
        if (observation.reports().keySet().stream()
                .map(ValkeyAction.Failover::key)
                .anyMatch(key -> pending.containsKey(key))) {
            pending.put(FINISHING, now.plus(FINISHED));
        }
        Ledger known = ledger.withPending(pending);
        Plan plan = FAILOVERS.plan(declaration, resolution, observation, published, known, now);
        // Only the lead knows whether a Service may be opened, because only the lead checks the users.
        List<Action> actions = plan.actions().stream()
                .filter(action ->
                        !(action instanceof ClientAction write && write.object() instanceof ClientObject.Service))
                .toList();
        List<Journal.Entry> events = plan.events().stream()
                .filter(event -> !actions.isEmpty() && event.target().endsWith(".failover"))
                .toList();
        return new Plan(
                actions, published.orElse(plan.status()), plan.requeueAfter(), plan.reasons(), events, plan.ledger());
    }

    private static void apply(Situation situation, Draft draft) {
        boolean finishes = situation.ledger().pending().containsKey(FINISHING);
        if (!finishes
                && situation.shards().values().stream()
                        .allMatch(shard -> shard.owner().isPresent())) {
            return;
        }
        // A replica with half of the data must not take over while a volume has all of it. The lead starts that volume.
        Draft ofLead = new Draft(situation.metadata().key(), situation.ledger(), situation.now(), Duration.ZERO);
        new InheritanceRule().apply(situation, ofLead);
        new RecoveryRule().apply(situation, ofLead);
        situation.shards().keySet().stream().filter(ofLead.volumes()::recovers).forEach(draft.volumes()::recover);
        BEFORE.forEach(rule -> rule.apply(situation, draft));
        if (!draft.actions().isEmpty()) {
            new VolumeNotesRule().apply(situation, draft);
        }
        if (finishes) {
            AFTER.forEach(rule -> rule.apply(situation, draft));
        }
    }
}
