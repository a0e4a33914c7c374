package com.gomomento.valkey.operator.core.rollout;

import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.SharedConfig;
import com.gomomento.valkey.operator.core.declare.Tenant;
import com.gomomento.valkey.operator.core.directive.Directive;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import java.util.Optional;

/** Keeps a shared change from a cluster until the cluster has noted in its status that its turn has come. */
public final class Hold {

    private Hold() {}

    /**
     * Returns the catalog to plan with. An adapter that has a {@code RolloutPort} calls this before it reads the cluster's Secrets. While the
     * cluster waits, the result has the servers that it runs, and {@link Tenant#awaited} has the new ones.
     *
     * @param published the cluster's status
     */
    public static Catalog catalog(ClusterDeclaration cluster, Catalog today, Optional<ClusterStatus> published) {
        if (applied(cluster, published)
                .filter(applied -> !applied.config().agreesWith(today))
                .isEmpty()) {
            return today;
        }
        return SharedConfig.of(cluster.configRef(), today)
                .flatMap(wanted -> kept(cluster, published, wanted)
                        .map(kept -> kept.placedIn(today, cluster)
                                .withTenant(today.tenant().withAwaited(wanted))))
                .orElse(today);
    }

    /** Returns the configuration that the cluster keeps for now; empty if it takes {@code wanted} at once. */
    static Optional<SharedConfig> kept(
            ClusterDeclaration cluster, Optional<ClusterStatus> published, SharedConfig wanted) {
        return applied(cluster, published)
                // In the middle of a rollout, the next change is most likely the correction.
                .filter(applied -> applied.changes().isEmpty())
                .map(AppliedConfig::config)
                .filter(runs -> mayReplacePods(runs, wanted));
    }

    /** Returns the configuration that the cluster runs; empty if it is still being created, or if its team has chosen another ValkeyConfig since. */
    static Optional<AppliedConfig> applied(ClusterDeclaration cluster, Optional<ClusterStatus> published) {
        return published
                .filter(status -> cluster.formedAt().isPresent() && !status.creating())
                .flatMap(status -> status.config())
                .filter(applied -> applied.config().name().equals(cluster.configRef()));
    }

    /** New resources count, because only the attempt shows whether a pod can be resized in place. */
    private static boolean mayReplacePods(SharedConfig from, SharedConfig to) {
        return !from.equals(to)
                && !(from.image().reference().equals(to.image().reference())
                        && from.image().modules().equals(to.image().modules())
                        && from.cpu().equals(to.cpu())
                        && from.cpuLimit().equals(to.cpuLimit())
                        && from.memory().equals(to.memory())
                        && from.exporter().equals(to.exporter())
                        && from.sidecars().equals(to.sidecars())
                        && ServerConfig.changesAtRunTime(from.directives(), to.directives())
                        && !needsRestartInItsVersion(from, to));
    }

    /** Valkey 8 reads some directives only at its start that Valkey 9 takes while it runs. */
    private static boolean needsRestartInItsVersion(SharedConfig from, SharedConfig to) {
        ServerVersion version;
        try {
            version = ServerVersion.parse(to.image().version());
        } catch (IllegalArgumentException e) {
            // The cluster becomes Invalid, and keeps its pods.
            return false;
        }
        return to.directives().entrySet().stream()
                .filter(wanted -> !wanted.getValue().equals(from.directives().get(wanted.getKey())))
                .flatMap(wanted -> Directive.of(Directive.nameOf(wanted.getKey()), version).stream())
                .anyMatch(directive -> !directive.live());
    }
}
