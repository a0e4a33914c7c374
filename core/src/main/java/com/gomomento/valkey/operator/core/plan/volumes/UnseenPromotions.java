package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ranks volumes whose {@code nodes.conf} a power cut has left unreadable. It may empty every such file, so an unreadable one alone proves
 * nothing. By its notes, such a volume can rank too low in two cases:
 *
 * <ol>
 *   <li>Its server was a replica, and was promoted just before the power cut.
 *   <li>Its server was the primary, and had just raised its epoch, which the file of its own replica has already.
 * </ol>
 */
final class UnseenPromotions {

    /** How much later than its primary a replica may write the same command. A reading's time has whole seconds. */
    private static final Duration LAG = Duration.ofSeconds(1);

    private UnseenPromotions() {}

    /** Returns such a volume if {@code best} has no later writes and there is a sign of a promotion, and otherwise {@code best}. */
    static CandidateVolume orElse(CandidateVolume best, List<CandidateVolume> candidates, Situation situation) {
        // The EndpointSlice names the last primary reliably, unless it was deleted with an earlier cluster.
        if (situation.spec().isStandalone()
                && PrimaryEndpointSlice.term(situation).isPresent()) {
            return best;
        }
        return candidates.stream()
                .filter(other -> other.isComplete() && !other.skipped())
                .filter(other -> hasLedUnderANewEpoch(other, best, candidates) || seemsPromoted(other, best, situation))
                .max(Comparator.comparing(UnseenPromotions::writtenAt))
                .orElse(best);
    }

    private static boolean seemsPromoted(CandidateVolume other, CandidateVolume best, Situation situation) {
        return other.nodes().isEmpty()
                && !other.isSuperseded()
                && writtenAt(other).isAfter(writtenAt(best))
                && (mayBeHeir(other.volume())
                        || best.isSuperseded()
                        || wasDemotedUnseen(best)
                        || electionHasNoKnownWinner(situation));
    }

    /** True if the volume is marked for a promotion, or has no position note. A takeover goes ahead even if the claim can't be annotated. */
    private static boolean mayBeHeir(Volume volume) {
        return VolumeNotes.standing(volume) == VolumeNotes.Standing.HEIR
                || VolumeNotes.position(volume).isEmpty();
    }

    /** True if the operator has known a replica's volume only as that of a primary. */
    private static boolean wasDemotedUnseen(CandidateVolume candidate) {
        return !candidate.led() && isNotedAs(Role.PRIMARY, candidate);
    }

    /**
     * True if the higher epoch of the replica {@code best} is that of {@code other}, whose note is behind. The target of a move raises its epoch.
     * A replica writes a moment after its primary, but so does that of a successor. So later writes are tolerated only if the slots show a move.
     */
    private static boolean hasLedUnderANewEpoch(
            CandidateVolume other, CandidateVolume best, List<CandidateVolume> candidates) {
        if (!other.isOfPrimary() || other.nodes().isPresent() || best.led()) {
            return false;
        }
        boolean gainedUnseen = best.slots().containsAll(other.slots())
                && !best.slots().equals(other.slots())
                && VolumeNotes.position(best.volume())
                        .filter(noted -> noted.epoch() <= other.epoch())
                        .isPresent();
        return !writtenAt(best).isAfter(writtenAt(other).plus(gainedUnseen ? LAG : Duration.ZERO))
                && candidates.stream().noneMatch(third -> mayHaveSucceeded(third, other));
    }

    private static boolean mayHaveSucceeded(CandidateVolume third, CandidateVolume primary) {
        return third.led()
                ? third.epoch() > primary.epoch()
                : third.isComplete()
                        && third.nodes().isEmpty()
                        && writtenAt(third).isAfter(writtenAt(primary));
    }

    private static boolean isNotedAs(Role role, CandidateVolume candidate) {
        return VolumeNotes.position(candidate.volume()).map(Position::role).equals(Optional.of(role));
    }

    private static Instant writtenAt(CandidateVolume candidate) {
        return candidate.reading().orElseThrow().writtenAt();
    }

    /** Marks the replicas that may have won an election. */
    static void noteHeirs(Stream<CandidateVolume> unread, Situation situation, Draft draft) {
        // The only trace of the election is an epoch that servers have heard of and that no primary has. The shards
        // that start now get higher epochs, which hide that trace. Without the mark, a shard that is decided later
        // could start from the old primary's volume, and not wait for the winner's.
        if (electionHasNoKnownWinner(situation)) {
            unread.filter(candidate -> !candidate.led()
                            && !candidate.isSuperseded()
                            && candidate.nodes().isEmpty())
                    .forEach(candidate -> draft.volumes()
                            .note(candidate.volume(), VolumeNotes.STANDING, VolumeNotes.Standing.HEIR.name()));
        }
    }

    private static boolean electionHasNoKnownWinner(Situation situation) {
        long heardOf = 0;
        long won = 0;
        for (Volume volume : situation.volumes().own()) {
            CandidateVolume candidate = CandidateVolume.of(volume, situation);
            heardOf = Math.max(
                    heardOf, candidate.nodes().map(Reading.Nodes::currentEpoch).orElse(0L));
            won = Math.max(won, candidate.epoch());
        }
        for (LiveMember member : situation.live()) {
            heardOf = Math.max(heardOf, member.report().currentEpoch());
            // The operator has chosen that epoch for a shard that may not have started yet.
            won = Math.max(won, member.start().map(Start::currentEpoch).orElse(0L));
            won = Math.max(won, member.self().epoch().value());
        }
        return heardOf > won;
    }
}
