package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverResources;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.objects.Conventions;
import com.gomomento.valkey.operator.core.volume.Storage;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** Further fields of a ValkeyCluster. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class DeclarationDetails {

    /** All fields have their defaults. */
    public static final DeclarationDetails NONE = new DeclarationDetails(
            Reach.DEFAULT,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Conventions.NONE,
            MoverResources.NONE,
            Map.of(),
            FailoverPolicy.DEFAULT);

    private final Reach reach;
    private final Optional<BackupSpec> backup;
    private final Optional<Bootstrap> bootstrap;
    private final Optional<Storage> storage;
    private final Optional<CaSource> caSource;
    private final Conventions conventions;
    private final MoverResources moverResources;
    private final Map<String, String> moverAnnotations;
    private final FailoverPolicy failover;

    private DeclarationDetails(
            Reach reach,
            Optional<BackupSpec> backup,
            Optional<Bootstrap> bootstrap,
            Optional<Storage> storage,
            Optional<CaSource> caSource,
            Conventions conventions,
            MoverResources moverResources,
            Map<String, String> moverAnnotations,
            FailoverPolicy failover) {
        this.failover = failover;
        this.moverResources = moverResources;
        this.moverAnnotations = moverAnnotations;
        this.conventions = conventions;
        this.reach = reach;
        this.backup = backup;
        this.bootstrap = bootstrap;
        this.storage = storage;
        this.caSource = caSource;
    }

    /** Returns {@code spec.mode}, {@code spec.service} and {@code spec.external}. */
    public Reach reach() {
        return reach;
    }

    /** Returns a copy with another {@link #reach}. */
    public DeclarationDetails withReach(Reach other) {
        return new DeclarationDetails(
                other, backup, bootstrap, storage, caSource, conventions, moverResources, moverAnnotations, failover);
    }

    /** Returns {@code spec.backup}. */
    public Optional<BackupSpec> backup() {
        return backup;
    }

    /** Returns a copy with another {@link #backup}. */
    public DeclarationDetails withBackup(Optional<BackupSpec> other) {
        return new DeclarationDetails(
                reach, other, bootstrap, storage, caSource, conventions, moverResources, moverAnnotations, failover);
    }

    /** Returns {@code spec.bootstrap}. */
    public Optional<Bootstrap> bootstrap() {
        return bootstrap;
    }

    /** Returns a copy with another {@link #bootstrap}. */
    public DeclarationDetails withBootstrap(Optional<Bootstrap> other) {
        return new DeclarationDetails(
                reach, backup, other, storage, caSource, conventions, moverResources, moverAnnotations, failover);
    }

    /** Returns {@code spec.storage}. */
    public Optional<Storage> storage() {
        return storage;
    }

    /** Returns a copy with another {@link #storage}. */
    public DeclarationDetails withStorage(Optional<Storage> other) {
        return new DeclarationDetails(
                reach, backup, bootstrap, other, caSource, conventions, moverResources, moverAnnotations, failover);
    }

    /** Returns {@code spec.tls.caSecretRef} or {@code spec.tls.caConfigMapRef}. */
    public Optional<CaSource> caSource() {
        return caSource;
    }

    /** Returns a copy with another {@link #caSource}. */
    public DeclarationDetails withCaSource(Optional<CaSource> other) {
        return new DeclarationDetails(
                reach, backup, bootstrap, storage, other, conventions, moverResources, moverAnnotations, failover);
    }

    /** Returns {@code spec.commonLabels}, {@code spec.commonAnnotations} and {@code spec.serviceAccountName}. */
    public Conventions conventions() {
        return conventions;
    }

    /** Returns a copy with another {@link #conventions}. */
    public DeclarationDetails withConventions(Conventions other) {
        return new DeclarationDetails(
                reach, backup, bootstrap, storage, caSource, other, moverResources, moverAnnotations, failover);
    }

    /** Returns {@code spec.mover.resources}. */
    public MoverResources moverResources() {
        return moverResources;
    }

    /** Returns a copy with other {@link #moverResources}. */
    public DeclarationDetails withMoverResources(MoverResources other) {
        return new DeclarationDetails(
                reach, backup, bootstrap, storage, caSource, conventions, other, moverAnnotations, failover);
    }

    /** Returns {@code spec.mover.podAnnotations}. */
    public Map<String, String> moverAnnotations() {
        return moverAnnotations;
    }

    /** Returns a copy with other {@link #moverAnnotations}. */
    public DeclarationDetails withMoverAnnotations(Map<String, String> other) {
        return new DeclarationDetails(
                reach,
                backup,
                bootstrap,
                storage,
                caSource,
                conventions,
                moverResources,
                Check.sortedCopy(new TreeMap<>(other)),
                failover);
    }

    /** Returns {@code spec.failover} as it is written. */
    public FailoverPolicy failover() {
        return failover;
    }

    /** Returns {@code spec.failover} with the default that {@code spec.storage} implies. The operator acts on this policy. */
    public FailoverPolicy effectiveFailover() {
        return storage.isPresent() ? failover.forVolumes() : failover;
    }

    /** Returns a copy with another {@link #failover}. */
    public DeclarationDetails withFailover(FailoverPolicy other) {
        return new DeclarationDetails(
                reach, backup, bootstrap, storage, caSource, conventions, moverResources, moverAnnotations, other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DeclarationDetails that
                && reach.equals(that.reach)
                && backup.equals(that.backup)
                && conventions.equals(that.conventions)
                && bootstrap.equals(that.bootstrap)
                && moverResources.equals(that.moverResources)
                && moverAnnotations.equals(that.moverAnnotations)
                && failover.equals(that.failover)
                && storage.equals(that.storage)
                && caSource.equals(that.caSource);
    }

    @Override
    public int hashCode() {
        return Objects.hash(
                reach, backup, bootstrap, storage, caSource, conventions, moverResources, moverAnnotations, failover);
    }

    @Override
    public String toString() {
        return "DeclarationDetails[reach=" + reach + ", backup=" + backup + ", bootstrap=" + bootstrap + ", storage="
                + storage + ", caSource=" + caSource + ", conventions=" + conventions + ", moverResources="
                + moverResources + ", moverAnnotations=" + moverAnnotations + ", failover=" + failover + "]";
    }
}
