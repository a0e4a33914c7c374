package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.declare.Authentication;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.LoginOptions;
import com.gomomento.valkey.operator.core.declare.Overrides;
import com.gomomento.valkey.operator.core.declare.Password;
import com.gomomento.valkey.operator.core.declare.SecretTemplate;
import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.Addresses;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.objects.Metadata;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a ValkeyCluster says that needs no ValkeyConfig and no ValkeyRole of its own.
 *
 * @param defaultConfig the default ValkeyConfig. While the spec names that one, operators see no {@code configRef}.
 * @param overrides {@code spec.resources} and {@code spec.valkey}
 * @param password {@code spec.password}
 * @param managedBudget false for {@code disruptionBudget: None}
 * @param ids {@code spec.securityContext}
 * @param chart what is left of the chart from which {@code spec.bootstrap} takes the data
 * @param manifest all of the ValkeyCluster, if it was read from YAML
 * @param authentication {@code spec.authentication}
 * @param addresses {@code spec.addresses}
 * @param sleep {@code spec.hibernate}, if the user has written it
 * @param userSecret the name of the Secret of a further user in {@code spec.acl}; empty without that user
 */
public record OwnFields(
        Optional<String> defaultConfig,
        Overrides overrides,
        Optional<Password> password,
        boolean managedBudget,
        Optional<PodIds> ids,
        Chart chart,
        Optional<ClusterDeclaration> manifest,
        Optional<Authentication> authentication,
        Optional<Addresses> addresses,
        Optional<Sleep> sleep,
        Optional<String> userSecret) {

    /** The value of {@code spec.hibernate}, and when it was written. */
    public record Sleep(boolean hibernate, long sinceMillis) {}

    /** Creates the fields of a cluster that was not read from YAML. It has {@code addresses: Pod}. */
    public OwnFields(
            Optional<String> defaultConfig,
            Overrides overrides,
            Optional<Password> password,
            boolean managedBudget,
            Optional<PodIds> ids,
            Chart chart) {
        this(
                defaultConfig,
                overrides,
                password,
                managedBudget,
                ids,
                chart,
                Optional.empty(),
                Optional.empty(),
                Optional.of(Addresses.POD),
                Optional.empty(),
                Optional.empty());
    }

    /** The cluster has none of these fields but {@code addresses: Pod}. */
    public static final OwnFields NONE =
            new OwnFields(Optional.empty(), Overrides.NONE, Optional.empty(), true, Optional.empty(), Chart.GONE);

    /** How an old chart is in a cluster's way. */
    public enum Chart {
        /** Its Services have the names of the cluster's, and one of them would select the cluster's pods. */
        SELECTS_PODS,
        /** Its Services have the names of the cluster's. */
        HAS_NAMES,
        /** It is the chart of an application, whose Service has the name of a standalone cluster. */
        OF_APPLICATION,
        /** It was uninstalled, or there never was one. */
        GONE
    }

    /** Returns a copy with other overrides. */
    public OwnFields with(Overrides other) {
        return new OwnFields(
                defaultConfig,
                other,
                password,
                managedBudget,
                ids,
                chart,
                manifest,
                authentication,
                addresses,
                sleep,
                userSecret);
    }

    /** Returns a copy with another {@code spec.password}, and without {@code spec.authentication}. */
    public OwnFields with(Password other) {
        return new OwnFields(
                defaultConfig,
                overrides,
                Optional.of(other),
                managedBudget,
                ids,
                chart,
                manifest,
                Optional.empty(),
                addresses,
                sleep,
                userSecret);
    }

    /** Returns a copy without {@code spec.password}, and with this {@code spec.authentication}. */
    public OwnFields withoutPassword(Optional<Authentication> other) {
        return new OwnFields(
                defaultConfig,
                overrides,
                Optional.empty(),
                managedBudget,
                ids,
                chart,
                manifest,
                other,
                addresses,
                sleep,
                userSecret);
    }

    /** Returns a copy with another {@code spec.securityContext}. */
    public OwnFields with(PodIds other) {
        return new OwnFields(
                defaultConfig,
                overrides,
                password,
                managedBudget,
                Optional.of(other),
                chart,
                manifest,
                authentication,
                addresses,
                sleep,
                userSecret);
    }

    /** Returns a copy beside another chart. */
    public OwnFields with(Chart other) {
        return new OwnFields(
                defaultConfig,
                overrides,
                password,
                managedBudget,
                ids,
                other,
                manifest,
                authentication,
                addresses,
                sleep,
                userSecret);
    }

    /** Returns a copy with or without a PodDisruptionBudget. */
    public OwnFields withBudget(boolean managed) {
        return new OwnFields(
                defaultConfig,
                overrides,
                password,
                managed,
                ids,
                chart,
                manifest,
                authentication,
                addresses,
                sleep,
                userSecret);
    }

    /** Returns a copy with another {@code spec.addresses}. */
    public OwnFields withAddresses(Optional<Addresses> other) {
        return new OwnFields(
                defaultConfig,
                overrides,
                password,
                managedBudget,
                ids,
                chart,
                manifest,
                authentication,
                other,
                sleep,
                userSecret);
    }

    /** Returns a copy with another {@code spec.hibernate}. */
    public OwnFields with(Sleep other) {
        return new OwnFields(
                defaultConfig,
                overrides,
                password,
                managedBudget,
                ids,
                chart,
                manifest,
                authentication,
                addresses,
                Optional.of(other),
                userSecret);
    }

    /** Returns a copy whose further user has another Secret, or is removed. */
    public OwnFields withUserSecret(Optional<String> other) {
        return new OwnFields(
                defaultConfig,
                overrides,
                password,
                managedBudget,
                ids,
                chart,
                manifest,
                authentication,
                addresses,
                sleep,
                other);
    }

    /** Returns the further user. Its old passwords end at once, because an hour would outlast the world. */
    public Optional<UserDeclaration> user() {
        return userSecret.map(name -> new UserDeclaration(
                "reports",
                List.of(),
                List.of(),
                List.of(),
                true,
                LoginOptions.DEFAULT,
                new SecretTemplate(Optional.of(name), Metadata.NONE)));
    }

    ClusterDeclaration addTo(ClusterDeclaration cluster) {
        return cluster.withOverrides(overrides)
                .withHibernate(sleep.filter(Sleep::hibernate).isPresent()
                        && cluster.storage().isPresent())
                .withAcl(Stream.concat(cluster.acl().stream(), user().stream()).toList())
                .withPassword(password)
                .withManagedBudget(managedBudget)
                .withPodOptions(cluster.podOptions().withIds(ids));
    }
}
