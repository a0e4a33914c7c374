package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Tells whether {@code onNodeLoss: Fast} may give up a primary: a replica has not reached it, and Kubernetes misses it, too. */
final class NodeLosses {
    /** An operator may act on news this old: the time that one observation and one action take. */
    private static final long UNSEEN_MILLIS = 3_000;

    /** An inquiry asks the kubelet again at least this often. */
    private static final long ASKING_MILLIS = 75_000;

    private final Truth truth;

    /** When each primary was last out of reach for one of its replicas. */
    private final Map<NodeId, Long> unreachedAt = new TreeMap<>();

    NodeLosses(Truth truth) {
        this.truth = truth;
    }

    /** Notes which primaries are out of reach now. */
    void look() {
        Collection<Server> servers = truth.network().running();
        if (truth.network().isCut() || servers.stream().anyMatch(Server::isFrozen)) {
            for (Server primary : servers) {
                if (servers.stream()
                        .anyMatch(replica ->
                                replica.inSyncWith(primary) && !truth.network().reaches(replica, primary))) {
                    unreachedAt.put(primary.id(), truth.timeline().nowMillis());
                }
            }
        }
    }

    /** True if a process with this pod may be given up for this replica. */
    boolean isLost(Roster.Instance primary, Stored pod, Server replica) {
        boolean missed = !replica.inSyncWith(primary.server())
                || truth.timeline().nowMillis()
                                - unreachedAt.getOrDefault(primary.server().id(), Long.MIN_VALUE / 2)
                        <= UNSEEN_MILLIS;
        return truth.api().failover().isFast()
                && missed
                && (!truth.api().vouchesFor(pod) || truth.api().missedKubeletOf(pod, ASKING_MILLIS));
    }

    /** True if a process with this pod owns slots, and may be given up for one of its replicas. */
    boolean isLost(Roster.Instance primary, Stored pod) {
        return !Truth.ownSlots(primary.server()).isEmpty()
                && truth.roster().existing(primary.clusterUid()).stream()
                        .map(Roster.Instance::server)
                        .filter(other -> other.answers()
                                && other.report()
                                        .self()
                                        .primary()
                                        .equals(Optional.of(primary.server().id())))
                        .anyMatch(replica -> isLost(primary, pod, replica));
    }
}
