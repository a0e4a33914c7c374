package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Ledger.EpochFloor;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.BumpEpoch;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Raises the config epochs in the operator's network partition above any that the other partition can have reached, before that is given up.
 *
 * <p>If most primaries are in the other partition, they elect the replicas there. When the network is back, the higher epoch wins, and
 * the loser copies the winner. A primary that the operator has brought back into service would then lose all writes since. With the
 * higher epoch it keeps them, and its rival can't stand for election again before it has copied them.
 */
public final class EpochLead {

    /** Each election takes one epoch, and candidates that stand at the same time may have to try again. */
    private static final int EPOCHS_A_RIVAL = 3;

    /** Covers the end of a slot migration, and epochs that collide. */
    private static final int SPARE_EPOCHS = 4;

    /** Servers that have not passed an epoch on in this time are cut off from each other, too. Clients wait no longer for them. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final Duration POLL = Duration.ofMillis(100);

    private EpochLead() {}

    /** True if the primaries that don't answer are enough to elect a replica or to move slots without the others. */
    static boolean isMajorityMissing(Situation situation) {
        long missing = situation.believedOwners().keySet().stream()
                .filter(id -> !Succession.isLive(id, situation))
                .count();
        return !situation.spec().isStandalone()
                && missing > 1
                && 2 * missing > situation.believedOwners().size();
    }

    /** True if the other partition may still have higher epochs. In that case it plans the next {@code CLUSTER BUMPEPOCH}, and tells users. */
    static boolean isLacking(Situation situation, Draft draft) {
        if (!isMajorityMissing(situation)) {
            return false;
        }
        Optional<EpochFloor> floor = remembered(situation)
                .or(() -> newFloor(situation))
                .filter(known -> known.since().plus(PATIENCE).isAfter(situation.now()));
        if (floor.isEmpty()) {
            return false;
        }
        List<LiveMember> turn = turn(floor.get().epoch(), situation);
        if (turn.isEmpty()) {
            return false;
        }
        for (LiveMember member : turn) {
            Action bump = new BumpEpoch(member.name(), member.id(), floor.get().epoch());
            if (!draft.actions().contains(bump)) {
                draft.act(bump);
            }
        }
        draft.because(
                Reason.Kind.UNSERVED,
                "most primaries are out of reach; raising the config epochs of the other pods first,"
                        + " so that the lost pods can't erase newer writes if they come back");
        draft.wakeWithin(POLL);
        return true;
    }

    private static Optional<EpochFloor> remembered(Situation situation) {
        return situation.ledger().epochFloor();
    }

    /** Returns an epoch that the other partition can't have reached; empty if no server there can get a new epoch. */
    private static Optional<EpochFloor> newFloor(Situation situation) {
        List<Member> unseen = situation.members().values().stream()
                .filter(member -> mayRunUnseen(member, situation))
                .toList();
        long rivals = unseen.stream()
                .filter(member -> !situation.cluster().isBelievedOwner(member))
                .count();
        if (unseen.stream().anyMatch(Member::ended)) {
            // Replicas whose pods were deleted by force may be forgotten already. They introduce themselves again when
            // they return.
            rivals = Math.max(
                    rivals, (long) owners(situation).size() * situation.spec().replicasPerShard());
        }
        return rivals > 0 || (!unseen.isEmpty() && isResharding(situation))
                ? Optional.of(new EpochFloor(
                        situation.cluster().highestEpoch() + EPOCHS_A_RIVAL * rivals + SPARE_EPOCHS, situation.now()))
                : Optional.empty();
    }

    private static List<LiveMember> owners(Situation situation) {
        return situation.shards().values().stream()
                .flatMap(shard -> shard.owner().stream())
                .toList();
    }

    /**
     * True for a deleted primary of a shard with volumes. If it ended before it served again, a higher epoch would rank its volume above
     * the newer one of a replica that was elected in the other partition.
     */
    private static boolean mayEndOnItsVolume(Member owner, Situation situation) {
        return owner.outlivesPod() && situation.volumes().existFor(owner.shard());
    }

    /** Returns the members that raise their epochs now; none if all is done that can be done. */
    private static List<LiveMember> turn(long floor, Situation situation) {
        // A takeover picks the epoch after the highest that its replica has heard of.
        List<LiveMember> heirs = situation.shards().values().stream()
                .flatMap(shard -> Succession.followers(shard, situation).stream())
                .toList();
        List<LiveMember> low = owners(situation).stream()
                .filter(owner -> epoch(owner) < floor && !mayEndOnItsVolume(owner, situation))
                .toList();
        if (low.isEmpty() && heirs.stream().allMatch(heir -> heard(heir) >= floor)) {
            return List.of();
        }
        List<LiveMember> behind =
                low.stream().filter(owner -> epoch(owner) < heard(owner)).toList();
        if (!behind.isEmpty()) {
            return behind;
        }
        // A server with the highest epoch keeps it, so another one has to pass it first.
        List<LiveMember> partners = situation.live().stream()
                .filter(member -> !member.ownsSlots() && hasPeer(member, situation))
                .toList();
        if (partners.isEmpty()) {
            // A primary that is alone waits for the new pods.
            return low;
        }
        // Views don't show which replica has the highest epoch, so the choice rotates with the clock.
        long count = situation.cluster().highestEpoch() + situation.now().getEpochSecond();
        return List.of(partners.get(Math.floorMod(count, partners.size())));
    }

    private static boolean hasPeer(LiveMember member, Situation situation) {
        return situation.live().stream()
                .anyMatch(other -> !other.is(member)
                        && member.report().view().knows(other.id())
                        && !Guards.dead(member.report(), other.id()));
    }

    private static long epoch(LiveMember owner) {
        return owner.self().epoch().value();
    }

    private static long heard(LiveMember member) {
        return member.report().currentEpoch();
    }

    /** True if a member does not answer, and no kubelet has seen it end. A pod that was deleted by force may still run. */
    private static boolean mayRunUnseen(Member member, Situation situation) {
        boolean ended = member.pod().filter(PodView::wasSeenToEnd).isPresent()
                || Optional.ofNullable(situation.ledger().endings().get(member.name()))
                        .filter(Ledger.End::finished)
                        .isPresent();
        return !member.live() && member.nodeId().isPresent() && !ended;
    }

    /** The target of a migration takes a new epoch when it ends, without any vote. */
    private static boolean isResharding(Situation situation) {
        Optional<Ledger.Moving> remembered = situation.ledger().moving();
        return situation.slotsMove()
                || remembered.filter(moving -> moving.slots() > 0).isPresent();
    }

    /** Returns what to remember after a plan with these actions. The floor must stay as it is while the epochs rise towards it. */
    public static Optional<EpochFloor> next(Situation situation, List<Action> actions) {
        if (!isMajorityMissing(situation)) {
            return Optional.empty();
        }
        return remembered(situation)
                .or(() -> actions.stream()
                        .filter(BumpEpoch.class::isInstance)
                        .map(action -> new EpochFloor(((BumpEpoch) action).floor(), situation.now()))
                        .filter(floor -> floor.epoch() > 0)
                        .findFirst());
    }
}
