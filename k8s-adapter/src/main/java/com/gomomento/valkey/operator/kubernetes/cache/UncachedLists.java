package com.gomomento.valkey.operator.kubernetes.cache;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.kubernetes.http.ApiServer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.http.WatchFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Lists a cluster's claims and ValkeyBackups directly from the API server. A watch may be late, and that must not be taken for a loss of data. */
public record UncachedLists(ApiServer api, Mirror mirror) {

    /**
     * Stores the claims and backups from which a lost shard could be restored. Returns false if a list fails, or a claim finds no room.
     *
     * @param seesBackups false if the cluster's view has no list of backups. A lost shard then waits for one anyway.
     */
    public boolean read(ClusterDeclaration cluster, boolean seesBackups) {
        ClusterKey key = cluster.key();
        Optional<ClusterStatus> status = mirror.clusters
                .get(ObjectName.of(key))
                .flatMap(seen -> seen.value().status());
        List<ClusterDeclaration> asked = SpecInForce.eitherOf(cluster, status).toList();
        boolean restores = seesBackups
                && asked.stream()
                        .flatMap(spec -> spec.backup().stream())
                        .anyMatch(backup -> backup.onShardLoss() == BackupSpec.OnShardLoss.RESTORE);
        boolean hasVolumes = asked.stream().anyMatch(spec -> spec.storage().isPresent());
        String selector = ResourceKind.CLAIM.labelSelector().orElseThrow() + "," + Markers.INSTANCE + "=" + key.name();
        Predicate<KubeObject> ofCluster = backup -> backup.at("spec").hasText("clusterRef", key.name());
        return (!hasVolumes || list(mirror.claims, ResourceKind.CLAIM.path(key.namespace(), selector), _ -> true))
                && (!restores || list(mirror.backups, mirror.backups.pathIn(key.namespace()), ofCluster));
    }

    private boolean list(KindCache<?> cache, String path, Predicate<KubeObject> wanted) {
        List<ObjectName> leftOut = new ArrayList<>();
        try {
            api.lists().read(path, object -> {
                if (wanted.test(object)) {
                    cache.seen(object, System.nanoTime());
                    if (cache.get(object.objectName()).isEmpty()) {
                        leftOut.add(object.objectName());
                    }
                }
            });
            // A ValkeyBackup without room is ignored. Waiting for it would stop repairs, and the retention that makes
            // room.
            return leftOut.isEmpty() || cache.kind() == ResourceKind.BACKUP;
        } catch (WatchFailure e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
