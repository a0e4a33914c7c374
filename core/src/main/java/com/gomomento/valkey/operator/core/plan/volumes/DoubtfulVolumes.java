package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Has the unused volumes with an open {@link Doubt} read. Such a reading gives way to every recovery and every repair. */
final class DoubtfulVolumes {

    /** On a volume: when its last reading was given up, in seconds since 1970, and why. */
    static final String FAILED_READING = Markers.PREFIX + "failed-reading";

    private static final Duration RETRY = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofSeconds(2);

    private DoubtfulVolumes() {}

    /** Begins and judges the readings, and returns the volumes whose readers must stay. Call it only while no shard has an outage. */
    static Set<String> read(SkippedVolumes skipped, Situation situation, Draft draft) {
        Set<String> beingRead = new HashSet<>();
        for (Volume volume : situation.cluster().volumes().own()) {
            boolean due = situation.cluster().volumes().user(volume).isEmpty()
                    && !volume.terminating()
                    && !skipped.has(volume)
                    && Doubt.noted(volume).isPresent()
                    && Doubt.isOpen(volume, situation);
            if (due && advance(volume, situation, draft)) {
                beingRead.add(volume.name());
            }
        }
        return beingRead;
    }

    /** Returns true if the volume's reader is still needed. */
    private static boolean advance(Volume volume, Situation situation, Draft draft) {
        Optional<VolumeReader> reader = VolumeReaders.current(volume, situation);
        if (reader.isEmpty()) {
            if (mayBegin(volume, situation)) {
                draft.actIfAllowed(VolumeReaders.read(volume, situation));
            }
            return false;
        }
        if (CandidateVolume.of(volume, situation).reading().isPresent()) {
            if (!hasLostWrites(volume, situation)) {
                draft.volumes().note(volume, Doubt.CLEAN, "true");
            }
            return true;
        }
        // A pod that can't start takes room in a quota, which the replacement of a lost pod may need.
        Optional<String> trouble = VolumeReaders.trouble(reader.get(), situation)
                .or(() -> anyPodIsRefused(situation)
                        ? reader.get().trouble().map(words -> "cannot start: " + words)
                        : Optional.empty());
        if (trouble.isPresent()) {
            draft.volumes().note(volume, FAILED_READING, situation.now().getEpochSecond() + " " + trouble.get());
        }
        // A cluster at rest would not notice that the time is up.
        draft.wakeWithin(POLL);
        return trouble.isEmpty();
    }

    /** A pod that is refused does not hold the reading up, because a quota of claims may refuse it until this volume is gone. */
    private static boolean mayBegin(Volume volume, Situation situation) {
        boolean podIsDue = situation.members().values().stream()
                .anyMatch(member -> member.vitality() == Member.Vitality.PLANNED && !situation.blocked(member));
        String failedAt = VolumeNotes.text(volume, FAILED_READING).split(" ", 2)[0];
        boolean pauses = Check.isDigits(failedAt, 15)
                && situation.isRecent(Instant.ofEpochSecond(Long.parseLong(failedAt)), RETRY);
        return !podIsDue
                && !pauses
                && situation.cluster().servedSlots().equals(SlotSet.ALL)
                && VolumeReaders.isFree(volume, situation)
                && !situation.cluster().volumes().readers().containsKey(volume.name());
    }

    private static boolean anyPodIsRefused(Situation situation) {
        return situation.members().values().stream()
                .anyMatch(member -> member.vitality() == Member.Vitality.PLANNED && situation.blocked(member));
    }

    /** True if a volume was read, and its files confirm its doubt. */
    static boolean hasLostWrites(Volume volume, Situation situation) {
        CandidateVolume read = CandidateVolume.of(volume, situation);
        return read.reading().isPresent()
                && Doubt.noted(volume)
                        .filter(doubt -> doubt.isConfirmedBy(read, situation))
                        .isPresent();
    }

    /** Returns why a volume can't be read, as a clause; empty while that is only a matter of moments. */
    static Optional<String> trouble(Volume volume, Situation situation) {
        Optional<Member> user = situation.cluster().volumes().user(volume);
        if (user.isPresent()) {
            return Optional.of("pod " + user.get().name() + " is not known to have stopped");
        }
        String failed = VolumeNotes.text(volume, FAILED_READING);
        return failed.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "pod " + VolumeReader.nameOf(volume.name()) + " " + failed.substring(failed.indexOf(' ') + 1));
    }

    /**
     * Notes that a shard goes on with the data of {@code best}. Each of its other volumes may have more, because the choice rests on notes
     * and epochs, which are wrong when a server has done something out of sight. None is skipped yet, because this start may fail.
     */
    static void noteStart(CandidateVolume best, Outage outage, Situation situation, Draft draft) {
        Instant lastWrite = best.reading().orElseThrow().writtenAt();
        // If no operator has seen its election, no note says since when it has missed the writes of the old primary.
        boolean electedUnseen = best.led()
                && !ServerEnds.hasLed(best.volume(), situation)
                && VolumeNotes.standing(best.volume()) != VolumeNotes.Standing.HEIR;
        List<CandidateVolume> startLater = StrayVolumes.secondPrimaries(outage);

        for (CandidateVolume other : outage.own()) {
            boolean settled =
                    other.reading().isEmpty() && other.isSuperseded() && !Doubt.isOpen(other.volume(), situation);
            if (other.equals(best) || startLater.contains(other) || settled) {
                continue;
            }
            Doubt.Was was = ServerEnds.hasLed(other.volume(), situation) ? Doubt.Was.PRIMARY : Doubt.Was.REPLICA;
            Doubt doubt = Doubt.noted(other.volume())
                    .orElse(Doubt.of(lastWrite, was, 0, other.volume(), situation))
                    .lostBy(situation.now())
                    .noLaterThan(lastWrite);
            if (best.led() && other.epoch() == best.epoch() && !electedUnseen) {
                doubt = doubt.besidePrimaryOf(best.epoch());
            }
            // A successor's writes are missing from an older primary's volume, even if that was written to later.
            boolean succeeded = other.led() && other.slots().intersects(best.slots()) && other.epoch() > best.epoch();
            if (succeeded) {
                doubt = doubt.noLaterThan(Doubt.EVER);
            } else if (electedUnseen
                    && doubt.was() == Doubt.Was.PRIMARY
                    && !doubt.since().isBefore(lastWrite)) {
                doubt = doubt.noLaterThan(lastContact(best, other));
            }
            boolean clean = other.reading().isPresent() && !doubt.isConfirmedBy(other, situation);
            draft.volumes().note(other.volume(), Doubt.ANNOTATION, doubt.text());
            draft.volumes().note(other.volume(), Doubt.CLEAN, clean ? "true" : "");
        }
    }

    /**
     * Returns the time up to which a successor has heard its old primary. When all pods are deleted, a primary hands over and ends, and its
     * successor ends a moment later. Only the successor's {@code nodes.conf} tells that from an election behind a network partition. It tells
     * nothing once the old primary has come back as a replica, because the pings were answered again.
     */
    private static Instant lastContact(CandidateVolume successor, CandidateVolume old) {
        return successor
                .nodes()
                .flatMap(nodes ->
                        old.position().map(position -> nodes.lastContacts().get(position.id())))
                .orElse(Doubt.EVER);
    }
}
