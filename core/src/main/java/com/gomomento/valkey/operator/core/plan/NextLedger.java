package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.backup.RestoreRequestRule;
import com.gomomento.valkey.operator.core.plan.clients.StableAddressRule;
import com.gomomento.valkey.operator.core.plan.config.ClientBuffersRule;
import com.gomomento.valkey.operator.core.plan.config.UnprovenSpec;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.OrphanedSlots;
import com.gomomento.valkey.operator.core.plan.member.UnwritablePods;
import com.gomomento.valkey.operator.core.plan.note.BusyServers;
import com.gomomento.valkey.operator.core.plan.note.Downtime;
import com.gomomento.valkey.operator.core.plan.note.Memories;
import com.gomomento.valkey.operator.core.plan.pods.BlockedPrimaries;
import com.gomomento.valkey.operator.core.plan.primaries.FailedHandovers;
import com.gomomento.valkey.operator.core.plan.primaries.LostWritesRule;
import com.gomomento.valkey.operator.core.plan.resources.UnwrittenSizes;
import com.gomomento.valkey.operator.core.plan.rule.BrokenSidecars;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.EpochLead;
import com.gomomento.valkey.operator.core.plan.server.RunningDirectives;
import com.gomomento.valkey.operator.core.plan.situation.BusyScripts;
import com.gomomento.valkey.operator.core.plan.situation.Deaths;
import com.gomomento.valkey.operator.core.plan.situation.ResizeTries;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.SlowSyncs;
import com.gomomento.valkey.operator.core.plan.situation.StableAddresses;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.plan.situation.UnreachablePrimary;
import com.gomomento.valkey.operator.core.plan.situation.WriteRates;
import com.gomomento.valkey.operator.core.plan.slots.FailedMoves;
import com.gomomento.valkey.operator.core.plan.status.Downtimes;
import com.gomomento.valkey.operator.core.plan.status.LongWait;
import com.gomomento.valkey.operator.core.plan.status.TimeLeft;
import com.gomomento.valkey.operator.core.plan.status.VolumeHealth;
import com.gomomento.valkey.operator.core.plan.volumes.RoomForClaims;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Decides what the planner remembers after a step. */
final class NextLedger {

    private NextLedger() {}

    /**
     * Returns what to remember of a cluster whose spec is known.
     *
     * @param declared the situation with the user's spec
     * @param situation the situation that was planned with. It differs while the user's spec is in doubt.
     */
    static Ledger next(
            Situation declared,
            Situation situation,
            Optional<Ledger.Doubt> doubt,
            Draft draft,
            Instant wordedAt,
            Instant nextHeartbeat) {
        LedgerBuilder next = situation.ledger().with();
        next.cluster(situation.metadata().uid());
        if (declared.basis() != Situation.Basis.PODS) {
            next.lastGood(Optional.of(declared.spec().resolved()));
        }
        next.endings(endings(situation));
        next.silentSince(
                since(member -> isSilenceTimed(member, situation), situation, situation.missing()::silentSince));
        next.hungSince(since(
                member -> UnreachablePrimary.hangsAndBlocksShard(member, situation),
                situation,
                situation.missing()::hungSince));
        next.unreachedSince(since(
                member -> member.neverAnswered() || situation.busPorts().lacksLink(member),
                situation,
                situation.missing()::unreachedSince));
        next.missedSince(missed(situation));
        next.crashes(situation.deaths().crashes());
        next.unsettledSince(
                draft.reasons().isEmpty()
                        ? Optional.empty()
                        : situation.ledger().unsettledSince().or(() -> Optional.of(situation.now())));
        next.moving(moving(situation, draft));

        next.directives(directives(declared));
        next.doubt(UnprovenSpec.next(doubt, situation));
        next.disowned(
                situation.slotsMove()
                        ? Optional.empty()
                        : OrphanedSlots.next(
                                situation.cluster().disowned(),
                                situation.ledger().disowned(),
                                situation.now()));
        next.wordedAt(wordedAt);
        next.said(draft.said());
        next.nextHeartbeat(nextHeartbeat);
        next.memory(memory(situation));
        next.writes(WriteRates.next(situation));
        next.givenUp(situation
                .ledger()
                .givenUp()
                .plus(draft.losses().givenUp())
                .minus(situation.cluster().servedSlots()));
        next.epochFloor(EpochLead.next(situation, draft.actions()));
        next.memories(memories(situation, draft));
        return next.build();
    }

    private static Optional<Ledger.Moving> moving(Situation situation, Draft draft) {
        int shards = situation.spec().shards();
        Optional<Ledger.Moving> before = situation.ledger().moving().filter(moving -> moving.shards() == shards);
        boolean known = before.filter(moving -> !moving.sizes().isEmpty()).isPresent();
        if (draft.resharding().slotsLeft().isEmpty()
                || (known && draft.resharding().wasBegunByOthers())) {
            // The sizes are kept, because without them the numbers of slots would look uneven. The result of
            // another operator's moves counts as even, too. Otherwise both would move slots for ever.
            return known
                    ? Optional.of(
                            new Ledger.Moving(shards, 0, before.orElseThrow().sizes()))
                    : Optional.empty();
        }
        int remaining = draft.resharding().slotsLeft().getAsInt();
        return before.filter(moving -> moving.slots() >= remaining)
                .or(() -> Optional.of(new Ledger.Moving(
                        shards, remaining, before.map(Ledger.Moving::sizes).orElse(SlotSizes.UNKNOWN))));
    }

