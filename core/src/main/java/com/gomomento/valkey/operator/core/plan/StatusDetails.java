package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.access.Validity;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.StoredSpec;
import com.gomomento.valkey.operator.core.volume.UnusedVolume;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The optional parts of the status of a ValkeyCluster. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class StatusDetails {

    /** Has none of the parts. */
    public static final StatusDetails NONE = new StatusDetails(new Values());

    private final Values values;

    private StatusDetails(Values values) {
        this.values = values;
    }

    /** Only {@link #with} changes an instance, and only before anybody else can see it. */
    private static final class Values {
        Optional<ExternalAddress> external = Optional.empty();
        Optional<BackupSummary> backup = Optional.empty();
        Optional<Fill> fill = Optional.empty();
        Optional<Validity> certificate = Optional.empty();
        Optional<AppliedConfig> config = Optional.empty();
        Optional<StoredSpec> specInForce = Optional.empty();
        Optional<RestoreRequest> restoreRequest = Optional.empty();
        Optional<String> binding = Optional.empty();
        List<UnusedVolume> unusedVolumes = List.of();

        Values copy() {
            Values copy = new Values();
            copy.external = external;
            copy.backup = backup;
            copy.fill = fill;
            copy.certificate = certificate;
            copy.config = config;
            copy.specInForce = specInForce;
            copy.restoreRequest = restoreRequest;
            copy.binding = binding;
            copy.unusedVolumes = unusedVolumes;
            return copy;
        }

        List<Object> all() {
            return List.of(
                    external, backup, fill, certificate, config, specInForce, restoreRequest, binding, unusedVolumes);
        }
    }

    private StatusDetails with(Consumer<Values> change) {
        Values copy = values.copy();
        change.accept(copy);
        return new StatusDetails(copy);
    }

    /** Returns {@code status.external}; empty while no Service can be reached from outside of Kubernetes. */
    public Optional<ExternalAddress> external() {
        return values.external;
    }

    /** Returns a copy with another value of {@link #external}. */
    public StatusDetails withExternal(Optional<ExternalAddress> other) {
        return with(copy -> copy.external = other);
    }

    /** Returns {@code status.backup}; empty if the cluster has nothing to do with backups. */
    public Optional<BackupSummary> backup() {
        return values.backup;
    }

    /** Returns a copy with another value of {@link #backup}. */
    public StatusDetails withBackup(Optional<BackupSummary> other) {
        return with(copy -> copy.backup = other);
    }

    /** Returns the last restore or import; empty if there was none. */
    public Optional<Fill> fill() {
        return values.fill;
    }

    /** Returns a copy with another value of {@link #fill}. */
    public StatusDetails withFill(Optional<Fill> other) {
        return with(copy -> copy.fill = other);
    }

    /** Returns {@code status.certificate}: of the certificates in use and their CAs, the one that expires first. */
    public Optional<Validity> certificate() {
        return values.certificate;
    }

    /** Returns a copy with another value of {@link #certificate}. */
    public StatusDetails withCertificate(Optional<Validity> other) {
        return with(copy -> copy.certificate = other);
    }

    /** Returns {@code status.config}; empty if the cluster takes part in no rollouts. */
    public Optional<AppliedConfig> config() {
        return values.config;
    }

    /** Returns a copy with another value of {@link #config}. */
    public StatusDetails withConfig(Optional<AppliedConfig> other) {
        return with(copy -> copy.config = other);
    }

    /** Returns {@code status.specInForce}; empty until the cluster has had a valid spec under an operator that stores it. */
    public Optional<StoredSpec> specInForce() {
        return values.specInForce;
    }

    /** Returns a copy with another value of {@link #specInForce}. */
    public StatusDetails withSpecInForce(Optional<StoredSpec> other) {
        return with(copy -> copy.specInForce = other);
    }

    /** Returns {@code status.restoreRequest}; empty if no restore into the running cluster was ever asked for. */
    public Optional<RestoreRequest> restoreRequest() {
        return values.restoreRequest;
    }

    /** Returns a copy with another value of {@link #restoreRequest}. */
    public StatusDetails withRestoreRequest(Optional<RestoreRequest> other) {
        return with(copy -> copy.restoreRequest = other);
    }

    /** Returns {@code status.binding.name}; empty while the cluster has no Secret for applications. */
    public Optional<String> binding() {
        return values.binding;
    }

    /** Returns a copy with another value of {@link #binding}. */
    public StatusDetails withBinding(Optional<String> other) {
        return with(copy -> copy.binding = other);
    }

    /** Returns {@code status.unusedVolumes}. */
    public List<UnusedVolume> unusedVolumes() {
        return values.unusedVolumes;
    }

    /** Returns a copy with other {@link #unusedVolumes}. */
    public StatusDetails withUnusedVolumes(List<UnusedVolume> others) {
        return with(copy -> copy.unusedVolumes = List.copyOf(others));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof StatusDetails that && values.all().equals(that.values.all());
    }

    @Override
    public int hashCode() {
        return values.all().hashCode();
    }

    @Override
    public String toString() {
        return "StatusDetails" + values.all();
    }
}
