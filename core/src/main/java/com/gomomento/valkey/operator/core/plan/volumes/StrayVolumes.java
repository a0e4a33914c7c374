package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;

/**
 * Finds volumes with the data of another shard. Somebody had their server follow that shard, and all servers ended before the
 * operator had set it back. Such a volume may have the highest epoch, but a start from it would drop its own shard's data.
 */
final class StrayVolumes {

    private StrayVolumes() {}

    /** Returns a shard's candidates without the strays; all of them if no other can be started. */
    static List<CandidateVolume> without(List<CandidateVolume> candidates, Situation situation) {
        List<CandidateVolume> own = candidates.stream()
                .filter(candidate -> !(differs(candidate, candidates) && belongsToOthers(candidate, situation)))
                .filter(candidate -> !hasLeftItsSlots(candidate, candidates, situation))
                .toList();
        return own.stream().allMatch(other -> other.reading().isPresent() && !other.isUsable()) ? candidates : own;
    }

    /**
     * True if a primary's volume has slots that nobody serves or copies, while its shard has an owner with other slots. That owner was a
     * stray and has been promoted, or has come from a {@link PartialFailover}. The shard then needs a second primary, until the slots have moved.
     */
    static boolean isDisplaced(Volume volume, Situation situation) {
        if (!VolumeNotes.has(volume, VolumeNotes.COMPLETE)
                || VolumeNotesRule.owner(volume, situation).isEmpty()) {
            return false;
        }
        Optional<Position> led = PartialFailover.remainder(volume, situation);
        if (led.isEmpty() && VolumeNotes.standing(volume) == VolumeNotes.Standing.CURRENT) {
            led = VolumeNotes.position(volume);
        }
        return led.filter(position -> position.role() == Role.PRIMARY && haveNoLiveCopy(position.slots(), situation))
                .isPresent();
    }

    /** Returns the volumes of the primaries that have served other slots beside the server of the best volume. They start after it. */
    static List<CandidateVolume> secondPrimaries(Outage outage) {
        return outage.nodesOfPrimary().stream()
                .flatMap(first -> outage.own().stream()
                        .filter(other -> other.isOfPrimary()
                                && other.nodes().isPresent()
                                && !other.slots().isEmpty())
                        .filter(other ->
                                !other.slots().intersects(first.position().slots())
                                        || wasMerging(other, first.position().id(), first.openSlots())))
                .toList();
    }

    /** True if slots were open between a primary's volume and the server with this id and these open slots. */
    static boolean wasMerging(CandidateVolume one, NodeId other, List<OpenSlot> openAtOther) {
        return one.led()
                && (one.openSlots().stream().map(OpenSlot::peer).anyMatch(other::equals)
                        || openAtOther.stream()
                                .map(OpenSlot::peer)
                                .anyMatch(one.position().orElseThrow().id()::equals));
    }

    /** Notes which slots a start leaves to the second primaries. Their notes may be from before a move, and {@link #isDisplaced} reads those. */
    static void noteSlotsLeft(Outage outage, Start start, Draft draft) {
        for (CandidateVolume second : secondPrimaries(outage)) {
            Position read = second.position().orElseThrow();
            Position left = new Position(
                    read.id(),
                    read.role(),
                    read.epoch(),
                    read.slots().minus(start.position().slots()));
            draft.volumes().note(second.volume(), VolumeNotes.POSITION, VolumeNotes.text(left));
        }
    }

    /** True if the note of a second primary still has slots of this start. Its volume would then count as superseded. */
    static boolean lacksNote(Outage outage, Start start) {
        return secondPrimaries(outage).stream()
                .anyMatch(second -> VolumeNotes.position(second.volume())
                        .filter(noted -> noted.role() == Role.PRIMARY
                                && !noted.slots().intersects(start.position().slots()))
                        .isEmpty());
    }

    private static boolean haveNoLiveCopy(SlotSet slots, Situation situation) {
        return !slots.isEmpty()
                && !slots.intersects(situation.missing().servedInAll())
                && situation.live().stream()
                        .filter(Member::holdsCopy)
                        .flatMap(member -> member.follows().stream())
                        .noneMatch(primary -> situation.believedSlots(primary).intersects(slots));
    }

    /** True if another volume of the shard has only slots that this one lacks. */
    private static boolean differs(CandidateVolume candidate, List<CandidateVolume> mates) {
        return !candidate.slots().isEmpty()
                && mates.stream()
                        .anyMatch(mate -> !mate.isSuperseded()
                                && !mate.slots().isEmpty()
                                && !mate.slots().intersects(candidate.slots()));
    }

    /**
     * True if a volume's server ended as a primary without slots, while another primary's volume of its shard has slots that no other
     * shard has got. A stray can end so if the primary that it follows is replaced. Its epoch would make the shard look drained.
     * The replica of such a primary has its epoch, and no data either.
     */
    private static boolean hasLeftItsSlots(
            CandidateVolume candidate, List<CandidateVolume> mates, Situation situation) {
        if (candidate.nodes().isEmpty()
                || !candidate.slots().isEmpty()
                || !candidate.openSlots().isEmpty()) {
            return false;
        }
        SlotSet elsewhere = SlotSet.union(ofOtherShards(candidate, situation).stream()
                .map(CandidateVolume::slots)
                .toList());
        return mates.stream()
                .anyMatch(mate -> mate.isOfPrimary()
                        && (candidate.led() || (candidate.epoch() > mate.epoch() && !mate.skipped()))
                        && haveNoLiveCopy(mate.slots(), situation)
                        && !mate.slots().intersects(elsewhere));
    }

    private static List<CandidateVolume> ofOtherShards(CandidateVolume candidate, Situation situation) {
        return situation.volumes().own().stream()
                .filter(volume -> !volume.shard().equals(candidate.volume().shard()))
                .map(volume -> CandidateVolume.of(volume, situation))
                .toList();
    }

    /** True if a volume of another shard had the same primary as this one, or other shards have had all its slots since. */
    private static boolean belongsToOthers(CandidateVolume candidate, Situation situation) {
        List<CandidateVolume> others = ofOtherShards(candidate, situation);
        SlotSet later = SlotSet.union(others.stream()
                .filter(other -> other.epoch() > candidate.epoch())
                .map(CandidateVolume::slots)
                .toList());
        // If the other shard's volumes are all of replicas, a stray that has led has their newest data.
        return later.containsAll(candidate.slots())
                || others.stream()
                        .filter(other -> other.led() || !candidate.led())
                        .anyMatch(other -> other.epoch() == candidate.epoch()
                                && other.slots().equals(candidate.slots()));
    }
}
