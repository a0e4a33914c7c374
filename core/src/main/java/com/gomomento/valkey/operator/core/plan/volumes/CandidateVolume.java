package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A volume from which a shard could start.
 *
 * @param reading what its files say, if they were read after its last server had ended
 * @param position that server's role, epoch and slots: from its own files if they have them, and otherwise as the operator last saw them
 */
record CandidateVolume(Volume volume, Optional<Reading> reading, Optional<Position> position, boolean skipped) {

    /**
     * Orders volumes that were read, the best last. An outdated volume has an epoch that is newer than its data, so the state comes first. A
     * note outranks an epoch only where the files have none.
     */
    static final Comparator<CandidateVolume> BY_DATA = Comparator.comparing(
                    (CandidateVolume candidate) -> candidate.state().orElseThrow())
            .thenComparing(candidate -> candidate.nodes().isPresent() || !candidate.isSuperseded())
            .thenComparingLong(CandidateVolume::epoch)
            .thenComparing(CandidateVolume::led)
            .thenComparing(candidate -> candidate.reading().orElseThrow().writtenAt())
            .thenComparing(candidate -> candidate.volume().name());

    static CandidateVolume of(Volume volume, Situation situation) {
        Optional<Reading> reading = VolumeReaders.current(volume, situation)
                .flatMap(VolumeReader::result)
                .flatMap(Reading::parse);
        // A replica may be elected just before a power cut, so that no operator notes it. If the note on the claim came
        // first, its volume would rank below that of the old primary, and the shard would start without the writes
        // since the election.
        Optional<Position> position = reading.flatMap(Reading::nodes)
                .map(Reading.Nodes::position)
                .or(() -> LastServer.position(volume, situation));
        return new CandidateVolume(volume, reading, position, SkippedVolumes.has(volume, situation));
    }

    /** Returns how complete the data is; empty if the volume was not read. The empty volume of a primary that never had a write is complete. */
    Optional<Reading.State> state() {
        // If a wiped disk counted as complete, it could outrank the volume of a replica. The shard would then start
        // empty, and nothing would report the loss.
        return reading.map(files -> files.state() == Reading.State.BLANK
                        && VolumeNotes.has(volume, VolumeNotes.COMPLETE)
                        && !hasLostItsFiles(files)
                ? Reading.State.COMPLETE
                : files.state());
    }

    /** True if there is no append-only file at all. A local disk was wiped, or a backup tool has restored the claim without its data. */
    private static boolean hasLostItsFiles(Reading files) {
        return files.writtenAt().equals(Instant.EPOCH);
    }

    /** True if it was read, and never had data. */
    boolean isBlank() {
        return state().equals(Optional.of(Reading.State.BLANK));
    }

    /** True if a server has run on it, and no reading has found its files blank. */
    boolean mayHaveKeys() {
        return reading.map(files -> files.state() != Reading.State.BLANK)
                .orElse(VolumeNotes.has(volume, VolumeNotes.POSITION)
                        && !VolumeNotes.has(volume, VolumeNotesRule.BLANK));
    }

    boolean isComplete() {
        return state().equals(Optional.of(Reading.State.COMPLETE));
    }

    /** True if a server can start on it, and gets data. */
    boolean isUsable() {
        return state().filter(state -> state == Reading.State.COMPLETE || state == Reading.State.OUTDATED)
                .isPresent();
    }

    /** True if it may have data, but no server can start on it now. */
    boolean isOutOfReach() {
        return state().map(Reading.State.DAMAGED::equals).orElse(true);
    }

    /** True if it has all that the shard's last primary had synced, unless another volume's server was promoted later. */
    boolean isOfPrimary() {
        return isComplete() && led() && !isSuperseded();
    }

    boolean isSuperseded() {
        return VolumeNotes.standing(volume) == VolumeNotes.Standing.SUPERSEDED && !outgrewItsNote();
    }

    /** True if its server was promoted after the operator had called it superseded. A server can outlive its pod. */
    boolean outgrewItsNote() {
        return VolumeNotes.standing(volume) == VolumeNotes.Standing.SUPERSEDED
                && led()
                && !slots().isEmpty()
                && VolumeNotes.position(volume)
                        .filter(noted -> noted.epoch() >= epoch())
                        .isEmpty();
    }

    /** True if its server was a primary. */
    boolean led() {
        return position.filter(known -> known.role() == Role.PRIMARY).isPresent();
    }

    long epoch() {
        return position.map(Position::epoch).orElse(0L);
    }

    SlotSet slots() {
        return position.map(Position::slots).orElse(SlotSet.EMPTY);
    }

    Optional<Reading.Nodes> nodes() {
        return reading.flatMap(Reading::nodes);
    }

    List<OpenSlot> openSlots() {
        return nodes().map(Reading.Nodes::openSlots).orElse(List.of());
    }
}
