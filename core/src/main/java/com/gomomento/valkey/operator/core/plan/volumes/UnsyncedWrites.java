package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;

/** A power cut takes the last second from a primary's file. This finds the volume of a replica that had synced some of it. */
final class UnsyncedWrites {

    private UnsyncedWrites() {}

    /** Returns from where to count the growth of a replica's file. */
    static Optional<SyncPoint> since(Volume replica, Situation situation) {
        return id(replica)
                .flatMap(id ->
                        primary(replica, id, situation).flatMap(SyncPoint::of).flatMap(point -> point.ofReplica(id)));
    }

    /** True if the readings show that a replica's volume has writes that the volume of its primary lacks. */
    static boolean areOn(CandidateVolume replica, CandidateVolume primary, Situation situation) {
        Optional<NodeId> id = id(replica.volume());
        return id.isPresent()
                && SyncPoint.of(replica.volume()).isEmpty()
                && primary(replica.volume(), id.get(), situation).equals(Optional.of(primary.volume()))
                && growth(replica).isPresent()
                && growth(primary).isPresent()
                && SyncPoint.of(primary.volume())
                        .orElseThrow()
                        .isAhead(
                                id.get(),
                                growth(replica).getAsLong(),
                                growth(primary).getAsLong());
    }

    /** Returns the volume of the last primary with which the replica was in sync. */
    private static Optional<Volume> primary(Volume replica, NodeId id, Situation situation) {
        return situation.volumes().own().stream()
                .filter(volume -> volume.shard().equals(replica.shard())
                        && SyncPoint.of(volume)
                                .filter(point -> point.replicas().containsKey(id))
                                .isPresent())
                .max(Comparator.comparing(volume ->
                        VolumeNotes.position(volume).map(Position::epoch).orElse(0L)));
    }

    private static Optional<NodeId> id(Volume volume) {
        return VolumeNotes.position(volume).map(Position::id);
    }

    private static OptionalLong growth(CandidateVolume read) {
        return read.reading().map(Reading::growth).orElse(OptionalLong.empty());
    }
}
