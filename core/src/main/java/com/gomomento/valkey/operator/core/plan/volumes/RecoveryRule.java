package com.gomomento.valkey.operator.core.plan.volumes;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.Volumes;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.NewMembers;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Seat;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gap: a shard has no live copy, and has volumes.
 *
 * <p>Action: read them all, and start one member on the newest complete one. If a volume that may be newer can't be read, wait and name it.
 * Remove the cluster's own pods that take the room for this. If the spec's pod fails, start the server as it has last run.
 *
 * <p>Evidence: every member that may have a copy has ended or has answered. A replica whose Kubernetes node has been away for a minute, and
 * that can't have been promoted, is not waited for.
 *
 * <p>Guard: the pod checks that the files are as they were read. Its server meets the others only after the next step has found no other with its slots.
 *
 * <p>Invariants: S3, S17, S29.
 */
public final class RecoveryRule implements Rule.Repair {

    /** How long a shard waits for the readings of other shards that are down. Their volumes may know of slots or elections that its own do not. */
    private static final Duration TOGETHER = Duration.ofSeconds(15);

    private static final Duration POLL = Duration.ofMillis(200);

    @Override
    public void apply(Situation situation, Draft draft) {
        Volumes volumes = situation.volumes();
        if (draft.volumes().inherits()
                || (volumes.own().isEmpty() && volumes.readers().isEmpty())) {
            return;
        }
        // No outage has these, so no start would note them.
        volumes.own().stream()
                .filter(volume -> SkippedVolumes.has(volume, situation) && StrayVolumes.isDisplaced(volume, situation))
                .forEach(volume -> SkippedVolumes.note(volume, draft));
        List<Outage> outages = Outage.all(situation);
        PossiblePromotions promotions = new PossiblePromotions(situation, outages);
        VolumeReaders.keepFor(
                outages.stream()
                        .flatMap(outage -> outage.candidates().stream()
                                .filter(candidate ->
                                        !RoomForRecovery.mustDropReading(candidate, outage, promotions, situation)))
                        .filter(candidate -> !candidate.skipped())
                        .toList(),
                outages.isEmpty() ? LostWrites.read(situation, draft) : Set.of(),
                situation,
                draft);
        Rejoin.endSurplus(outages, situation, draft);
        List<Outage> decided = new ArrayList<>();
        for (Outage outage : outages) {
            outage.candidates()
                    .forEach(candidate -> new StartSpec(candidate.volume(), situation).noteFailure(outage, draft));
            if (outage.starting().isPresent()) {
                draft.volumes().recover(outage.shard());
                Rejoin.advance(outage.starting().get(), outage, situation, draft);
            } else if (new RecoveryWaits(outage, situation, draft).any(promotions)) {
                draft.volumes().recover(outage.shard());
            } else {
                decided.add(outage);
            }
        }
        if (!decided.isEmpty() && awaitsOthers(outages, situation, draft)) {
            // A volume that is still being read can change the decision. It may be that of a replica whose takeover was
            // never noted, or it may show that slots have moved to another shard. A start before that reading could use
            // older data, or claim slots whose keys are elsewhere.
            decided.forEach(outage -> draft.volumes().recover(outage.shard()));
            draft.because(Reason.Kind.UNSERVED, RecoveryWaits.READING);
        } else if (!decided.isEmpty()) {
            UnseenPromotions.noteHeirs(
                    outages.stream().flatMap(outage -> promotions.awaited(outage).stream()), situation, draft);
            start(decided, new StartSlots(situation, outages), promotions, situation, draft);
        }
        if (draft.volumes().recovers()) {
            new RoomForRecovery(situation, draft).make(outages, promotions);
            draft.wakeWithin(situation.isStuck() ? POLL.multipliedBy(5) : POLL);
        }
    }

    private static boolean awaitsOthers(List<Outage> outages, Situation situation, Draft draft) {
        boolean unread = outages.stream()
                .filter(outage -> outage.starting().isEmpty())
                .flatMap(outage ->
                        outage.candidates().stream().filter(candidate -> isWorthAWait(candidate, outage, situation)))
                .anyMatch(candidate -> candidate.reading().isEmpty() && !candidate.skipped());
        return unread && VolumeReaders.haveBegunWithin(TOGETHER, situation, draft);
    }

    /** True if this reading is worth a wait. A takeover may lack its note, so a reading under way counts even if a primary's volume was read. */
    private static boolean isWorthAWait(CandidateVolume unread, Outage outage, Situation situation) {
        return outage.best().filter(CandidateVolume::isOfPrimary).isEmpty()
                || VolumeReaders.isOnItsWay(unread.volume(), situation);
    }

    private static void start(
            List<Outage> decided, StartSlots slots, PossiblePromotions promotions, Situation situation, Draft draft) {
        long currentEpoch = slots.epoch(decided.getLast().shard());
        Set<NodeName> chosen = new HashSet<>();
        for (Outage outage : decided) {
            List<CandidateVolume> givenUp = outage.candidates().stream()
                    .filter(other -> other.skipped() && !SkippedVolumes.isNoted(other.volume()))
                    .toList();
            givenUp.forEach(other -> SkippedVolumes.note(other.volume(), draft));
            outage.candidates().stream()
                    .filter(candidate -> outage.best().isEmpty() && candidate.isBlank())
                    .forEach(blank -> draft.volumes().note(blank.volume(), VolumeNotesRule.BLANK, "true"));
            outage.best().flatMap(best -> slots.of(best, currentEpoch)).ifPresent(start -> {
                CandidateVolume best = outage.best().orElseThrow();
                draft.volumes().recover(outage.shard());
                if (lacksWrites(best, outage, promotions)) {
                    draft.losses()
                            .noteData("shard " + outage.shard().index() + " starts from the older volume "
                                    + start.volume() + ": what was written to the shard after " + start.writtenAt()
                                    + " is gone");
                } else if (givenUp.stream().anyMatch(CandidateVolume::mayHaveKeys)) {
                    // A power cut takes the last second from a primary's file, and a replica may have synced it.
                    draft.losses()
                            .noteWrites("shard " + outage.shard().index() + " starts from its primary's volume "
                                    + start.volume() + ", which may lack the last second of a skipped volume");
                }
                LostWrites.noteStart(best, outage, situation, draft);
                best.nodes().ifPresent(nodes -> noteNodesConf(best, nodes, situation, draft));
                StrayVolumes.noteSlotsLeft(outage, start, draft);
                LastPod.noteReader(best.volume(), situation, draft);
                create(outage, start, chosen, situation, draft);
            });
        }
    }

