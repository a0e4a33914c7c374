package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.Succession;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A shard that has volumes and no live copy.
 *
 * @param candidates its volumes that may have data, also those that the user skips
 * @param own the candidates without the {@link StrayVolumes}
 * @param starting the member that has been put on one of them, and has not joined the cluster yet
 * @param best the volume with the newest data, among those that were read and are not skipped
 */
record Outage(
        ShardId shard,
        List<Member> members,
        List<CandidateVolume> candidates,
        List<CandidateVolume> own,
        Optional<Member> starting,
        Optional<CandidateVolume> best) {

    private static final Duration AWAY = Duration.ofMinutes(1);

    /** Returns the shards that may have slots or keys which no live server has, in the order of their ids. */
    static List<Outage> all(Situation situation) {
        // Keys can be missing although every slot is served. The source of a move deletes each key that it has handed
        // over, and the target has these keys before it owns their slot. If the target dies and its shard had no
        // outage, its volume would never start, and the keys that have moved would be lost.
        boolean whole = situation.missing().servedInAll().equals(SlotSet.ALL)
                && situation.cluster().moving().stream().allMatch(id -> Succession.isLive(id, situation));
        if (whole || !situation.formed()) {
            return List.of();
        }
        List<Outage> outages = new ArrayList<>();
        situation.volumes().own().stream()
                .filter(volume -> mayHaveData(volume, situation))
                .collect(Collectors.groupingBy(Volume::shard, TreeMap::new, Collectors.toList()))
                .forEach((id, volumes) -> ofShard(id, volumes, situation).ifPresent(outages::add));
        return List.copyOf(outages);
    }

    /** A shard with a live copy has an outage only of its displaced volumes. */
    private static Optional<Outage> ofShard(ShardId id, List<Volume> volumes, Situation situation) {
        List<Member> members = situation.shard(id).members();
        if (!situation.shards().containsKey(id) || !LiveCopies.exist(situation.shard(id), volumes, situation)) {
            return Optional.of(of(members, volumes, situation));
        }
        // A replica that a network partition has kept ignorant can be elected with only some of the slots of its dead
        // primary. The shard then has a live copy, but the other slots are only on the dead primary's volume. Without
        // an outage for that volume, those slots would come back empty.
        List<Volume> displaced = volumes.stream()
                .filter(volume -> !SkippedVolumes.has(volume, situation) && StrayVolumes.isDisplaced(volume, situation))
                .toList();
        if (displaced.isEmpty()) {
            return Optional.empty();
        }
        Volumes all = situation.volumes();
        List<Member> users = members.stream()
                .filter(member -> all.of(member).filter(displaced::contains).isPresent())
                .toList();
        return Optional.of(of(users, displaced, situation));
    }

    private static Outage of(List<Member> members, List<Volume> volumes, Situation situation) {
        List<CandidateVolume> candidates = volumes.stream()
                .map(volume -> CandidateVolume.of(volume, situation))
                .toList();
        List<CandidateVolume> own = StrayVolumes.without(candidates, situation);
        return new Outage(
                volumes.getFirst().shard(),
                members,
                candidates,
                own,
                members.stream().filter(member -> isStarting(member, situation)).findFirst(),
                own.stream()
                        .filter(candidate -> candidate.isUsable() && !candidate.skipped())
                        .max(CandidateVolume.BY_DATA)
                        .map(best -> UnseenPromotions.orElse(best, own, situation)));
    }

    private static boolean mayHaveData(Volume volume, Situation situation) {
        boolean heardOf = VolumeNotes.position(volume).isPresent();
        // A live replica's volume is no candidate. Neither is a new volume whose first server is live, or still starts.
        boolean inUse = situation
                .volumes()
                .user(volume)
                .filter(user -> user.follows().isPresent()
                        || (user.start().isEmpty() && (user.live() || (!heardOf && !user.lost() && !user.silent()))))
                .isPresent();
        return (volume.bound() || heardOf) && !volume.terminating() && !inUse;
    }

    /** Returns what the {@code nodes.conf} of the best volume says, if that is a primary's. */
    Optional<Reading.Nodes> nodesOfPrimary() {
        return best.filter(CandidateVolume::isOfPrimary).flatMap(CandidateVolume::nodes);
    }

    /** True if a member was put on an old volume, and the operator has not let it join the cluster yet. */
    static boolean isStarting(Member member, Situation situation) {
        if (member.lost() || member.start().isEmpty()) {
            return false;
        }
        return member.vitality() == Member.Vitality.STARTING
                || (situation.spec().isStandalone()
                        && member.live()
                        && !member.ownsSlots()
                        && member.follows().isEmpty());
    }

    /** Returns the members that don't answer, and may still run with the shard's data. */
    Stream<Member> awaitedMembers(Situation situation) {
        return members.stream()
                .filter(member -> situation.missing().mayHoldUnseen(member) && !isAway(member, situation));
    }

    /** True if neither Kubernetes nor the operator has reached a member's Kubernetes node for a minute. Its volume then decides whether the shard waits. */
    private static boolean isAway(Member member, Situation situation) {
        return member.silent()
                && member.hasVolume()
                && !member.vouchedFor()
                && situation.isOnUnreadyMachine(member)
                && !situation.missing().silentSince(member).plus(AWAY).isAfter(situation.now());
    }

    /** Returns the newest role, epoch and slots of the shard's primary that any volume records, even a volume on which no server can start. */
    Optional<Position> lastPosition() {
        // A new, empty server is a primary without slots, and its epoch rises when it collides with the epoch of
        // another server. If its blank volume counted, it could have the highest epoch, and the shard would seem to
        // have no slots. Another shard could then start with slots that this shard still has.
        return starting.flatMap(Member::start)
                .map(Start::position)
                .or(() -> own.stream()
                        .filter(candidate -> !candidate.slots().isEmpty() || (candidate.led() && !candidate.isBlank()))
                        .max(Comparator.comparingLong(CandidateVolume::epoch).thenComparing(CandidateVolume::led))
                        .flatMap(CandidateVolume::position));
    }
}
