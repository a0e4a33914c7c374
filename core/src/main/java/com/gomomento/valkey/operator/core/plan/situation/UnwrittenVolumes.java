package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ServerExit;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.Optional;

/**
 * Volumes whose servers have ended at their start, before they could write any data. The next try takes such a volume again. Otherwise
 * each crash would use up a PersistentVolume, and the user would have no volume whose owner could be corrected.
 *
 * <p>That holds only while the tries have the same inputs. A corrected spec may need another StorageClass or another Kubernetes node.
 */
public final class UnwrittenVolumes {

    private UnwrittenVolumes() {}

    /** Returns the volume for a new member, if one is waiting. An earlier attempt to create that member may have taken it already. */
    public static Optional<Volume> forMember(NodeName name, ShardId shard, Situation situation) {
        Optional<Volume> taken = situation.volumes().own().stream()
                .filter(volume -> VolumeNotes.isTakenBy(volume, name) && hasNoHistory(volume))
                .findFirst();
        return taken.or(() -> situation.volumes().own().stream()
                .filter(volume -> volume.shard().equals(shard) && awaitsNextTry(volume, situation))
                .findFirst());
    }

    /** True if a volume must stay for the next member of its shard. */
    public static boolean awaitsNextTry(Volume volume, Situation situation) {
        return situation.deaths().crashes().containsKey(volume.shard())
                && situation.shards().containsKey(volume.shard())
                && situation.shards().get(volume.shard()).wanted()
                && isUnwritten(volume, situation);
    }

    /** True if the last server on a volume has refused its directives or could not write to it. The pod says so, and later a note. */
    public static boolean isUnwritten(Volume volume, Situation situation) {
        if (!hasNoHistory(volume) || situation.volumes().user(volume).isPresent()) {
            return false;
        }
        String last = VolumeNotes.text(volume, VolumeNotes.MEMBER);
        return VolumeNotes.text(volume, VolumeNotes.UNWRITTEN).equals(VolumeNotes.FREE)
                || situation.members().values().stream()
                        .anyMatch(member -> member.name().value().equals(last)
                                && situation.volumes().of(member).equals(Optional.of(volume))
                                && hasEndedAtItsStart(member));
    }

    private static boolean hasNoHistory(Volume volume) {
        return volume.bound()
                && !volume.terminating()
                && volume.stranger().isEmpty()
                && !VolumeNotes.has(volume, VolumeNotes.POSITION);
    }

    private static boolean hasEndedAtItsStart(Member member) {
        return member.nodeId().isEmpty()
                && member.start().isEmpty()
                && member.pod()
                        .filter(PodView::wasSeenToEnd)
                        .map(pod -> ServerExit.of(pod).cause())
                        .filter(cause -> cause == ServerExit.Cause.DIRECTIVES || cause == ServerExit.Cause.VOLUME)
                        .isPresent();
    }
}
