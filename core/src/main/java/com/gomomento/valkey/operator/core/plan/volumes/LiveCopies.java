package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.LoadDirectives;
import com.gomomento.valkey.operator.core.plan.situation.MisplacedPrimaries;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Tells whether a running server has a shard's data, so that no volume needs to start. A wrong yes lets the shard come back empty or outdated. */
final class LiveCopies {
    private LiveCopies() {}

    static boolean exist(Shard shard, List<Volume> volumes, Situation situation) {
        SlotSet noted = SlotSet.union(volumes.stream()
                .flatMap(volume -> VolumeNotes.position(volume).map(Position::slots).stream())
                .toList());
        // A replica can be in sync and still lack this shard's newest data. It may have copied another shard or an
        // empty pod, or it may have missed the last primary. If it counted as a live copy, no volume would start, and
        // the shard would go on empty or with older data beside a complete volume.
        Predicate<LiveMember> counts = member -> !hasOtherSlots(member, noted, situation)
                && !followsEmptyPrimary(member, situation)
                && !isBehindAVolume(member, situation)
                && !comesTooLate(member, shard, situation);
        return Succession.followers(shard, situation).stream().anyMatch(counts)
                || MisplacedPrimaries.lead(shard, situation)
                || shard.members().stream().anyMatch(member -> mayServeUnseen(member, situation))
                || shard.live().stream()
                        .anyMatch(member -> ((member.ownsSlots() || member.holdsCopy()) && counts.test(member))
                                || mayHaveKeysWithoutSlots(member, situation));
    }

    /** True for a primary that takes part in a move, or has joined from a volume. On a replica, neither sign says which data it has now. */
    private static boolean mayHaveKeysWithoutSlots(LiveMember member, Situation situation) {
        return member.follows().isEmpty()
                && (!member.self().openSlots().isEmpty()
                        || (member.start().isPresent() && !Outage.isStarting(member, situation)));
    }

    /** True if a shard's only sign of a live copy is a server that peers reach and the operator does not. That may be a former primary. */
    static boolean restsOnUnseenCopy(Shard shard, Situation situation) {
        return shard.members().stream().anyMatch(member -> mayServeUnseen(member, situation))
                && shard.live().stream()
                        .noneMatch(member ->
                                member.ownsSlots() || (member.holdsCopy() && !followsEmptyPrimary(member, situation)));
    }

    /** True if peers still reach a member that may have data. */
    private static boolean mayServeUnseen(Member member, Situation situation) {
        return situation.missing().reachedByPeers(member)
                && !isKnownToBeEmpty(member.nodeId().orElseThrow(), situation);
    }

    /** True if one new pod follows another. It is in sync, and has none of the shard's data. */
    private static boolean followsEmptyPrimary(Member member, Situation situation) {
        return !situation.spec().isStandalone()
                && member.follows()
                        .filter(id -> isKnownToBeEmpty(id, situation))
                        .isPresent();
    }

    private static boolean isKnownToBeEmpty(NodeId id, Situation situation) {
        return !situation.cluster().moving().contains(id)
                && situation.cluster().answers().stream()
                        .flatMap(answer -> answer.view().of(id).stream())
                        .allMatch(line ->
                                line.role() == Role.PRIMARY && line.slots().isEmpty());
    }

    /** True if somebody has made a replica follow another shard. It has none of the slots that are noted on the volumes, also after a takeover. */
    private static boolean hasOtherSlots(Member member, SlotSet noted, Situation situation) {
        SlotSet copied = member.follows().map(situation::believedSlots).orElse(member.slots());
        return !noted.isEmpty() && !copied.isEmpty() && !copied.intersects(noted);
    }

    /**
     * True if a replica has never been in sync with its dead primary, whose volume has the data. Such a replica was a primary itself, and
     * may have been cut off for hours. Also true if the replica's primary has long been replaced by a later one, whose volume has the
     * data. The replica takes over only if the user skips that volume.
     */
    private static boolean isBehindAVolume(LiveMember replica, Situation situation) {
        return volumesAheadOf(replica, situation)
                .anyMatch(volume -> !volume.terminating() && !SkippedVolumes.has(volume, situation));
    }

    /**
     * True if a dead primary's replica turns up after a sharded server on a volume of that primary's time was opened for writes. The server
     * loads with {@code min-replicas-to-write 1}. An operator takes that back, and lets the server join in its next step. Clients that know
     * its address can write in between, and the replica would lack those writes.
     */
    private static boolean comesTooLate(LiveMember replica, Shard shard, Situation situation) {
        if (situation.spec().isStandalone() || deadPrimaryOf(replica, situation).isEmpty()) {
            return false;
        }
        long epoch = VolumeNotesRule.position(replica, false).epoch();
        return shard.members().stream()
                .filter(member -> Outage.isStarting(member, situation)
                        && member.report() instanceof Reachable server
                        && server.directives()
                                .getOrDefault(LoadDirectives.MIN_REPLICAS, "0")
                                .equals("0"))
                .flatMap(member -> situation.volumes().of(member).stream())
                .filter(volume -> VolumeNotes.standing(volume) != VolumeNotes.Standing.SUPERSEDED)
                .flatMap(volume -> VolumeNotes.position(volume).stream())
                .anyMatch(position -> position.epoch() >= epoch);
    }

    static Optional<NodeId> deadPrimaryOf(Member replica, Situation situation) {
        return replica.follows().filter(id -> situation.standing(id).isEmpty());
    }

    /** Returns the complete volumes with writes that a dead primary's replica has never copied. */
    static Stream<Volume> volumesAheadOf(LiveMember replica, Situation situation) {
        Optional<NodeId> dead = deadPrimaryOf(replica, situation);
        if (dead.isEmpty()) {
            return Stream.empty();
        }
        Predicate<Position> ahead = position -> position.id().equals(dead.get())
                ? !replica.wasInSync() || hasDataOfEarlierTerm(replica, situation)
                : situation.lost(dead.get()).isEmpty() && hasSucceeded(position, dead.get(), replica);
        return situation.volumes().own().stream()
                .filter(volume -> VolumeNotes.position(volume).filter(ahead).isPresent())
                .filter(volume -> VolumeNotes.has(volume, VolumeNotes.COMPLETE));
    }

    /** A standalone server says that it has been in sync even if that was with an earlier primary. */
    private static boolean hasDataOfEarlierTerm(LiveMember replica, Situation situation) {
        long term = replica.self().epoch().value();
        return situation.spec().isStandalone()
                && term > 0
                && term < VolumeNotesRule.position(replica, false).epoch();
    }

    /** True if a position is that of a later primary than the one that a replica still believes in. */
    private static boolean hasSucceeded(Position position, NodeId primary, Member replica) {
        return position.role() == Role.PRIMARY
                && replica.answer()
                        .flatMap(answer -> answer.view().of(primary))
                        .filter(line -> line.slots().intersects(position.slots())
                                && line.epoch().value() < position.epoch())
                        .isPresent();
    }
}
