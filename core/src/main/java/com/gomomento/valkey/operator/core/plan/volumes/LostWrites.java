package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Quotas;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.EarlierDoubt;
import com.gomomento.valkey.operator.core.volume.Finding;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.core.volume.UnusedTime;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds out whether an unused volume has writes that the cluster lacks. It has the volume read unless its server had only copies. Such a reading
 * gives way to every recovery and every repair. A wrong answer costs a warning and no data, because the volume is kept either way.
 */
final class LostWrites {

    /** On a volume: when its last reading was given up, in seconds since 1970, and why. */
    private static final String FAILED_READING = Markers.PREFIX + "failed-reading";

    /** The notes that are about an earlier server, once another one runs on the volume. */
    static final List<String> NOTES = List.of(
            Finding.ANNOTATION, UnusedTime.ANNOTATION, FAILED_READING, EarlierDoubt.ANNOTATION, EarlierDoubt.CLEARED);

    private static final Duration RETRY = Duration.ofMinutes(2);
    private static final Duration RETRY_WITHOUT_ITS_NODE = Duration.ofHours(1);
    private static final Pattern TIED = Pattern.compile("(?i)volume('s)? node affinity");
    private static final Duration POLL = Duration.ofSeconds(2);

    /** With fewer shards, the other primaries are no majority. */
    private static final int FEWEST_SHARDS_TO_ELECT = 3;

    private LostWrites() {}

    /** Begins the readings, and returns the volumes whose readers must stay. Call it only while no shard has an outage. */
    static Set<String> read(Situation situation, Draft draft) {
        return situation.volumes().own().stream()
                .filter(volume -> situation.volumes().user(volume).isEmpty()
                        && !volume.terminating()
                        && !SkippedVolumes.has(volume, situation)
                        && withoutReading(volume, situation).isEmpty()
                        && advance(volume, situation, draft))
                .map(Volume::name)
                .collect(Collectors.toSet());
    }

    /** Returns true if the volume's reader is still needed. */
    private static boolean advance(Volume volume, Situation situation, Draft draft) {
        List<Member> due = situation.members().values().stream()
                .filter(member -> member.vitality() == Member.Vitality.PLANNED)
                .toList();
        Optional<VolumeReader> reader = VolumeReaders.current(volume, situation);
        if (reader.isEmpty()) {
            // A pod that is refused does not hold the reading up, because a quota of claims may refuse it until this
            // volume is gone.
            if (due.stream().allMatch(situation::blocked) && mayBegin(volume, situation)) {
                draft.actIfAllowed(VolumeReaders.read(volume, situation));
            }
            return false;
        }
        if (CandidateVolume.of(volume, situation).reading().isPresent()) {
            return true;
        }
        // A pod that can't start takes room in a quota, which the replacement of a lost pod may need.
        Optional<String> trouble = VolumeReaders.trouble(reader.get(), situation);
        if (trouble.isEmpty()
                && due.stream()
                        .flatMap(member -> situation.refusalOfPod(member).stream())
                        .anyMatch(Quotas::lackRoomForPod)) {
            trouble = reader.get().trouble().map(words -> "cannot start: " + words);
        }
        trouble.ifPresent(words ->
                draft.volumes().note(volume, FAILED_READING, situation.now().getEpochSecond() + " " + words));
        // A cluster at rest would not notice that the time is up.
        draft.wakeWithin(POLL);
        return trouble.isEmpty();
    }

    private static boolean mayBegin(Volume volume, Situation situation) {
        return !hasJustFailed(volume, situation)
                && situation.cluster().servedSlots().equals(SlotSet.ALL)
                && VolumeReaders.isFree(volume, situation)
                && !situation.volumes().readers().containsKey(volume.name());
    }

    private static boolean hasJustFailed(Volume volume, Situation situation) {
        String failure = VolumeNotes.text(volume, FAILED_READING);
        String failedAt = failure.split(" ", 2)[0];
        // Only a disk that several Kubernetes nodes of a zone can attach may be read before its own is back.
        boolean awaitsItsNode = TIED.matcher(failure).find()
                && LastPod.machine(volume, situation)
                        .filter(situation.inputs().surroundings()::isAway)
                        .isPresent();
        return Check.isDigits(failedAt, 15)
                && situation.isRecent(
                        Instant.ofEpochSecond(Long.parseLong(failedAt)),
                        awaitsItsNode ? RETRY_WITHOUT_ITS_NODE : RETRY);
    }

    /** True if a volume can't be read now, and waiting a moment will not help. */
    static boolean isOutOfReach(Volume volume, Situation situation) {
        return situation.volumes().user(volume).isPresent() || VolumeNotes.has(volume, FAILED_READING);
    }

    /** Returns the finding of a volume; empty if it has yet to be read, or likely has lost writes. */
    static Optional<Finding> of(CandidateVolume read, Situation situation) {
        return withoutReading(read.volume(), situation).or(() -> ofFiles(read, situation));
    }

    private static Optional<Finding> withoutReading(Volume volume, Situation situation) {
        if (Finding.of(volume).isPresent()) {
            return Finding.of(volume);
        }
        if (!volume.bound()
                || VolumeNotes.has(volume, VolumeNotesRule.BLANK)
                || LastServer.wasRetired(volume, situation)) {
            return Optional.of(Finding.RETIRED);
        }
        if (VolumeNotes.has(volume, EarlierDoubt.CLEARED)) {
            return Optional.of(Finding.COMPARED);
        }
        if (EarlierDoubt.isOpen(volume) || LastServer.mayHaveLed(volume, situation)) {
            return Optional.empty();
        }
        return Optional.of(VolumeNotes.position(volume).isEmpty() ? Finding.RETIRED : Finding.REPLICA);
    }

