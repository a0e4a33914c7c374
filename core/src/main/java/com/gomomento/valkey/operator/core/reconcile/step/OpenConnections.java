package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Closes the connections that the Valkey port keeps open between the steps of a cluster. */
public final class OpenConnections {
    private OpenConnections() {}

    /** Closes every connection to the cluster's servers. */
    public static void closeAll(ValkeyPort valkey, ClusterKey key) {
        valkey.keep(key, Set.of());
        closeIdle(valkey, key);
    }

    /** Closes the idle connections with which the operator notices the crash of a primary. */
    public static void closeIdle(ValkeyPort valkey, ClusterKey key) {
        valkey.failovers().ifPresent(port -> port.hold(key, List.of(), _ -> Optional::empty));
    }
}
