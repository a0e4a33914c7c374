package com.gomomento.valkey.operator.core.plan.pods;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.NewMembers;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.FreeDiskSpace;
import com.gomomento.valkey.operator.core.plan.situation.Removal;
import com.gomomento.valkey.operator.core.plan.situation.Seat;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gap: a shard lacks members.
 *
 * <p>Action: create them. A lost member gets a successor with a new name. If new servers die soon, each further try waits twice
 * as long.
 *
 * <p>Evidence: Kubernetes says that the old pod has ended, is being deleted or is gone. Silence is no evidence. While replicas
 * look for a dead primary, no pod is created for 30 s.
 *
 * <p>Guard: names derive from what a member replaces, so deciding twice creates one member.
 *
 * <p>Invariants: S14, S16.
 */
public final class MembershipRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        if (!situation.podsCanStart()) {
            draft.waitUntil("the ConfigMap and the Secrets exist");
            return;
        }
        if (situation.creationFailure().isPresent()) {
            draft.waitUntil("the setting is corrected that keeps the servers from starting");
            return;
        }
        boolean addressIsWatched = NewMembers.addressIsWatched(situation, draft);
        Set<NodeName> chosen = new HashSet<>();
        for (Shard shard : situation.shards().values()) {
            if (draft.volumes().recovers(shard.id())) {
                continue;
            }
            if (draft.volumes().obstacleToNewPods().isPresent()) {
                if (shard.wanted() && Removal.missingSeats(shard, situation) > 0) {
                    draft.because(
                            Reason.Kind.PROGRESS,
                            "shard " + shard.id().index() + " gets new pods",
                            draft.volumes().obstacleToNewPods());
                }
                continue;
            }
            if (addressIsWatched) {
                tellWait(shard, situation, draft);
                continue;
            }
            List<Seat> leaving = Removal.surplus(shard, situation).stream()
                    .limit(Math.max(0, -Removal.missingSeats(shard, situation)))
                    .toList();
            List<Member> doubled = Removal.surplusAtFirst(shard, situation);
            boolean stays = shard.wanted() || staysFull(shard, situation);
            // A ValkeyNode without a pod gets its pod, and a pod without a ValkeyNode gets that back.
            shard.standing().stream()
                    .filter(member -> (stays || !Removal.isUnknownAndUnneeded(member, situation))
                            && leaving.stream()
                                    .noneMatch(seat -> seat.standing().contains(member)))
                    .filter(member -> !situation.inputs().disposable(member) && !doubled.contains(member))
                    .filter(member -> member.vitality() == Member.Vitality.PLANNED || !member.recorded())
                    .forEach(member -> draft.act(NewMembers.create(
                            situation, shard, member.ordinal(), member.record().replaces(), member.name())));
            if (stays) {
                fill(shard, situation, draft, chosen);
            }
        }
    }

    /**
     * True if a shard that should leave keeps its slots for a while, for example because they fit nowhere else. Until they move,
     * it needs all its copies. Also true with {@code min-replicas-to-write}, because moving a key is a write.
     */
    private static boolean staysFull(Shard shard, Situation situation) {
        return shard.owner().isPresent()
                && (situation.spec().writeConditions().neededReplicas() > 0
                        || (!situation.slotsMove() && situation.isStuck()));
    }

    private static void tellWait(Shard shard, Situation situation, Draft draft) {
        int missing = Removal.missingSeats(shard, situation);
        if (shard.wanted() && missing > 0) {
            draft.because(
                    Reason.Kind.PROGRESS,
                    "shard " + shard.id().index() + " gets its " + Count.of(missing, "missing pod")
                            + " once no replica tries to reach the dead primary, because a new pod could get its IP address");
        }
    }

    private static void fill(Shard shard, Situation situation, Draft draft, Set<NodeName> chosen) {
        int missing = Removal.missingSeats(shard, situation);
        List<Seat> vacant =
                shard.seats().stream().filter(seat -> !seat.filled()).toList();
        // Only growth waits for a disk. A pod that replaces another one, or that slots need, comes all the same.
        if (missing > vacant.size() && situation.cluster().servedSlots().equals(SlotSet.ALL)) {
            Optional<WaitsUntil> disk = FreeDiskSpace.obstacleToChangeMembers(_ -> true, situation);
            if (disk.isPresent()) {
                draft.because(Reason.Kind.BLOCKED, "shard " + shard.id().index() + " gets new pods", disk);
                missing = vacant.size();
            }
        }
        if (missing <= 0) {
            return;
        }
        if (NewMembers.mustWait(shard, situation, draft)) {
            draft.because(
                    Reason.Kind.PROGRESS,
                    "shard " + shard.id().index() + " lacks " + Count.of(missing, "pod")
                            + "; new pods keep failing, so each further try waits longer");
            return;
        }
        draft.because(
                Reason.Kind.PROGRESS,
                "creating " + Count.of(missing, "pod") + " for shard "
                        + shard.id().index());
        int ordinal = 0;
        for (int i = 0; i < missing; i++) {
            if (i < vacant.size()) {
                Member old = vacant.get(i).vacatedBy();
                draft.act(NewMembers.seat(shard, old.ordinal(), Optional.of(old.name()), situation, chosen));
            } else {
                while (seated(shard, ordinal)) {
                    ordinal++;
                }
                draft.act(NewMembers.seat(shard, ordinal, Optional.empty(), situation, chosen));
                ordinal++;
            }
        }
    }

    private static boolean seated(Shard shard, int ordinal) {
        return shard.members().stream().anyMatch(member -> member.ordinal() == ordinal);
    }
}
