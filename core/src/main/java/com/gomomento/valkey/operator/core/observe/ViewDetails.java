package com.gomomento.valkey.operator.core.observe;

import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import com.gomomento.valkey.operator.core.volume.VolumeView;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Further objects that a cluster owns. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class ViewDetails {

    /** The adapter supports none of these objects. */
    public static final ViewDetails NONE = new ViewDetails(new Values());

    private final Values values;

    private ViewDetails(Values values) {
        this.values = values;
    }

    /** Only {@link #with} changes an instance, and only before anybody else can see it. */
    private static final class Values {
        Optional<ClientObjects> clientObjects = Optional.empty();
        Optional<BackupView> backups = Optional.empty();
        Optional<VolumeView> volumes = Optional.empty();
        Optional<ObjectView> objects = Optional.empty();
        Optional<String> readerImage = Optional.empty();
        boolean onlyOperator = false;
        Optional<Catalog.Secret> binding = Optional.empty();
        boolean ownsPassword = false;
        List<NodeName> shutDown = List.of();
        List<String> sharedServices = List.of();
        List<String> takenServices = List.of();

        Values copy() {
            Values copy = new Values();
            copy.clientObjects = clientObjects;
            copy.backups = backups;
            copy.volumes = volumes;
            copy.objects = objects;
            copy.readerImage = readerImage;
            copy.onlyOperator = onlyOperator;
            copy.binding = binding;
            copy.ownsPassword = ownsPassword;
            copy.shutDown = shutDown;
            copy.sharedServices = sharedServices;
            copy.takenServices = takenServices;
            return copy;
        }

        List<Object> all() {
            return List.of(
                    clientObjects,
                    backups,
                    volumes,
                    objects,
                    readerImage,
                    onlyOperator,
                    binding,
                    ownsPassword,
                    shutDown,
                    sharedServices,
                    takenServices);
        }
    }

    private ViewDetails with(Consumer<Values> change) {
        Values copy = values.copy();
        change.accept(copy);
        return new ViewDetails(copy);
    }

    /** Returns the objects by which clients find the cluster; empty if the adapter can't write such objects. */
    public Optional<ClientObjects> clientObjects() {
        return values.clientObjects;
    }

    /** Returns a copy with another value of {@link #clientObjects}. */
    public ViewDetails withClientObjects(Optional<ClientObjects> other) {
        return with(copy -> copy.clientObjects = other);
    }

    /** Returns the cluster's ValkeyBackups and movers; empty if the adapter can't read them. */
    public Optional<BackupView> backups() {
        return values.backups;
    }

    /** Returns a copy with another value of {@link #backups}. */
    public ViewDetails withBackups(Optional<BackupView> other) {
        return with(copy -> copy.backups = other);
    }

    /** Returns the cluster's volumes; empty if the adapter can't list them. */
    public Optional<VolumeView> volumes() {
        return values.volumes;
    }

    /** Returns a copy with another value of {@link #volumes}. */
    public ViewDetails withVolumes(Optional<VolumeView> other) {
        return with(copy -> copy.volumes = other);
    }

    /** Returns the labels of the cluster's objects, and what an earlier cluster has left; empty if the adapter can't write those. */
    public Optional<ObjectView> objects() {
        return values.objects;
    }

    /** Returns a copy with another value of {@link #objects}. */
    public ViewDetails withObjects(Optional<ObjectView> other) {
        return with(copy -> copy.objects = other);
    }

    /** Returns the image of the pods that read volumes; empty if it is unknown, or if the adapter runs no {@linkplain VolumeReader#isTrial trial} of it. */
    public Optional<String> readerImage() {
        return values.readerImage;
    }

    /** Returns a copy with another value of {@link #readerImage}. */
    public ViewDetails withReaderImage(Optional<String> other) {
        return with(copy -> copy.readerImage = other);
    }

    /** True if it is known that no second operator runs. */
    public boolean onlyOperator() {
        return values.onlyOperator;
    }

    /** Returns a copy with another value of {@link #onlyOperator}. */
    public ViewDetails withOnlyOperator(boolean other) {
        return with(copy -> copy.onlyOperator = other);
    }

    /** Returns the data of the Secret for applications, if the cluster owns one. */
    public Optional<Catalog.Secret> binding() {
        return values.binding;
    }

    /** Returns a copy with another value of {@link #binding}. */
    public ViewDetails withBinding(Optional<Catalog.Secret> other) {
        return with(copy -> copy.binding = other);
    }

    /** True if the cluster owns the Secret with its generated password, so that both are deleted together. */
    public boolean ownsPassword() {
        return values.ownsPassword;
    }

    /** Returns a copy with another value of {@link #ownsPassword}. */
    public ViewDetails withOwnsPassword(boolean other) {
        return with(copy -> copy.ownsPassword = other);
    }

    /** Returns the members whose pods were seen to {@linkplain PodView#hasShutDown shut down}. A pod shows that only for a moment before it is gone. */
    public List<NodeName> shutDown() {
        return values.shutDown;
    }

    /** Returns a copy with another value of {@link #shutDown}. */
    public ViewDetails withShutDown(List<NodeName> other) {
        return with(copy -> copy.shutDown = List.copyOf(other));
    }

    /** Returns the Services that would send the clients of other servers to new pods of this cluster. An adapter looks only before the first pod exists. */
    public List<String> sharedServices() {
        return values.sharedServices;
    }

    /** Returns a copy with another value of {@link #sharedServices}. */
    public ViewDetails withSharedServices(List<String> other) {
        return with(copy -> copy.sharedServices = List.copyOf(other));
    }

    /**
     * Returns the names of the cluster's Services that belong to somebody else. An adapter looks only for a cluster with {@code spec.bootstrap}.
     * It must keep the cluster's EndpointSlices apart from these Services.
     */
    public List<String> takenServices() {
        return values.takenServices;
    }

    /** Returns a copy with another value of {@link #takenServices}. */
    public ViewDetails withTakenServices(List<String> other) {
        return with(copy -> copy.takenServices = List.copyOf(other));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ViewDetails that && values.all().equals(that.values.all());
    }

    @Override
    public int hashCode() {
        return values.all().hashCode();
    }

    @Override
    public String toString() {
        return "ViewDetails" + values.all();
    }
}
