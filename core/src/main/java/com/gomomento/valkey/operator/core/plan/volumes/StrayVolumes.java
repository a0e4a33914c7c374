package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;

/**
 * Finds volumes with the data of another shard. Somebody had their server follow that shard, and all servers ended before the
 * operator had set it back. Such a volume may have the highest epoch, but a start from it would drop its own shard's data.
 */
final class StrayVolumes {

    private StrayVolumes() {}

    /** Returns a shard's candidates without the strays; all of them if no other can be started. */
    static List<Candidate> without(List<Candidate> candidates, Situation situation) {
        List<Candidate> own = candidates.stream()
                .filter(candidate -> !(differs(candidate, candidates) && belongsToOthers(candidate, situation)))
                .toList();
        return own.stream().allMatch(other -> other.reading().isPresent() && !other.isUsable()) ? candidates : own;
    }

    /** True if another volume of the shard has only slots that this one lacks. */
    private static boolean differs(Candidate candidate, List<Candidate> mates) {
        return !candidate.slots().isEmpty()
                && mates.stream()
                        .anyMatch(mate -> !mate.isSuperseded()
                                && !mate.slots().isEmpty()
                                && !mate.slots().intersects(candidate.slots()));
    }

    /** True if a volume of another shard had the same primary as this one, or other shards have had all its slots since. */
    private static boolean belongsToOthers(Candidate candidate, Situation situation) {
        List<Candidate> others = situation.cluster().volumes().own().stream()
                .filter(volume -> !volume.shard().equals(candidate.volume().shard()))
                .map(volume -> Candidate.of(volume, situation))
                .toList();
        SlotSet later = SlotSet.union(others.stream()
                .filter(other -> other.epoch() > candidate.epoch())
                .map(Candidate::slots)
                .toList());
        return later.containsAll(candidate.slots())
                || others.stream()
                        .anyMatch(other -> other.epoch() == candidate.epoch()
                                && other.slots().equals(candidate.slots()));
    }
}
