package com.gomomento.valkey.operator.core.volume;

import com.gomomento.valkey.operator.core.model.Check;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The volumes that have a cluster's name in their labels, and the cluster's pods that read them.
 *
 * @param volumes by name
 * @param readers by the name of their volume
 * @param drawbacks by the name of the volume, for those whose storage is known to have one
 */
public record VolumeView(
        SortedMap<String, Volume> volumes,
        SortedMap<String, VolumeReader> readers,
        SortedMap<String, Drawback> drawbacks) {

    /** A cluster without volumes. */
    public static final VolumeView NONE = new VolumeView(new TreeMap<>(), new TreeMap<>());

    /** Copies the maps. */
    public VolumeView {
        volumes = Check.sortedCopy(volumes);
        readers = Check.sortedCopy(readers);
        drawbacks = Check.sortedCopy(drawbacks);
    }

    /** Creates a view that knows of no drawback. */
    public VolumeView(SortedMap<String, Volume> volumes, SortedMap<String, VolumeReader> readers) {
        this(volumes, readers, new TreeMap<>());
    }

    /** Why some storage does not suit an operator that gives each new pod a new claim. */
    public enum Drawback {
        /** No provisioner has made the PersistentVolume, so none may make the next. */
        MADE_BY_HAND,
        /** The StorageClass has {@code reclaimPolicy: Retain}, so the disk outlives its claim. */
        RETAINED
    }
}
