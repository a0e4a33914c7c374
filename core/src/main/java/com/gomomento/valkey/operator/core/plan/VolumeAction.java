package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** A write to a PersistentVolumeClaim, or to the pod that reads one. New claims come with {@link KubernetesAction.CreateMember}. */
public sealed interface VolumeAction extends Action {

    /**
     * Set annotations, and say whether Kubernetes deletes the volume with the cluster. If the volume has changed since it was seen, the
     * result is {@code AlreadyDone}, and the next observation shows it. That holds for {@link Grow} and {@link Delete}, too.
     *
     * @param annotations to set; all others stay
     */
    record Mark(Volume volume, SortedMap<String, String> annotations, boolean owned) implements VolumeAction {

        /** Copies the map. */
        public Mark {
            annotations = Check.sortedCopy(annotations);
        }

        @Override
        public String key() {
            return "mark PersistentVolumeClaim " + volume.name();
        }
    }

    /** Ask for a larger size, and note the time in {@link VolumeNotes#RESIZED_AT}. The API server refuses it unless the StorageClass allows it. */
    record Grow(Volume volume, String size, Instant at) implements VolumeAction {

        @Override
        public String key() {
            return key(volume.name(), size);
        }

        /** Returns the key of this action for a volume and a size. */
        public static String key(String volume, String size) {
            return "expand PersistentVolumeClaim " + volume + " to " + size;
        }
    }

    /**
     * Delete a volume with its data.
     *
     * @param witnesses the primaries that have newer data. They are asked once more just before.
     */
    record Delete(Volume volume, List<NodeName> witnesses) implements VolumeAction {

        /** Copies the list. */
        public Delete {
            witnesses = List.copyOf(witnesses);
        }

        @Override
        public String key() {
            return "delete PersistentVolumeClaim " + volume.name();
        }
    }

    /**
     * Create the pod that reads a volume. It may run wherever {@code placement} lets members run.
     *
     * @param volume a claim, or the stand-in of a {@linkplain VolumeReader#isTrial trial}
     * @param serverSize what each server asks for. The pod takes the same if its namespace refuses the usual size.
     * @param since from where it counts the growth of the append-only file
     */
    record Read(Volume volume, Placement placement, Optional<Resources> serverSize, Optional<SyncPoint> since)
            implements VolumeAction {

        /** Creates the action without the size of the servers, and without a sync point. */
        public Read(Volume volume, Placement placement) {
            this(volume, placement, Optional.empty(), Optional.empty());
        }

        @Override
        public String key() {
            String pod = VolumeReader.nameOf(volume.name());
            if (VolumeReader.isTrial(volume.name())) {
                // By this key, a backup does not give way to it under a quota.
                return "try pod " + pod;
            }
            return "create pod " + pod;
        }
    }

    /** Delete such a pod at once, if it still has its UID. */
    record DeleteReader(VolumeReader reader) implements VolumeAction {

        @Override
        public String key() {
            return "delete pod " + VolumeReader.nameOf(reader.volume());
        }
    }
}
