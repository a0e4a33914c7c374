package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Records each slot move on the source's PersistentVolumeClaim before it begins. Servers don't sync each change of {@code nodes.conf}, so a power cut
 * can empty it on both ends. Without the note, the source would start with slots that have moved, and the target would drop their keys.
 */
final class NotedMoves {

    private NotedMoves() {}

    /** Returns the new value of a live member's note; empty if it stays. Another operator's move may be under way unseen. */
    static Optional<String> note(Member member, Situation situation, Draft draft) {
        List<OpenSlot> leaving = draft.actions().stream()
                .filter(ValkeyAction.MoveSlots.class::isInstance)
                .map(ValkeyAction.MoveSlots.class::cast)
                .filter(move -> move.node().equals(member.name()))
                .flatMap(move -> move.slots().ranges().stream()
                        .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()))
                        .mapToObj(slot -> new OpenSlot(slot, true, move.target().nodeId())))
                .toList();
        if (!leaving.isEmpty()) {
            return Optional.of(VolumeNotes.text(leaving));
        }
        return draft.resharding().slotsLeft().isPresent() || situation.slotsMove() ? Optional.empty() : Optional.of("");
    }

    /** Returns the slots that may have been moving out of a shard, if neither source nor target has a {@code nodes.conf} that says so. */
    static List<OpenSlot> leaving(Outage giver, List<Outage> outages) {
        if (isTold(giver)) {
            return List.of();
        }
        Set<NodeId> untold = outages.stream()
                .filter(outage -> !isTold(outage))
                .flatMap(outage -> outage.own().stream())
                .flatMap(candidate -> candidate.position().stream())
                .map(position -> position.id())
                .collect(Collectors.toSet());
        return giver.own().stream()
                .filter(candidate -> !candidate.isSuperseded())
                .flatMap(candidate -> VolumeNotes.leaving(candidate.volume()).stream()
                        .filter(open -> candidate.slots().contains(open.slot()) && untold.contains(open.peer())))
                .toList();
    }

    private static boolean isTold(Outage outage) {
        return outage.starting().isPresent() || outage.nodesOfPrimary().isPresent();
    }
}
