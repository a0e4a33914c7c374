package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.Term;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells whether a volume that can't be read may have newer data than the best one that was read. That happens if its server was promoted just
 * before the outage, unknown to the old primary. A promotion leaves other traces: the operator notes it on the volume before it promotes a
 * replica, and most primaries write an election's epoch to their disks before they vote.
 */
record PossiblePromotions(Situation situation, List<Outage> outages) {

    /** Returns the volumes without which a shard can't be decided, the most likely to be the newest first. */
    List<CandidateVolume> awaited(Outage outage) {
        return Stream.concat(
                        outage.candidates().stream()
                                .filter(candidate -> candidate.isOutOfReach() && mayBeNewer(candidate, outage)),
                        straysOutOfReach(outage))
                .filter(candidate -> !candidate.skipped())
                .sorted(Comparator.comparingLong(CandidateVolume::epoch)
                        .thenComparing(CandidateVolume::led)
                        .reversed())
                .toList();
    }

    boolean mayBeNewer(CandidateVolume unread, Outage outage) {
        if (outage.best().isEmpty()) {
            return true;
        }
        CandidateVolume best = outage.best().get();
        if (unread.isSuperseded() && !best.isSuperseded() && best.isComplete()) {
            return false;
        }
        if (!best.isOfPrimary()) {
            return true;
        }
        Optional<Term> routed =
                situation.spec().isStandalone() ? PrimaryEndpointSlice.term(situation) : Optional.empty();
        if (routed.isPresent()) {
            return !routed.get().primary().equals(best.position().orElseThrow().id());
        }
        boolean mayHaveLed = unread.led() || VolumeNotes.standing(unread.volume()) == VolumeNotes.Standing.HEIR;
        if (mayHaveLed && unread.epoch() >= best.epoch()) {
            return true;
        }
        // A damaged volume's own nodes.conf says that its server was not promoted.
        return !situation.spec().isStandalone() && unread.nodes().isEmpty() && mayHaveElected(best);
    }

    /**
     * Returns the volumes of other shards that can't be read, and whose servers may have been the last primary of this shard's slots.
     * Somebody had made them follow this shard, and none of its own volumes is a primary's.
     */
    private Stream<CandidateVolume> straysOutOfReach(Outage outage) {
        return outage.best().filter(best -> !best.led() && !best.slots().isEmpty()).stream()
                .flatMap(best -> outages.stream()
                        .filter(other -> !other.shard().equals(outage.shard()))
                        .flatMap(other -> other.candidates().stream())
                        .filter(stray -> stray.isOutOfReach()
                                && !stray.isSuperseded()
                                && stray.slots().equals(best.slots())));
    }

    private boolean mayHaveElected(CandidateVolume best) {
        if (best.nodes()
                .filter(nodes -> nodes.currentEpoch() <= highestConfigEpoch())
                .isEmpty()) {
            // The primary has heard of an election whose winner nobody knows.
            return true;
        }
        Set<ShardId> voters = new HashSet<>(Set.of(best.volume().shard()));
        situation.volumes().own().stream()
                .filter(volume -> VolumeNotes.position(volume)
                        .filter(noted -> !noted.slots().isEmpty())
                        .isPresent())
                .forEach(volume -> voters.add(volume.shard()));
        Map<ShardId, Boolean> knowsOfElection = new HashMap<>();
        for (LiveMember member : situation.live()) {
            if (member.ownsSlots()) {
                voters.add(member.shard());
                testimony(member, best)
                        .ifPresent(knows -> knowsOfElection.merge(member.shard(), knows, Boolean::logicalOr));
            }
        }
        for (Outage outage : outages) {
            outage.nodesOfPrimary()
                    .map(Reading.Nodes::currentEpoch)
                    .or(() -> outage.starting().flatMap(this::earlierEpoch))
                    .ifPresent(epoch -> knowsOfElection.put(outage.shard(), isNewsTo(best, epoch)));
        }
        long unheard = voters.stream()
                .filter(shard -> !knowsOfElection.containsKey(shard))
                .count();
        // An election needs the votes of most primaries, and each voter writes the election's epoch to its disk first.
        // So an election is ruled out only if no shard knows of one, and the shards that can't be heard are no
        // majority. Otherwise the unread volume may be the winner's, and a start from the old primary's volume would
        // lack the winner's writes.
        return knowsOfElection.containsValue(true) || 2 * unheard > voters.size();
    }

    /** Returns whether a live primary knows of an election that the best volume does not. Empty if it can't know. */
    private Optional<Boolean> testimony(LiveMember primary, CandidateVolume best) {
        // A primary with a later epoch may have been a replica at the time, and cut off from the primaries that voted.
        // It then knows of no election, although one was held. If it counted as a witness, the shard could start
        // without the writes of the winner.
        boolean hadAVote = !isNewsTo(best, primary.self().epoch().value());
        return primary.report()
                .view()
                .of(best.position().orElseThrow().id())
                .map(line -> !line.slots().equals(best.slots()))
                .filter(knows -> knows || hadAVote)
                .or(() -> earlierEpoch(primary).map(epoch -> isNewsTo(best, epoch)));
    }

    private static boolean isNewsTo(CandidateVolume best, long epoch) {
        return epoch > best.nodes().orElseThrow().currentEpoch();
    }

    private Optional<Long> earlierEpoch(Member started) {
        Optional<Volume> used = situation.volumes().of(started);
        return used.flatMap(volume -> VolumeNotes.number(volume, VolumeNotes.EARLIER_EPOCH));
    }

    private long highestConfigEpoch() {
        return Stream.concat(
                        outages.stream()
                                .flatMap(outage -> outage.candidates().stream())
                                .map(CandidateVolume::epoch),
                        situation.live().stream()
                                .map(member -> member.self().epoch().value()))
                .max(Comparator.naturalOrder())
                .orElse(0L);
    }
}
