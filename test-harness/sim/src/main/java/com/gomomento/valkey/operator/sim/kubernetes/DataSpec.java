package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.backup.BackupFolder;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.volume.Storage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a ValkeyCluster says of backups, of its first data and of volumes, and its {@link OwnFields}.
 *
 * @param backup {@code spec.backup}
 * @param bootstrap {@code spec.bootstrap}
 * @param retries how often the user has asked to repeat a restore or an import that was refused
 * @param storage {@code spec.storage}
 * @param skipped the PersistentVolumeClaims without which the user lets shards go on
 * @param annotations further requests, such as for a restore
 * @param own its overrides and its password
 */
public record DataSpec(
        Optional<BackupSpec> backup,
        Optional<Bootstrap> bootstrap,
        int retries,
        Optional<Storage> storage,
        List<String> skipped,
        Map<String, String> annotations,
        OwnFields own) {

    /** The cluster begins empty, and has no backups and no volumes. */
    public static final DataSpec NONE = new DataSpec(Optional.empty(), Optional.empty(), 0);

    /** Copies the collections. */
    public DataSpec {
        skipped = List.copyOf(skipped);
        annotations = Collections.unmodifiableSortedMap(new TreeMap<>(annotations));
    }

    /** Creates that of a cluster without overrides and without a password. */
    public DataSpec(
            Optional<BackupSpec> backup,
            Optional<Bootstrap> bootstrap,
            int retries,
            Optional<Storage> storage,
            List<String> skipped,
            Map<String, String> annotations) {
        this(backup, bootstrap, retries, storage, skipped, annotations, OwnFields.NONE);
    }

    /** Creates that of a cluster without further annotations. */
    public DataSpec(
            Optional<BackupSpec> backup,
            Optional<Bootstrap> bootstrap,
            int retries,
            Optional<Storage> storage,
            List<String> skipped) {
        this(backup, bootstrap, retries, storage, skipped, Map.of());
    }

    /** Creates that of a cluster without volumes. */
    public DataSpec(Optional<BackupSpec> backup, Optional<Bootstrap> bootstrap, int retries) {
        this(backup, bootstrap, retries, Optional.empty(), List.of());
    }

    /** Returns a copy with another {@code spec.backup}, if it has one. */
    public DataSpec withBackup(UnaryOperator<BackupSpec> how) {
        return new DataSpec(backup.map(how), bootstrap, retries, storage, skipped, annotations, own);
    }

    /** Returns a copy with another {@code spec.bootstrap}. */
    public DataSpec with(Bootstrap other) {
        return new DataSpec(backup, Optional.of(other), retries, storage, skipped, annotations, own);
    }

    /** Returns a copy without {@code spec.bootstrap}. */
    public DataSpec withoutBootstrap() {
        return new DataSpec(backup, Optional.empty(), retries, storage, skipped, annotations, own);
    }

    /** Returns a copy with another value of an annotation. An empty text removes it. */
    public DataSpec annotated(String name, String value) {
        Map<String, String> next = new TreeMap<>(annotations);
        next.compute(name, (_, _) -> value.isEmpty() ? null : value);
        return new DataSpec(backup, bootstrap, retries, storage, skipped, next, own);
    }

    /** Returns a copy that asks for one more attempt. */
    public DataSpec retried() {
        return new DataSpec(backup, bootstrap, retries + 1, storage, skipped, annotations, own);
    }

    /** Returns a copy with another {@code spec.storage}. */
    public DataSpec withStorage(Optional<Storage> other) {
        return new DataSpec(backup, bootstrap, retries, other, skipped, annotations, own);
    }

    /** Returns a copy that skips these claims, too. */
    public DataSpec skipping(List<String> claims) {
        return new DataSpec(
                backup,
                bootstrap,
                retries,
                storage,
                Stream.concat(skipped.stream(), claims.stream()).distinct().toList(),
                annotations,
                own);
    }

    /** Returns a copy with other {@link OwnFields}. */
    public DataSpec with(OwnFields other) {
        return new DataSpec(backup, bootstrap, retries, storage, skipped, annotations, other);
    }

    /** Returns what the manual promises for lost slots. {@code evicts} says that the servers have an {@code allkeys-} policy. */
    public BackupSpec.OnShardLoss onShardLoss(boolean evicts) {
        BackupSpec.OnShardLoss unwritten = evicts ? BackupSpec.OnShardLoss.EMPTY : BackupSpec.OnShardLoss.WAIT;
        return backup.map(BackupSpec::onShardLoss)
                .map(choice -> choice == BackupSpec.OnShardLoss.DEFAULT ? unwritten : choice)
                .orElse(BackupSpec.OnShardLoss.EMPTY);
    }

    ClusterDeclaration addTo(ClusterDeclaration cluster) {
        Map<String, String> requests = new TreeMap<>(annotations);
        if (backup.isPresent()) {
            // All clusters of a world write into one folder, so their users allow that unless a test says otherwise.
            requests.putIfAbsent(
                    BackupFolder.SHARE,
                    cluster.key().namespace() + "/" + cluster.key().name());
        }
        if (retries > 0) {
            requests.put(Fill.RETRY, Integer.toString(retries));
        }
        if (!skipped.isEmpty()) {
            requests.put(Markers.PREFIX + "skip-volumes", String.join(",", skipped));
        }
        return own.addTo(cluster.withStorage(storage))
                .withBackup(backup)
                .withBootstrap(bootstrap)
                .withRequestsAmong(requests);
    }
}
