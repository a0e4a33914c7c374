package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Volume;

/**
 * Gap: a replica with older data takes over, because the user has skipped or deleted the last primary's volume.
 *
 * <p>Action: report the loss, and note that the volume is skipped. It is then kept after the user removes the annotation.
 *
 * <p>Evidence: the takeover is in this plan, and the volume has writes that the replica has never copied.
 *
 * <p>Guard: the volume has not changed since it was seen.
 *
 * <p>Invariants: S29, S30.
 */
public final class SkippedPrimaryRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        for (NodeName name : draft.promoted()) {
            Member replica = situation.members().get(name);
            if (replica != null && replica.live()) {
                Outage.volumesAheadOf(replica, situation).forEach(volume -> giveUp(volume, replica, situation, draft));
            }
        }
    }

    private static void giveUp(Volume volume, Member replica, Situation situation, Draft draft) {
        boolean skipped = new SkippedVolumes(situation).has(volume);
        if (skipped) {
            SkippedVolumes.note(volume, draft);
        }
        if (skipped || volume.terminating()) {
            draft.lost("shard " + replica.shard().index() + " goes on with the older data of pod " + replica.name()
                    + ": the writes that only volume " + volume.name() + " has are gone");
        }
    }
}
