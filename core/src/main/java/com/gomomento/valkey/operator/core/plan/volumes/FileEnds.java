package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.Optional;
import java.util.OptionalLong;

/** Compares the files of a primary and its replica after both have ended. Each reader counts from the primary's {@link SyncPoint}. */
final class FileEnds {

    private FileEnds() {}

    /** Returns from where to count the growth of a replica's file. */
    static Optional<SyncPoint> since(Volume replica, Situation situation) {
        return id(replica)
                .flatMap(id ->
                        primary(replica, id, situation).flatMap(SyncPoint::of).flatMap(point -> point.ofReplica(id)));
    }

    /** True if a replica has synced writes that a power cut has taken from the file of its primary. */
    static boolean isAhead(CandidateVolume replica, CandidateVolume primary, Situation situation) {
        return lead(replica, primary, situation).filter(bytes -> bytes > 0).isPresent();
    }

    /** True if both files end at the same place, as they do after a primary has handed over and its successor has taken no write. */
    static boolean isLevel(CandidateVolume replica, CandidateVolume primary, Situation situation) {
        return lead(replica, primary, situation).equals(Optional.of(0L));
    }

    private static Optional<Long> lead(CandidateVolume replica, CandidateVolume primary, Situation situation) {
        if (SyncPoint.of(replica.volume()).isPresent()
                || growth(replica).isEmpty()
                || growth(primary).isEmpty()) {
            return Optional.empty();
        }
        return id(replica.volume())
                .filter(id -> primary(replica.volume(), id, situation).equals(Optional.of(primary.volume())))
                .map(id -> SyncPoint.of(primary.volume())
                        .orElseThrow()
                        .lead(id, growth(replica).getAsLong(), growth(primary).getAsLong()));
    }

    /** Returns the volume of the last primary with which the replica was in sync. */
    private static Optional<Volume> primary(Volume replica, NodeId id, Situation situation) {
        return situation.volumes().own().stream()
                .filter(volume -> volume.shard().equals(replica.shard())
                        && SyncPoint.of(volume)
                                .filter(point -> point.replicas().containsKey(id))
                                .isPresent())
                .max(VolumeNotes.BY_EPOCH);
    }

    private static Optional<NodeId> id(Volume volume) {
        return VolumeNotes.position(volume).map(Position::id);
    }

    private static OptionalLong growth(CandidateVolume read) {
        return read.reading().map(Reading::growth).orElse(OptionalLong.empty());
    }
}
