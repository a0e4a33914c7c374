package com.gomomento.valkey.operator.core.plan.slots;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.MovedKeys;
import com.gomomento.valkey.operator.core.plan.situation.RejoinDelay;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Gap: slots are open, because a move key by key has stopped half way.
 *
 * <p>Action: finish it, to the target or the present primary of its shard. If every copy of the other side is gone, close the
 * slots, and report lost {@link MovedKeys}. Note on the pods if a move has harmed clients, so that it is not repeated unchanged.
 *
 * <p>Evidence: a node says that its slots are open. Both shards have live owners, and the target serves clients and can read the keys.
 *
 * <p>Guard: as for any move. Slots are closed only towards a node that is dead in the node's own view.
 *
 * <p>Invariants: S2, S13.
 */
public final class OpenSlotsRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        HarmfulMoves.note(situation, draft);
        if (draft.volumes().recovers()) {
            return;
        }
        SlotSet openOnPrimaries = SlotSet.union(situation.live().stream()
                .filter(OpenSlotsRule::isPrimary)
                .flatMap(member -> member.self().openSlots().stream())
                .map(open -> SlotSet.of(open.slot()))
                .toList());
        for (LiveMember member : situation.live()) {
            List<OpenSlot> open = member.self().openSlots();
            if (open.isEmpty()) {
                continue;
            }
            if (isPrimary(member)) {
                byPeer(open, true).forEach((peer, slots) -> sendOn(member, peer, slots, situation, draft));
            } else {
                byPeer(open, true)
                        .forEach((peer, slots) ->
                                closeOnReplica(member, peer, slots.minus(openOnPrimaries), situation, draft));
            }
            byPeer(open, false).forEach((peer, slots) -> fetch(member, peer, slots, openOnPrimaries, situation, draft));
        }
    }

    private static SortedMap<NodeId, SlotSet> byPeer(List<OpenSlot> open, boolean outgoing) {
        SortedMap<NodeId, SlotSet> byPeer = new TreeMap<>();
        open.stream()
                .filter(slot -> slot.outgoing() == outgoing)
                .forEach(slot -> byPeer.merge(slot.peer(), SlotSet.of(slot.slot()), SlotSet::plus));
        return byPeer;
    }

    private static void sendOn(LiveMember source, NodeId peer, SlotSet slots, Situation situation, Draft draft) {
        Optional<Member> known = situation.member(peer);
        if (known.filter(named -> awaitsKeys(source, named, slots, situation, draft))
                .isPresent()) {
            return;
        }
        Optional<LiveMember> target = known.flatMap(named -> importer(named, slots, situation));
        if (target.isPresent()) {
            move(source, target.get(), slots, situation, draft);
        } else if (hasEndedWithItsShard(peer, situation)) {
            draft.because(
                    Reason.Kind.PROGRESS,
                    source.name() + " keeps " + slots.size() + " slots whose migration target is dead");
            draft.act(new ValkeyAction.CloseSlots(source.name(), source.id(), slots, peer));
        }
    }

    /** True while a silent member may have the keys that have moved. If none is left that may, their loss is reported. */
    private static boolean awaitsKeys(Member source, Member target, SlotSet slots, Situation situation, Draft draft) {
        if (!MovedKeys.areOutOfReach(target, situation)) {
            return false;
        }
        Optional<Member> unheard = situation.shardOf(target).members().stream()
                .filter(situation.missing()::mayHoldUnseen)
                .findFirst();
        unheard.ifPresent(
                member -> draft.because(
                        Reason.Kind.PROGRESS,
                        slots.size() + " open slots wait on " + source.name() + " until " + member.name()
                                + " answers, which may have some of their keys; deleting that pod gives up those that no volume has"));
        // LostShardRule reports a target that had slots, and a volume with keys would have started.
        if (unheard.isEmpty()
                && target.lost()
                && !situation.cluster().isBelievedOwner(target)
                && !hasUsableVolume(target, situation, draft)) {
            draft.losses()
                    .noteData("pod " + target.name() + " was lost while " + slots.size() + " slots moved to it from "
                            + source.name() + ": any keys that had already moved are gone");
        }
        return unheard.isPresent();
    }

    private static boolean hasUsableVolume(Member member, Situation situation, Draft draft) {
        return situation.volumes().own().stream()
                .filter(volume -> volume.shard().equals(member.shard()) && !volume.terminating())
                .map(volume -> draft.volumes()
                        .notes(volume)
                        .getOrDefault(
                                VolumeNotes.STANDING,
                                VolumeNotes.standing(volume).name()))
                .anyMatch(standing -> !standing.equals(VolumeNotes.Standing.SKIPPED.name()));
    }

    private static void fetch(
            LiveMember member, NodeId peer, SlotSet slots, SlotSet openOnPrimaries, Situation situation, Draft draft) {
        Optional<LiveMember> target = isPrimary(member) ? Optional.of(member) : importer(member, slots, situation);
        Optional<LiveMember> source = situation
                .member(peer)
                .flatMap(named -> primary(named, owner -> owner.slots().intersects(slots), situation));
        // Some of these slots may have another owner by now.
        SlotSet there = source.map(owner -> slots.and(owner.slots())).orElse(SlotSet.EMPTY);
        // Only the open slots show that this server has keys of a silent owner.
        SlotSet unheard = situation
                .standing(peer)
                .filter(Member::silent)
                .map(_ -> situation.believedSlots(peer))
                .orElse(SlotSet.EMPTY);
        SlotSet elsewhere = slots.minus(there).minus(unheard);
        if (!there.isEmpty() && target.isPresent()) {
            move(source.orElseThrow(), target.get(), there, situation, draft);
        }
        if (!isPrimary(member)) {
            closeOnReplica(member, peer, elsewhere.minus(openOnPrimaries), situation, draft);
        } else if (!elsewhere.isEmpty()) {
            draft.because(
                    Reason.Kind.PROGRESS,
                    member.name() + " no longer waits for " + elsewhere.size() + " slots that " + peer
                            + " does not own");
            draft.act(new ValkeyAction.CloseSlots(member.name(), member.id(), elsewhere, peer));
        }
    }

    /**
     * Closes slots that only a replica holds open. It has an old copy of its primary's list, made during a move whose end it
     * missed. Only a primary can be told about slots, so it closes them once more, and its replicas in sync hear that.
     */
    private static void closeOnReplica(Member replica, NodeId peer, SlotSet slots, Situation situation, Draft draft) {
        // The primary may have no slots. Its replica's open slots must be closed all the same, because they keep the
        // other ends from taking part in any other move.
        Optional<LiveMember> primary = replica.follows()
                .flatMap(situation::standing)
                .flatMap(Member::asLive)
                .filter(OpenSlotsRule::isPrimary);
        if (!slots.isEmpty() && primary.isPresent() && replica.inSync()) {
            draft.because(
                    Reason.Kind.PROGRESS,
                    replica.name() + " has not heard that " + slots.size() + " slots are no longer open");
            draft.act(new ValkeyAction.CloseSlots(
                    primary.get().name(), primary.get().id(), slots, peer));
        }
    }

    /** Finishes a move once, although both ends and all their replicas may report the same slots. */
    private static void move(LiveMember source, LiveMember target, SlotSet slots, Situation situation, Draft draft) {
        if (source.is(target)) {
            return;
        }
        Action move = HarmfulMoves.move(source, target, slots, situation);
        if (draft.actions().contains(move) || HarmfulMoves.mustWait(source, situation, draft)) {
            return;
        }
        if (MoveFitness.isTooOld(target, source)) {
            draft.resharding().waitForPods();
            draft.because(
                    Reason.Kind.PROGRESS,
                    slots.size() + " open slots wait on " + source.name() + " until " + target.name()
                            + " has been replaced by a pod with a version that can read their keys");
            return;
        }
        Optional<WaitsUntil> ofFiles = MoveFitness.fileObstacle(source, target);
        if (ofFiles.isPresent()) {
            draft.waitUntil(ofFiles.get());
            return;
        }
        if (!target.serves()) {
            draft.because(
                    Reason.Kind.PROGRESS,
                    slots.size() + " open slots wait on " + source.name() + " until " + target.name()
                            + " serves clients");
            return;
        }
        Optional<WaitsUntil> obstacle = RejoinDelay.obstacle(source, target);
        if (obstacle.isPresent()) {
            draft.waitUntil(obstacle.get());
            return;
        }
        draft.because(
                Reason.Kind.PROGRESS,
                "moving " + slots.size() + " open slots from " + source.name() + " to " + target.name());
        draft.act(move);
    }

    private static boolean isPrimary(LiveMember member) {
        return member.report().role() == Role.PRIMARY;
    }

    private static Optional<LiveMember> importer(Member mate, SlotSet slots, Situation situation) {
        return primary(
                mate,
                owner -> owner.self().openSlots().stream()
                        .anyMatch(open -> !open.outgoing() && slots.contains(open.slot())),
                situation);
    }

    /** Returns the live lead of a member's shard, unless only a second primary with other slots has keys of the move. */
    private static Optional<LiveMember> primary(Member mate, Predicate<LiveMember> hasKeys, Situation situation) {
        Shard shard = situation.shardOf(mate);
        return shard.lead()
                .map(lead -> shard.live().stream()
                        .filter(second -> second.ownsSlots() && !second.slots().intersects(lead.slots()))
                        .filter(second -> hasKeys.test(second) && !hasKeys.test(lead))
                        .findFirst()
                        .orElse(lead));
    }

    private static boolean hasEndedWithItsShard(NodeId id, Situation situation) {
        return situation
                .member(id)
                .map(member ->
                        member.ended() && situation.shardOf(member).live().isEmpty())
                .orElse(true);
    }
}
