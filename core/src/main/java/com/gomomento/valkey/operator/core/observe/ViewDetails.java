package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import java.util.Objects;
import java.util.Optional;

/** Further objects that a cluster owns. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class ViewDetails {

    /** The adapter supports none of these objects. */
    public static final ViewDetails NONE = new ViewDetails(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false);

    private final Optional<ClientObjects> clientObjects;
    private final Optional<BackupView> backups;
    private final Optional<VolumeView> volumes;
    private final Optional<ObjectView> objects;
    private final Optional<String> readerImage;
    private final boolean onlyOperator;

    private ViewDetails(
            Optional<ClientObjects> clientObjects,
            Optional<BackupView> backups,
            Optional<VolumeView> volumes,
            Optional<ObjectView> objects,
            Optional<String> readerImage,
            boolean onlyOperator) {
        this.clientObjects = clientObjects;
        this.backups = backups;
        this.volumes = volumes;
        this.objects = objects;
        this.readerImage = readerImage;
        this.onlyOperator = onlyOperator;
    }

    /** Returns the objects by which clients find the cluster; empty if the adapter can't write such objects. */
    public Optional<ClientObjects> clientObjects() {
        return clientObjects;
    }

    /** Returns a copy with another {@link #clientObjects}. */
    public ViewDetails withClientObjects(Optional<ClientObjects> other) {
        return new ViewDetails(other, backups, volumes, objects, readerImage, onlyOperator);
    }

    /** Returns the cluster's ValkeyBackups and movers; empty if the adapter can't read them. */
    public Optional<BackupView> backups() {
        return backups;
    }

    /** Returns a copy with another {@link #backups}. */
    public ViewDetails withBackups(Optional<BackupView> other) {
        return new ViewDetails(clientObjects, other, volumes, objects, readerImage, onlyOperator);
    }

    /** Returns the cluster's volumes; empty if the adapter can't list them. */
    public Optional<VolumeView> volumes() {
        return volumes;
    }

    /** Returns a copy with another {@link #volumes}. */
    public ViewDetails withVolumes(Optional<VolumeView> other) {
        return new ViewDetails(clientObjects, backups, other, objects, readerImage, onlyOperator);
    }

    /** Returns the labels of the cluster's objects, and what an earlier cluster has left; empty if the adapter can't write those. */
    public Optional<ObjectView> objects() {
        return objects;
    }

    /** Returns a copy with another {@link #objects}. */
    public ViewDetails withObjects(Optional<ObjectView> other) {
        return new ViewDetails(clientObjects, backups, volumes, other, readerImage, onlyOperator);
    }

    /** Returns the image of the pods that read volumes; empty if it is unknown, or if the adapter runs no {@linkplain VolumeReader#isTrial trial} of it. */
    public Optional<String> readerImage() {
        return readerImage;
    }

    /** Returns a copy with another {@link #readerImage}. */
    public ViewDetails withReaderImage(Optional<String> other) {
        return new ViewDetails(clientObjects, backups, volumes, objects, other, onlyOperator);
    }

    /** True if it is known that no second operator runs. */
    public boolean onlyOperator() {
        return onlyOperator;
    }

    /** Returns a copy with another {@link #onlyOperator}. */
    public ViewDetails withOnlyOperator(boolean other) {
        return new ViewDetails(clientObjects, backups, volumes, objects, readerImage, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ViewDetails that
                && clientObjects.equals(that.clientObjects)
                && backups.equals(that.backups)
                && volumes.equals(that.volumes)
                && objects.equals(that.objects)
                && readerImage.equals(that.readerImage)
                && onlyOperator == that.onlyOperator;
    }

    @Override
    public int hashCode() {
        return Objects.hash(clientObjects, backups, volumes, objects, readerImage, onlyOperator);
    }

    @Override
    public String toString() {
        return "ViewDetails[clientObjects=" + clientObjects + ", backups=" + backups + ", volumes=" + volumes
                + ", objects=" + objects + ", readerImage=" + readerImage + ", onlyOperator=" + onlyOperator + "]";
    }
}
