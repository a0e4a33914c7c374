package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.ViewAgreement;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.Optional;

/**
 * Gap: a shard goes on with older data than a volume has. Either the last primary's volume was skipped, deleted or wiped, or a
 * replaced primary has come back from a cut after all servers that knew of its successor had ended.
 *
 * <p>Action: report the loss, and note that the volume is skipped. It is then kept, and no later recovery prefers it for its epoch.
 *
 * <p>Evidence: the takeover is in this plan, and the volume has writes that the replica has never copied. Or the old primary serves, no
 * member is silent, and all agree on its slots, so that none can tell it of its successor any more. Or this plan raises its epoch.
 *
 * <p>Guard: the volume has not changed since it was seen.
 *
 * <p>Invariants: S29, S30.
 */
public final class SkippedPrimaryRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        for (NodeName name : draft.promoted()) {
            if (situation.members().get(name) instanceof LiveMember replica) {
                LiveCopies.volumesAheadOf(replica, situation)
                        .forEach(volume -> giveUp(volume, replica, situation, draft));
            }
        }
        // A paused cluster gets no note, so each plan would report the loss anew.
        if (!situation.spec().paused()) {
            giveUpForgottenSuccessors(situation, draft);
        }
    }

    private static void giveUpForgottenSuccessors(Situation situation, Draft draft) {
        for (Volume volume : situation.volumes().all()) {
            Optional<Member> user = situation.volumes().user(volume);
            if (user.isPresent() && !Outage.isStarting(user.get(), situation)) {
                continue;
            }
            VolumeNotesRule.owner(volume, situation)
                    .filter(owner -> isOfForgottenSuccessor(volume, owner, situation)
                            && (overtakes(owner, situation, draft)
                                    || (user.isEmpty() && isUndisputed(owner, situation)))
                            && needsNoOtherVolume(owner, situation))
                    .ifPresent(owner -> {
                        SkippedVolumes.note(volume, draft);
                        if (VolumeNotesRule.hadData(volume)) {
                            tellLoss(volume, owner, draft);
                        }
                    });
        }
    }

    private static boolean isOfForgottenSuccessor(Volume volume, LiveMember owner, Situation situation) {
        return !SkippedVolumes.isNoted(volume)
                && VolumeNotesRule.hasHigherEpoch(volume, owner)
                && VolumeNotes.position(volume).orElseThrow().slots().intersects(owner.slots())
                && !volume.terminating()
                && !StrayVolumes.isDisplaced(volume, situation);
    }

    /** A skipped volume never starts, so it must not be the only one that the shard could start from. */
    private static boolean needsNoOtherVolume(Member owner, Situation situation) {
        return situation.spec().storage().isEmpty()
                || situation.shardOf(owner).live().stream()
                        .anyMatch(member -> (member.is(owner) || member.inSyncWith(owner)) && member.isOnDisk());
    }

    /**
     * True if this plan raises a primary's epoch above that of any successor, so that no volume looks newer afterwards. Either the other side of
     * a cut is given up, or a standalone primary gets a new term.
     */
    private static boolean overtakes(Member owner, Situation situation, Draft draft) {
        return draft.actions().stream()
                .anyMatch(action -> action instanceof ValkeyAction.BumpEpoch bump
                        && bump.node().equals(owner.name())
                        && (bump.floor() > 0 || situation.spec().isStandalone()));
    }

    private static boolean isUndisputed(LiveMember owner, Situation situation) {
        return owner.serves()
                && !owner.outlivesPod()
                && situation.hasQuorum()
                && situation.members().values().stream().noneMatch(Member::unheard)
                && ViewAgreement.slotsAgreed(owner, situation);
    }

    private static void giveUp(Volume volume, Member replica, Situation situation, Draft draft) {
        boolean skipped = SkippedVolumes.has(volume, situation);
        if (skipped) {
            SkippedVolumes.note(volume, draft);
        }
        if (skipped
                || volume.terminating()
                || CandidateVolume.of(volume, situation).isBlank()) {
            tellLoss(volume, replica, draft);
        }
    }

    private static void tellLoss(Volume volume, Member primary, Draft draft) {
        draft.losses()
                .noteData("shard " + primary.shard().index() + " goes on with the older data of pod " + primary.name()
                        + ": the writes that only volume " + volume.name() + " has are gone");
    }
}