    private static Optional<Finding> ofFiles(CandidateVolume read, Situation situation) {
        if (read.reading().isEmpty()) {
            return Optional.empty();
        }
        Volume volume = read.volume();
        Reading files = read.reading().get();
        boolean planned = LastServer.hasEndedAsPlanned(volume, situation);
        if (files.state() == Reading.State.BLANK) {
            return Optional.of(planned || !VolumeNotesRule.hadData(volume) ? Finding.RETIRED : Finding.REPLICA);
        }
        if (EarlierDoubt.isOpen(volume)) {
            return EarlierDoubt.isConfirmed(volume, files, read.led())
                    ? Optional.empty()
                    : Optional.of(Finding.COMPARED);
        }
        if (!mayHaveServed(read, situation)) {
            // A power cut may have emptied the nodes.conf of a replica that was elected out of sight.
            boolean unknown = read.nodes().isEmpty()
                    && (LastServer.wasOutOfSight(volume) || read.position().isEmpty());
            return Optional.of(unknown ? Finding.INCONCLUSIVE : Finding.REPLICA);
        }
        Optional<SyncPoint.Received> received = SyncPoint.of(volume).flatMap(SyncPoint::received);
        if (!read.led() && read.nodes().isPresent() && (planned || hasCopiedSuccessor(read, received))) {
            // As a replica, it may have got writes that a later primary lacks.
            return Optional.of(
                    planned && LastServer.isSuccessorPrimary(volume, situation) ? Finding.RETIRED : Finding.REPLICA);
        }
        if (received.isEmpty() || files.growth().isEmpty()) {
            boolean drained =
                    read.led() && read.slots().isEmpty() && received.isEmpty() && !LastServer.wasOutOfSight(volume);
            return planned || drained ? Optional.of(Finding.INCONCLUSIVE) : Optional.empty();
        }
        // The operator ends a standalone primary only once its successor has every byte. Before any other promotion,
        // it has looked at the replica, and the comparison is exact.
        Finding ofHandover = situation.spec().isStandalone() ? Finding.RETIRED : Finding.INCONCLUSIVE;
        return switch (received.get().compare(files.growth().getAsLong())) {
            case HAS_ALL -> Optional.of(planned ? Finding.RETIRED : Finding.COMPARED);
            case LIKELY_HAS_ALL -> Optional.of(planned ? Finding.RETIRED : Finding.INCONCLUSIVE);
            case LIKELY_LACKS_SOME -> planned ? Optional.of(ofHandover) : Optional.empty();
            case LACKS_SOME -> Optional.empty();
        };
    }

    /** False if the notes and the files together show that a volume's server was never a primary with slots. */
    private static boolean mayHaveServed(CandidateVolume read, Situation situation) {
        Volume volume = read.volume();
        if (LastServer.hasLed(volume, situation) || (read.led() && !read.slots().isEmpty())) {
            return true;
        }
        // Most primaries can elect a replica behind a network partition. When the partition ends, that server gives up
        // its slots, and then follows a primary with a still higher epoch. So its role proves nothing, and only its
        // epoch can rule out the election.
        long highestOwnEpoch = read.led() ? read.epoch() : read.epoch() - 1;
        return LastServer.wasOutOfSight(volume)
                && (read.led() || situation.shards().size() >= FEWEST_SHARDS_TO_ELECT)
                && LastServer.position(volume, situation)
                        .filter(noted -> noted.role() == Role.REPLICA && noted.epoch() < highestOwnEpoch)
                        .isPresent();
    }

    /** A former primary becomes a replica as soon as a network partition ends, but its files have its own writes until a full sync replaces them. */
    private static boolean hasCopiedSuccessor(CandidateVolume read, Optional<SyncPoint.Received> received) {
        Reading files = read.reading().orElseThrow();
        return read.isComplete()
                && files.growth().isEmpty()
                && received.filter(its -> !files.baseWrittenAt().isBefore(its.at()))
                        .isPresent();
    }

    /** Notes what a start from {@code best} means for the shard's other volumes. None is skipped yet, because this start may fail. */
    static void noteStart(CandidateVolume best, Outage outage, Situation situation, Draft draft) {
        for (CandidateVolume other : outage.own()) {
            Volume volume = other.volume();
            boolean newer = other.epoch() > best.epoch() || (other.epoch() == best.epoch() && !best.led());
            if (other.led() && other.slots().intersects(best.slots()) && newer && !other.equals(best)) {
                // The shard goes back to before this server, so no earlier comparison holds.
                draft.volumes().note(volume, Finding.ANNOTATION, "");
                draft.volumes().note(volume, SyncPoint.ANNOTATION, "");
            } else if (!other.equals(best)
                    && !StrayVolumes.secondPrimaries(outage).contains(other)) {
                // When all pods are deleted, a primary hands over, and its successor ends before it is asked.
                boolean handedOver = best.led()
                        && !LastServer.mayHaveBeenCutOff(volume)
                        && SyncPoint.of(volume)
                                .filter(point -> point.received().isEmpty())
                                .isPresent();
                Finding.of(volume)
                        .or(() -> ofFiles(other, situation))
                        .or(() -> handedOver || FileEnds.isLevel(best, other, situation)
                                ? Optional.of(Finding.INCONCLUSIVE)
                                : Optional.empty())
                        .map(found -> found == Finding.RETIRED && !other.isBlank() ? Finding.REPLICA : found)
                        .map(found -> FileEnds.isAhead(other, best, situation) ? Finding.INCONCLUSIVE : found)
                        .ifPresent(found -> draft.volumes().note(volume, Finding.ANNOTATION, found.name()));
            }
        }
    }
}
