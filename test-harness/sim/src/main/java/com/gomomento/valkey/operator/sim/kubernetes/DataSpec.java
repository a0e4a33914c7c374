package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What a ValkeyCluster says of backups, and of its first data.
 *
 * @param backup {@code spec.backup}
 * @param bootstrap {@code spec.bootstrap}
 * @param retries how often the user has asked to repeat a restore or an import that was refused
 */
public record DataSpec(Optional<BackupSpec> backup, Optional<Bootstrap> bootstrap, int retries) {

    /** The cluster begins empty, and has no backups. */
    public static final DataSpec NONE = new DataSpec(Optional.empty(), Optional.empty(), 0);

    /** Returns a copy with another {@code spec.backup}, if it has one. */
    public DataSpec withBackup(UnaryOperator<BackupSpec> how) {
        return new DataSpec(backup.map(how), bootstrap, retries);
    }

    /** Returns a copy with another {@code spec.bootstrap}. */
    public DataSpec with(Bootstrap other) {
        return new DataSpec(backup, Optional.of(other), retries);
    }

    /** True if lost slots are to come back without their keys. */
    public boolean acceptsEmpty() {
        return backup.filter(spec -> spec.onShardLoss() != BackupSpec.OnShardLoss.EMPTY)
                .isEmpty();
    }

    ClusterDeclaration addTo(ClusterDeclaration cluster) {
        return cluster.withDetails(cluster.details().withBackup(backup).withBootstrap(bootstrap))
                .withRequests(retries == 0 ? Map.of() : Map.of(Fill.RETRY, Integer.toString(retries)));
    }
}
