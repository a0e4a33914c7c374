package com.gomomento.valkey.operator.core.declare;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverResources;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.FailoverPolicy;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.objects.Conventions;
import com.gomomento.valkey.operator.core.volume.Storage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Further fields of a ValkeyCluster. Begin with {@link #NONE}, and add what is known. Immutable. */
public final class DeclarationDetails {

    /** All fields have their defaults. */
    public static final DeclarationDetails NONE = new DeclarationDetails(new Values());

    private final Values values;

    private DeclarationDetails(Values values) {
        this.values = values;
    }

    /** Only {@link #with} changes an instance, and only before anybody else can see it. */
    private static final class Values {
        Reach reach = Reach.DEFAULT;
        Optional<BackupSpec> backup = Optional.empty();
        Optional<Bootstrap> bootstrap = Optional.empty();
        Optional<Storage> storage = Optional.empty();
        Optional<CaSource> caSource = Optional.empty();
        Conventions conventions = Conventions.NONE;
        MoverResources moverResources = MoverResources.NONE;
        Map<String, String> moverAnnotations = Map.of();
        Overrides overrides = Overrides.NONE;
        Optional<Password> password = Optional.empty();
        Optional<PodIds> podIds = Optional.empty();
        boolean managedBudget = true;
        FailoverPolicy failover = FailoverPolicy.DEFAULT;
        Optional<Authentication> authentication = Optional.empty();
        Optional<Boolean> managedNetworkPolicy = Optional.empty();

        Values copy() {
            Values copy = new Values();
            copy.reach = reach;
            copy.backup = backup;
            copy.bootstrap = bootstrap;
            copy.storage = storage;
            copy.caSource = caSource;
            copy.conventions = conventions;
            copy.moverResources = moverResources;
            copy.moverAnnotations = moverAnnotations;
            copy.overrides = overrides;
            copy.password = password;
            copy.podIds = podIds;
            copy.managedBudget = managedBudget;
            copy.failover = failover;
            copy.authentication = authentication;
            copy.managedNetworkPolicy = managedNetworkPolicy;
            return copy;
        }

        List<Object> all() {
            return List.of(
                    reach,
                    backup,
                    bootstrap,
                    storage,
                    caSource,
                    conventions,
                    moverResources,
                    moverAnnotations,
                    overrides,
                    password,
                    podIds,
                    managedBudget,
                    failover,
                    authentication,
                    managedNetworkPolicy);
        }
    }

    private DeclarationDetails with(Consumer<Values> change) {
        Values copy = values.copy();
        change.accept(copy);
        return new DeclarationDetails(copy);
    }

    /** Returns {@code spec.mode}, {@code spec.service} and {@code spec.external}. */
    public Reach reach() {
        return values.reach;
    }

    /** Returns a copy with another value of {@link #reach}. */
    public DeclarationDetails withReach(Reach other) {
        return with(copy -> copy.reach = other);
    }

    /** Returns {@code spec.backup}. */
    public Optional<BackupSpec> backup() {
        return values.backup;
    }

    /** Returns a copy with another value of {@link #backup}. */
    public DeclarationDetails withBackup(Optional<BackupSpec> other) {
        return with(copy -> copy.backup = other);
    }

    /** Returns {@code spec.bootstrap}. */
    public Optional<Bootstrap> bootstrap() {
        return values.bootstrap;
    }

    /** Returns a copy with another value of {@link #bootstrap}. */
    public DeclarationDetails withBootstrap(Optional<Bootstrap> other) {
        return with(copy -> copy.bootstrap = other);
    }

    /** Returns {@code spec.storage}. */
    public Optional<Storage> storage() {
        return values.storage;
    }

    /** Returns a copy with another value of {@link #storage}. */
    public DeclarationDetails withStorage(Optional<Storage> other) {
        return with(copy -> copy.storage = other);
    }

    /** Returns {@code spec.tls.caSecretRef} or {@code spec.tls.caConfigMapRef}. */
    public Optional<CaSource> caSource() {
        return values.caSource;
    }

    /** Returns a copy with another value of {@link #caSource}. */
    public DeclarationDetails withCaSource(Optional<CaSource> other) {
        return with(copy -> copy.caSource = other);
    }

    /** Returns {@code spec.commonLabels}, {@code spec.commonAnnotations} and {@code spec.serviceAccountName}. */
    public Conventions conventions() {
        return values.conventions;
    }

    /** Returns a copy with another value of {@link #conventions}. */
    public DeclarationDetails withConventions(Conventions other) {
        return with(copy -> copy.conventions = other);
    }

    /** Returns {@code spec.mover.resources}. */
    public MoverResources moverResources() {
        return values.moverResources;
    }

    /** Returns a copy with another value of {@link #moverResources}. */
    public DeclarationDetails withMoverResources(MoverResources other) {
        return with(copy -> copy.moverResources = other);
    }

    /** Returns {@code spec.mover.podAnnotations}. */
    public Map<String, String> moverAnnotations() {
        return values.moverAnnotations;
    }

    /** Returns a copy with another value of {@link #moverAnnotations}. */
    public DeclarationDetails withMoverAnnotations(Map<String, String> other) {
        return with(copy -> copy.moverAnnotations = Check.sortedCopy(new TreeMap<>(other)));
    }

    /** Returns {@code spec.resources} and {@code spec.valkey}. */
    public Overrides overrides() {
        return values.overrides;
    }

    /** Returns a copy with another value of {@link #overrides}. */
    public DeclarationDetails withOverrides(Overrides other) {
        return with(copy -> copy.overrides = other);
    }

    /** Returns {@code spec.password} as it is written. {@link Password#of} also knows the password that a cluster has without it. */
    public Optional<Password> password() {
        return values.password;
    }

    /** Returns a copy with another value of {@link #password}. */
    public DeclarationDetails withPassword(Optional<Password> other) {
        return with(copy -> copy.password = other);
    }

    /** Returns {@code spec.securityContext}. */
    public Optional<PodIds> podIds() {
        return values.podIds;
    }

    /** Returns a copy with another value of {@link #podIds}. */
    public DeclarationDetails withPodIds(Optional<PodIds> other) {
        return with(copy -> copy.podIds = other);
    }

    /** Returns false if {@code spec.disruptionBudget} is {@code None}. */
    public boolean managedBudget() {
        return values.managedBudget;
    }

    /** Returns a copy with another value of {@link #managedBudget}. */
    public DeclarationDetails withManagedBudget(boolean other) {
        return with(copy -> copy.managedBudget = other);
    }

    /** Returns {@code spec.failover} as it is written. */
    public FailoverPolicy failover() {
        return values.failover;
    }

    /** Returns a copy with another value of {@link #failover}. */
    public DeclarationDetails withFailover(FailoverPolicy other) {
        return with(copy -> copy.failover = other);
    }

    /** Returns {@code spec.failover} with the default that {@code spec.storage} implies. The operator acts on this policy. */
    public FailoverPolicy effectiveFailover() {
        return storage().isPresent() ? failover().forVolumes() : failover();
    }

    /** Returns {@code spec.authentication}. */
    public Optional<Authentication> authentication() {
        return values.authentication;
    }

    /** Returns a copy with another value of {@link #authentication}. */
    public DeclarationDetails withAuthentication(Optional<Authentication> other) {
        return with(copy -> copy.authentication = other);
    }

    /** Returns true if {@code spec.networkPolicy} is {@code Managed}, and false if it is {@code None}. */
    public Optional<Boolean> managedNetworkPolicy() {
        return values.managedNetworkPolicy;
    }

    /** Returns a copy with another value of {@link #managedNetworkPolicy}. */
    public DeclarationDetails withManagedNetworkPolicy(Optional<Boolean> other) {
        return with(copy -> copy.managedNetworkPolicy = other);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DeclarationDetails that && values.all().equals(that.values.all());
    }

    @Override
    public int hashCode() {
        return values.all().hashCode();
    }

    @Override
    public String toString() {
        return "DeclarationDetails" + values.all();
    }
}
