package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.store.Bucket;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * S34: a request closes its cluster at most once, and only after a mover has checked its backup and the store has a backup of the present data.
 * Up to tier 2, that backup has every key that the restore deletes, and a server that it has emptied serves no client until the restore is
 * Completed. The cluster opens without a Completed restore only if no server was emptied.
 */
public final class RestoredOnce extends Invariant {
    private final Bucket bucket;
    private final Set<String> fired = new TreeSet<>();
    private final Set<String> checked = new TreeSet<>();

    /** The servers that an unfinished restore has emptied, by the UID of their cluster. */
    private final Map<String, Set<NodeId>> emptied = new TreeMap<>();

    /** Checks the world that {@code truth} and {@code bucket} show. */
    public RestoredOnce(Truth truth, Bucket bucket) {
        super("S34 Restored once", truth);
        this.bucket = bucket;
    }

    /** True if the status says that a restore into the running cluster has closed it. */
    static boolean isUnderWay(Stored cluster) {
        return cluster.cluster()
                .status()
                .flatMap(ClusterStatus::unfinishedFill)
                .flatMap(Fill::inPlace)
                .isPresent();
    }

    /** A mover has found that a backup can be read and fits. */
    public void checked(String clusterUid, String backup) {
        checked.add(clusterUid + " " + backup);
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (after.key().kind() != Kind.CLUSTER) {
            return;
        }
        if (!isUnderWay(after)) {
            boolean completed =
                    after.cluster().status().flatMap(status -> status.fill()).isPresent();
            check(
                    emptied.remove(after.uid()) == null || completed || !isUnderWay(before),
                    after.key() + " gives up a restore that has deleted keys");
        }
        restoring(after)
                .filter(request -> !restoring(before).map(RestoreRequest::text).equals(Optional.of(request.text())))
                .ifPresent(request -> {
                    String deed = "the request '" + request.text() + "' closes " + after.key();
                    check(fired.add(request.text()), deed + " a second time");
                    check(request.text().contains(" " + after.uid() + " "), deed + ", which has another UID");
                    check(
                            checked.contains(after.uid() + " " + request.backup()),
                            deed + " before a mover has checked its backup");
                    check(
                            request.undoBackup().flatMap(bucket::manifest).isPresent(),
                            deed + " without a backup of the present data");
                });
        check(
                isUnderWay(before) || !isUnderWay(after) || restoring(after).isPresent(),
                after.key() + " is closed without a request");
    }

    private static Optional<RestoreRequest> restoring(Stored cluster) {
        return cluster.cluster()
                .status()
                .flatMap(status -> status.restoreRequest())
                .filter(request -> request.state() == RestoreRequest.State.RESTORING);
    }

    @Override
    public void filling(Roster.Instance instance, boolean flush) {
        if (flush
                && truth().cluster(instance.clusterUid())
                        .filter(RestoredOnce::isUnderWay)
                        .isPresent()) {
            Set<NodeId> servers = emptied.computeIfAbsent(instance.clusterUid(), _ -> new HashSet<>());
            if (servers.isEmpty()) {
                checkUndo(truth().cluster(instance.clusterUid()).orElseThrow());
            }
            servers.add(instance.server().id());
        }
    }

    private void checkUndo(Stored cluster) {
        Optional<Bucket.Manifest> undo =
                restoring(cluster).flatMap(RestoreRequest::undoBackup).flatMap(bucket::lastManifest);
        if (truth().tier() == Tier.THREE || undo.isEmpty()) {
            return;
        }
        for (Roster.Instance process : truth().roster().existing(cluster.uid())) {
            process.server()
                    .keys()
                    .forEach((name, version) -> check(
                            !truth().podStays(process)
                                    || !process.server().serves().contains((int) (name >>> 32))
                                    || undo.get().keys().getOrDefault(name, 0L) >= version,
                            () -> "a restore deletes a write of " + process
                                    + " that the backup of the present data lacks"));
        }
    }

    @Override
    public void served(Roster.Instance instance, int slot) {
        check(
                truth().tier() == Tier.THREE
                        || !emptied.getOrDefault(instance.clusterUid(), Set.of())
                                .contains(instance.server().id()),
                () -> instance + " serves a client in the middle of a restore");
    }
}
