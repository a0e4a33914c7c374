package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.VolumeClaim;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.store.ImportSource;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * S26: no client is served from slots whose restore, import or refill is unfinished, and no mover writes to a server that clients can use.
 *
 * <p>A new cluster counts as unfinished from its creation, whatever its status says, unless it takes over the volumes of a deleted one.
 *
 * <p>A cluster that takes over the pods of a deleted one does not continue its restore or refill. It opens them only after it has set DataLost.
 *
 * <p>Closed shards are promised up to tier 2. If somebody takes the operator's rights on a server, only {@code ACL LOAD} brings them back, and
 * that opens the server until the next step.
 */
public final class ClosedWhileFilled extends Invariant {

    private final Set<String> filled = new TreeSet<>();

    /** The UID of the cluster whose mover has begun to fill a pod, until that fill is Completed. The key is the pod's UID. */
    private final Map<String, String> halfFilled = new TreeMap<>();

    /** Checks the world that {@code truth} shows. */
    public ClosedWhileFilled(Truth truth) {
        super("S26 Closed while filled", truth);
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (after.content() instanceof VolumeClaim claim && claim.annotations().containsKey(VolumeNotes.LEFT_BY)) {
            filled.add(claim.annotations().getOrDefault(VolumeNotes.CLUSTER, ""));
        }
        if (after.key().kind() == Kind.CLUSTER
                && after.cluster()
                        .status()
                        .flatMap(status -> status.fill())
                        .filter(fill -> !fill.isUnfinished())
                        .isPresent()) {
            filled.add(after.uid());
            halfFilled.values().removeIf(after.uid()::equals);
        }
    }

    @Override
    public void served(Roster.Instance instance, int slot) {
        String filler = halfFilled.getOrDefault(instance.podUid(), instance.clusterUid());
        check(
                filler.equals(instance.clusterUid())
                        || truth().cluster(instance.clusterUid())
                                .flatMap(cluster -> cluster.cluster().status())
                                .flatMap(ClusterStatus::loss)
                                .isPresent(),
                () -> instance + " was left half filled by a deleted cluster, and serves a client without a report");
        if (truth().tier() == Tier.THREE) {
            return;
        }
        truth().cluster(instance.clusterUid()).map(Stored::cluster).ifPresent(cluster -> {
            check(
                    cluster.spec().data().bootstrap().isEmpty() || filled.contains(instance.clusterUid()),
                    () -> instance + " serves a client before the first data of its cluster has arrived");
            check(
                    cluster.status()
                                    .flatMap(ClusterStatus::unfinishedFill)
                                    .flatMap(Fill::lost)
                                    .filter(lost -> lost.slots().contains(slot))
                                    .isEmpty()
                            || isSurvivor(instance, slot),
                    () -> instance + " serves a client from slot " + slot + ", which is still to be refilled");
        });
    }

    /** True for a server that was given up while it was cut off, and that has its own data. Nobody could close it. */
    private boolean isSurvivor(Roster.Instance instance, int slot) {
        return !truth().podStays(instance)
                && instance.server().keys().containsKey((long) slot << 32 | ImportSource.LASTING_KEY);
    }

    @Override
    public void filling(Roster.Instance instance, boolean flush) {
        halfFilled.putIfAbsent(instance.podUid(), instance.clusterUid());
        check(
                !instance.server().acl().servesClients(),
                () -> "a mover writes to " + instance + ", which clients can use");
        check(
                !flush
                        || !filled.contains(instance.clusterUid())
                        || truth().cluster(instance.clusterUid())
                                .map(RestoredOnce::isUnderWay)
                                .orElse(true),
                () -> "a mover empties " + instance + " after its cluster was filled");
    }
}
