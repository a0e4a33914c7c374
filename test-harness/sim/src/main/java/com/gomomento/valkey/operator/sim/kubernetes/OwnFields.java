package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.declare.DeclarationDetails;
import com.gomomento.valkey.operator.core.declare.Overrides;
import com.gomomento.valkey.operator.core.declare.Password;
import java.util.Optional;

/**
 * What a ValkeyCluster says that needs no ValkeyConfig and no ValkeyRole of its own.
 *
 * @param defaultConfig the default ValkeyConfig. While the spec names that one, operators see no {@code configRef}.
 * @param overrides {@code spec.resources} and {@code spec.valkey}
 * @param password {@code spec.password}
 * @param managedBudget false for {@code disruptionBudget: None}
 * @param besideChart true while the names of the cluster's Services belong to the chart from which {@code spec.bootstrap} takes the data
 */
public record OwnFields(
        Optional<String> defaultConfig,
        Overrides overrides,
        Optional<Password> password,
        boolean managedBudget,
        boolean besideChart) {

    /** The cluster has none of these fields. */
    public static final OwnFields NONE = new OwnFields(Optional.empty(), Overrides.NONE, Optional.empty(), true, false);

    /** Returns a copy with other overrides. */
    public OwnFields with(Overrides other) {
        return new OwnFields(defaultConfig, other, password, managedBudget, besideChart);
    }

    /** Returns a copy with another {@code spec.password}. */
    public OwnFields with(Password other) {
        return new OwnFields(defaultConfig, overrides, Optional.of(other), managedBudget, besideChart);
    }

    /** Returns a copy with or without a PodDisruptionBudget. */
    public OwnFields withBudget(boolean managed) {
        return new OwnFields(defaultConfig, overrides, password, managed, besideChart);
    }

    /** Returns a copy whose chart was uninstalled. */
    public OwnFields withoutChart() {
        return new OwnFields(defaultConfig, overrides, password, managedBudget, false);
    }

    DeclarationDetails addTo(DeclarationDetails details) {
        return details.withOverrides(overrides).withPassword(password).withManagedBudget(managedBudget);
    }
}