    /** Copies what the volume's {@code nodes.conf} says into its notes. */
    private static void noteNodesConf(CandidateVolume best, Reading.Nodes nodes, Situation situation, Draft draft) {
        if (best.isOfPrimary()) {
            draft.volumes().note(best.volume(), VolumeNotes.EARLIER_EPOCH, Long.toString(nodes.currentEpoch()));
        }
        // The files of a displaced volume may still list slots that the live primary has by now. With those slots in
        // its note, the volume would count as superseded, although only it has the data of its other slots.
        if (StrayVolumes.isDisplaced(best.volume(), situation)) {
            return;
        }
        // The volume's server may have been elected unseen, so that its note still calls it a replica. A second power
        // cut may leave nodes.conf unreadable. With the old note, this volume would then rank below that of the old
        // primary, and the shard would start from older data.
        draft.volumes().note(best.volume(), VolumeNotes.POSITION, VolumeNotes.text(nodes.position()));
        if (best.outgrewItsNote()) {
            draft.volumes().note(best.volume(), VolumeNotes.STANDING, VolumeNotes.Standing.CURRENT.name());
        }
    }

    /** True unless the volume is that of the shard's last primary. */
    private static boolean lacksWrites(CandidateVolume best, Outage outage, PossiblePromotions promotions) {
        return !best.isOfPrimary()
                || outage.own().stream()
                        .filter(other -> !other.equals(best))
                        .anyMatch(other -> other.isOutOfReach()
                                ? !SkippedVolumes.isNoted(other.volume()) && promotions.mayBeNewer(other, outage)
                                : other.led() && !other.slots().isEmpty() && other.epoch() > best.epoch());
    }

    private static void create(Outage outage, Start start, Set<NodeName> chosen, Situation situation, Draft draft) {
        Shard shard = situation.shard(outage.shard());
        StartSpec spec = new StartSpec(outage.best().orElseThrow().volume(), situation);
        LoadCheck load = new LoadCheck(spec.volume(), situation, draft);
        Optional<WaitsUntil> obstacle = obstacleToStart(outage, start, shard, load, situation, draft);
        draft.because(
                Reason.Kind.UNSERVED,
                "starting shard " + shard.id().index() + " from volume " + start.volume() + spec.words(),
                obstacle.map(wait -> new WaitsUntil(wait.condition() + load.words())));
        if (obstacle.isEmpty()) {
            draft.act(spec.member(newMember(shard, chosen, situation), start));
        }
    }

    private static Optional<WaitsUntil> obstacleToStart(
            Outage outage, Start start, Shard shard, LoadCheck load, Situation situation, Draft draft) {
        if (!situation.podsCanStart()) {
            return waitsUntil("the ConfigMap and the Secrets exist");
        }
        Volume volume = outage.best().orElseThrow().volume();
        boolean isAcceptedJustNow = load.hasFailedAtACommand() && LoadCheck.isAccepted(volume, situation);
        if (!isAcceptedJustNow && NewMembers.mustWait(shard, situation, draft)) {
            return waitsUntil("the back-off after its last crash is over");
        }
        if (NewMembers.addressIsWatched(situation, draft)) {
            // The new pod could get the address of a dead primary. A replica that still connects to that address would
            // take the new server for its primary, and replace its own data with a copy of that server's.
            return waitsUntil("no replica tries to reach a dead primary any more");
        }
        if (StrayVolumes.lacksNote(outage, start)
                || outage.own().stream()
                        .anyMatch(candidate -> PrimaryEndpointSlice.correction(candidate.volume(), situation)
                                .isPresent())) {
            // A standalone start overwrites the EndpointSlice, which may be the only record of the last primary. If the
            // claims did not say the same by then, that primary's volume would rank as a replica's after another power
            // cut. In a shard with two primaries, the note of the second may still list slots of this start. Its volume
            // would then count as superseded, and its own slots would come back empty.
            return waitsUntil("the PersistentVolumeClaims say which was the last primary's");
        }
        return Optional.empty();
    }

    private static KubernetesAction.CreateMember newMember(Shard shard, Set<NodeName> chosen, Situation situation) {
        // An earlier try may have created the ValkeyNode and not the pod.
        for (Member member : shard.standing()) {
            if (member.vitality() == Member.Vitality.PLANNED) {
                return NewMembers.create(
                        situation, shard, member.ordinal(), member.record().replaces(), member.name());
            }
        }
        for (Seat seat : shard.seats()) {
            if (!seat.filled()) {
                Member old = seat.vacatedBy();
                return NewMembers.seat(shard, old.ordinal(), Optional.of(old.name()), situation, chosen);
            }
        }
        int ordinal = shard.seats().isEmpty() ? 0 : shard.seats().getLast().ordinal() + 1;
        return NewMembers.seat(shard, ordinal, Optional.empty(), situation, chosen);
    }
}
