package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.plan.member.Member;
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
 * Finds the volume of a replica that was promoted unseen. By its notes it would rank below the old primary's volume. There are two cases:
 *
 * <ol>
 *   <li>A power cut has left its {@code nodes.conf} unreadable. It may empty every such file, so an unreadable one alone proves nothing.
 *   <li>The replica was elected and has ended behind a network partition. The operator has seen only the old primary, and has raised its epoch or noted
 *       the volume as superseded.
 * </ol>
 *
 * <p>It also finds the superseded volume of a primary, if the only other choice is that of its own replica. And it finds a primary's volume
 * without {@code nodes.conf}, whose note has a lower epoch than the file of its own replica.
 */
final class UnseenPromotions {

    /** How much later than its primary a replica may write the same command. A reading's time has whole seconds. */
    private static final Duration LAG = Duration.ofSeconds(1);

    private UnseenPromotions() {}

    /** Returns such a volume if {@code best} has no later writes and there is a sign of a promotion, and otherwise {@code best}. */
    static CandidateVolume orElse(
            CandidateVolume best, List<CandidateVolume> candidates, SkippedVolumes skipped, Situation situation) {
        // The EndpointSlice names the last primary reliably, unless it was deleted with an earlier cluster.
        if (situation.spec().isStandalone()
                && PrimaryEndpointSlice.term(situation).isPresent()) {
            return best;
        }
        return candidates.stream()
                .filter(other -> other.isComplete() && !skipped.has(other.volume()))
                .filter(other -> hasOutvoted(other, best)
                        || hasLed(other, best)
                        || hasLedUnderANewEpoch(other, best, candidates)
                        || seemsPromoted(other, best, situation))
                .max(Comparator.comparing(UnseenPromotions::writtenAt))
                .orElse(best);
    }

    private static boolean seemsPromoted(CandidateVolume other, CandidateVolume best, Situation situation) {
        return other.nodes().isEmpty()
                && !other.isSuperseded()
                && writtenAt(other).isAfter(writtenAt(best))
                && (mayBeHeir(other.volume()) || wasDemotedUnseen(best) || electionHasNoKnownWinner(situation));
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

    /** True if {@code other} won an election against {@code best}. A superseded volume with a lower epoch did not: its partition was given up. */
    private static boolean hasOutvoted(CandidateVolume other, CandidateVolume best) {
        if (!other.led() || !best.isOfPrimary() || !other.slots().equals(best.slots())) {
            return false;
        }
        return other.isSuperseded()
                ? other.epoch() > best.epoch() && !writtenAt(best).isAfter(writtenAt(other))
                : wasPromotedUnseen(other) && writtenAt(other).isAfter(writtenAt(best));
    }

    /** True if {@code other} is superseded, and was the primary of {@code best}. That replica was silent during the failover, and so got no note. */
    private static boolean hasLed(CandidateVolume other, CandidateVolume best) {
        return other.isSuperseded()
                && other.led()
                && !best.led()
                && best.nodes().isPresent()
                && other.slots().equals(best.slots())
                && other.epoch() >= best.epoch()
                && writtenAt(other).isAfter(writtenAt(best));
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

    /** True if the operator has known a primary's volume only as that of a replica. */
    static boolean wasPromotedUnseen(CandidateVolume candidate) {
        return candidate.isOfPrimary()
                && (VolumeNotes.standing(candidate.volume()) == VolumeNotes.Standing.HEIR
                        || isNotedAs(Role.REPLICA, candidate));
    }

    private static boolean isNotedAs(Role role, CandidateVolume candidate) {
        return VolumeNotes.position(candidate.volume()).map(Position::role).equals(Optional.of(role));
    }

    private static Instant writtenAt(CandidateVolume candidate) {
        return candidate.reading().orElseThrow().writtenAt();
    }

    /** Marks the replicas that may have won an election. Shards start with higher epochs, which would hide that its winner is unknown. */
    static void noteHeirs(Stream<CandidateVolume> unread, Situation situation, Draft draft) {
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
        for (Volume volume : situation.cluster().volumes().own()) {
            CandidateVolume candidate = CandidateVolume.of(volume, situation);
            heardOf = Math.max(
                    heardOf, candidate.nodes().map(Reading.Nodes::currentEpoch).orElse(0L));
            won = Math.max(won, candidate.epoch());
        }
        for (Member member : situation.live()) {
            heardOf = Math.max(heardOf, member.answer().orElseThrow().currentEpoch());
            // The operator has chosen that epoch for a shard that may not have started yet.
            won = Math.max(won, member.start().map(Start::currentEpoch).orElse(0L));
            won = Math.max(won, member.self().orElseThrow().epoch().value());
        }
        return heardOf > won;
    }
}
