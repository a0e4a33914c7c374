package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.store.Bucket;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks that backups, restores and imports are over, and have left nothing behind (invariant L1). */
public final class BackupGoal {

    private final Truth truth;
    private final Bucket bucket;

    /** The ValkeyBackups that an operator has deleted. */
    private final Set<String> removed = new TreeSet<>();

    /** Those with a mover whose end no operator can have seen. It may have written after the last deletion. */
    private final Set<String> unaccounted = new TreeSet<>();

    /** Checks the world that {@code truth} and {@code bucket} show. */
    public BackupGoal(Truth truth, Bucket bucket) {
        this.truth = truth;
        this.bucket = bucket;
        truth.api().listen(change -> {
            if (change.deleted()
                    && change.object().key().kind() == Kind.BACKUP
                    && !change.object().backup().isUnfinished()
                    && !change.object().backup().isGood()) {
                removed.add(change.object().uid());
            }
        });
    }

    /** Accepts files of this ValkeyBackup that no status knows of, because its mover was out of every operator's sight. */
    public void excuse(Backup backup) {
        unaccounted.add(backup.uid());
    }

    /** Returns the first thing that is unfinished or left over, as a sentence. */
    public Optional<String> firstGap() {
        return truth.clusters().stream()
                .flatMap(cluster -> gap(cluster).stream())
                .findFirst()
                .or(() -> truth.api().list(Kind.BACKUP).stream()
                        .map(Stored::backup)
                        .flatMap(backup -> gap(backup).stream())
                        .findFirst())
                .or(() -> truth.api().list(Kind.MOVER).stream().findFirst().map(mover -> mover.key() + " still exists"))
                .or(() -> removed.stream()
                        .filter(this::hasStrayFiles)
                        .findFirst()
                        .map(uid -> "the deleted ValkeyBackup " + uid + " has left files"));
    }

    private boolean hasStrayFiles(String uid) {
        return bucket.hasFiles(uid) && !unaccounted.contains(uid);
    }

    private Optional<String> gap(Stored cluster) {
        return cluster.cluster()
                .status()
                .flatMap(ClusterStatus::unfinishedFill)
                .map(fill -> cluster.key() + " is not filled: " + fill.message())
                .or(() -> cluster.cluster()
                        .status()
                        .flatMap(status -> status.restoreRequest())
                        .filter(request -> request.isPreparing() || request.state() == RestoreRequest.State.RESTORING)
                        .map(request -> "the restore of " + cluster.key() + " is not over: " + request.message()))
                .or(() -> truth.roster().existing(cluster.uid()).stream()
                        .filter(process -> !process.server().acl().servesClients()
                                || process.server().acl().list().accounts().stream()
                                        .anyMatch(user -> user.name().equals(MoverUser.RESTORE.username())
                                                || user.name().equals(MoverUser.IMPORT.username())))
                        .findFirst()
                        .map(process -> process + " is still closed"))
                .or(() -> truth.roster().existing(cluster.uid()).stream()
                        .filter(process -> process.server()
                                .report(Set.of(ServerConfig.IMPORT_MODE))
                                .directives()
                                .containsValue("yes"))
                        .findFirst()
                        .map(process -> process + " is still in import-mode"));
    }

    /** Without a cluster of its name, nobody takes a backup or deletes its files. */
    private Optional<String> gap(Backup backup) {
        BackupStatus status = backup.status();
        boolean hasCluster = truth.clusters().stream()
                .anyMatch(cluster -> cluster.key().name().equals(backup.clusterRef()));
        if (status.state() == BackupStatus.State.RUNNING
                || (hasCluster && (backup.isUnfinished() || status.leftovers()))) {
            return Optional.of("ValkeyBackup " + backup.name() + " says " + status);
        }
        return status.state() == BackupStatus.State.FAILED && !status.leftovers() && hasStrayFiles(backup.uid())
                ? Optional.of("ValkeyBackup " + backup.name() + " has failed, and has left files")
                : Optional.empty();
    }

    /** True if every slot is served, and each shard that has slots and stays has all its replicas in sync. Changes may be pending. */
    public boolean isRepaired(Stored cluster) {
        Content.Spec spec = cluster.cluster().spec();
        List<Roster.Instance> processes = truth.roster().existing(cluster.uid());
        return truth.served(cluster.uid()).equals(SlotSet.ALL)
                && processes.stream()
                        .filter(primary -> !primary.server().serves().isEmpty()
                                && primary.shard().index() < cluster.cluster().shards())
                        .allMatch(primary -> processes.stream()
                                        .filter(replica -> replica.server().inSyncWith(primary.server()))
                                        .count()
                                >= spec.replicasPerShard());
    }
}
