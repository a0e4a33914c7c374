package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeNotes.Standing;
import java.util.Optional;

/**
 * A failover after which some slots stay with the dead primary. A replica takes only the slots of which it has heard, and a partition may
 * have kept most from it. The dead primary's volume then still has the newest data of the others, whatever the new primary's epoch is.
 */
final class PartialFailover {

    private PartialFailover() {}

    /**
     * Returns the epoch and the slots that have stayed with a volume's dead server, although its shard has a live primary. They are taken from
     * the peers, because the volume's note may be from before that server's own election.
     */
    static Optional<Position> remainder(Volume volume, Situation situation) {
        Standing standing = VolumeNotes.standing(volume);
        if (standing == Standing.SUPERSEDED
                || standing == Standing.SKIPPED
                || VolumeNotesRule.owner(volume, situation).isEmpty()) {
            return Optional.empty();
        }
        return deadServer(volume, situation)
                .map(id -> new Position(id, Role.PRIMARY, epoch(id, situation), undisputedSlots(id, situation)))
                .filter(position -> !position.slots().isEmpty());
    }

    /** True if any peer gives a volume's dead server slots that no live member serves. That is enough to keep the volume, but not to start it. */
    static boolean isPossible(Volume volume, Situation situation) {
        return deadServer(volume, situation)
                .filter(id -> !situation.cluster().servedSlots().containsAll(situation.believedSlots(id)))
                .isPresent();
    }

    private static Optional<NodeId> deadServer(Volume volume, Situation situation) {
        return VolumeNotes.position(volume)
                .map(Position::id)
                .filter(id -> situation.lost(id).isPresent());
    }

    private static long epoch(NodeId id, Situation situation) {
        return situation.views().stream()
                .flatMap(view -> view.beliefs().of(id).stream())
                .mapToLong(line -> line.epoch().value())
                .max()
                .orElse(0);
    }

    /** A peer may have missed a move. If views give a slot to several servers that are down, the highest epoch has it. */
    private static SlotSet undisputedSlots(NodeId id, Situation situation) {
        SlotSet ofOthers = SlotSet.union(situation.believedOwners().keySet().stream()
                .filter(other -> !other.equals(id)
                        && !Succession.isLive(other, situation)
                        && epoch(other, situation) >= epoch(id, situation))
                .map(situation::believedSlots)
                .toList());
        return situation
                .believedSlots(id)
                .minus(ofOthers)
                .minus(situation.missing().servedInAll());
    }
}