    private static Memories memories(Situation situation, Draft draft) {
        return Memories.NONE
                .with(Deaths.LAST_EXITS, situation.deaths().lastExits())
                .with(FailedMoves.FAILURES, FailedMoves.failures(situation, draft.actions()))
                .with(FailedHandovers.FAILURES, FailedHandovers.failures(situation))
                .with(LostWritesRule.UNREPORTED, LostWritesRule.losses(situation))
                .with(LostWritesRule.UNEXPLAINED, LostWritesRule.unexplained(situation))
                .with(BlockedPrimaries.UNHEARD, BlockedPrimaries.unheard(situation))
                .with(UnwritablePods.NOTES, UnwrittenSizes.next(situation, draft.actions()))
                .with(ResizeTries.TRIES, ResizeTries.tries(situation, draft.actions()))
                .with(ResizeTries.KUBELET_WAITS, ResizeTries.kubeletWaits(situation))
                .with(ClientBuffersRule.CLOSED, ClientBuffersRule.closed(situation))
                .with(BusyServers.SINCE, BusyScripts.since(situation))
                .with(SlowSyncs.SYNCS, SlowSyncs.syncs(situation))
                .with(RoomForClaims.DELETED, RoomForClaims.deleted(situation, draft))
                .with(VolumeHealth.SLOW_FSYNCS, VolumeHealth.slowFsyncs(situation))
                .with(TimeLeft.RESHARDING, TimeLeft.resharding(situation, draft))
                .with(RestoreRequestRule.ADVANCED, RestoreRequestRule.advanced(situation))
                .with(BrokenSidecars.FAILED_STARTS, BrokenSidecars.failedStarts(situation))
                .with(BrokenSidecars.EXITS, BrokenSidecars.exits(situation))
                .with(Downtime.OF_PRIMARIES, Downtimes.next(situation))
                .with(StableAddresses.HOLDINGS, StableAddresses.holdings(situation))
                .with(StableAddressRule.GIVEN_UP, StableAddressRule.givenUp(situation))
                .with(LongWait.WAITS, LongWait.waits(situation, draft));
    }

    /**
     * Keeps an accepted answer until the pod's annotation notes the change, and a refusal while another member would be sent the
     * same change. If the server that refused is gone, the others are asked anew: its Kubernetes node's limits may have been the reason.
     */
    private static SortedMap<NodeName, Ledger.DirectivesAnswer> directives(Situation situation) {
        RunningDirectives running = situation.inputs().directives();
        SortedMap<NodeName, Member> members = situation.members();
        SortedMap<NodeName, Ledger.DirectivesAnswer> answers =
                new TreeMap<>(situation.ledger().directives());
        answers.values().removeIf(answer -> !running.matters(answer, members.values()));
        answers.entrySet()
                .removeIf(answer -> answer.getValue().verdict() == Ledger.DirectivesAnswer.Verdict.REFUSED
                        && !members.containsKey(answer.getKey()));
        return answers;
    }

    private static SortedMap<NodeName, NodeReport.MemoryUse> memory(Situation situation) {
        SortedMap<NodeName, NodeReport.MemoryUse> memory =
                new TreeMap<>(situation.ledger().memory());
        memory.keySet().retainAll(situation.members().keySet());
        for (LiveMember member : situation.live()) {
            memory.put(member.name(), member.report().memory());
        }
        return memory;
    }

    private static SortedMap<NodeName, Ledger.End> endings(Situation situation) {
        SortedMap<NodeName, Ledger.End> endings =
                new TreeMap<>(situation.ledger().endings());
        endings.keySet().retainAll(situation.members().keySet());
        for (Member member : situation.members().values()) {
            member.pod()
                    .filter(pod -> pod.finished() || pod.terminating())
                    .ifPresent(pod -> endings.merge(
                            member.name(),
                            new Ledger.End(
                                    pod.uid(),
                                    pod.wasSeenToEnd() || situation.missing().hasEndedWithoutPod(member)),
                            (known, now) -> known.finished() && known.podUid().equals(now.podUid()) ? known : now));
        }
        return endings;
    }

    /**
     * True if a member is silent, or no kubelet has noticed its pod. A member whose pod is being deleted counts if it was asked,
     * or fell silent before the deletion.
     */
    private static boolean isSilenceTimed(Member member, Situation situation) {
        boolean toldToEnd = member.lost() && !member.ended() && !(member.report() instanceof NodeReport.Reachable);
        return (member.silent() && !member.loads())
                || member.unclaimed()
                || (toldToEnd
                        && (member.report() instanceof NodeReport.Unreachable
                                || situation.ledger().silentSince().containsKey(member.name())));
    }

    private static SortedMap<NodeName, Instant> since(
            Predicate<Member> state, Situation situation, Function<Member, Instant> since) {
        SortedMap<NodeName, Instant> times = new TreeMap<>();
        situation.members().values().stream()
                .filter(state)
                .forEach(member -> times.put(member.name(), since.apply(member)));
        return times;
    }

    private static SortedMap<NodeId, Instant> missed(Situation situation) {
        SortedMap<NodeId, Instant> times = new TreeMap<>();
        Succession.missed(situation)
                .forEach(id -> times.put(id, situation.missing().missedSince(id)));
        return times;
    }

    /** Forgets definite refusals when the spec changes, so that they are not reported for the new spec and do not delay it. */
    static Ledger withoutOldRefusals(Ledger ledger, Optional<ClusterSpec> valid) {
        boolean changed = !ledger.refusals().isEmpty()
                && valid.flatMap(spec -> ledger.lastGood()
                                .filter(old -> old.generation() != spec.generation()
                                        || !PodRecipe.haveSameTemplate(old, spec)))
                        .isPresent();
        if (!changed) {
            return ledger;
        }
        SortedMap<String, Ledger.Refusal> unanswered = new TreeMap<>(ledger.refusals());
        unanswered.values().removeIf(Ledger.Refusal::definite);
        return ledger.withRefusals(unanswered);
    }
}
