package com.gomomento.valkey.operator.core.backup;

import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Stores, ValkeyBackups and movers for tests. */
public final class Backups {
    public static final Store VOLUME = new Store(new Store.Volume("backups"), Optional.empty());
    public static final Bootstrap.Source REDIS = new Bootstrap.Source(
            "redis:6379",
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            60,
            SecretText.PASSWORD_KEY);

    private Backups() {}

    /** Returns one and the same place in S3, with the credentials of this Secret. */
    public static Store bucket(String secret) {
        return bucket("orders", Optional.empty(), secret);
    }

    static Store bucket(String prefix, Optional<String> endpoint, String secret) {
        return new Store(
                new Store.S3(
                        "dumps",
                        prefix,
                        endpoint,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(secret),
                        Optional.empty()),
                Optional.empty());
    }

    public static BackupStatus completed(String clusterUid, Store store, Instant takenAt) {
        return new BackupStatus(
                BackupStatus.State.COMPLETED,
                "",
                Optional.of(new BackupStatus.Origin(clusterUid, store, List.of())),
                Optional.of(new BackupStatus.Content(takenAt, 1, 1)),
                0,
                Optional.empty(),
                false);
    }

    /** Returns the status of a backup that has begun, and has no content. */
    public static BackupStatus begun(String clusterUid, BackupStatus.State state) {
        return new BackupStatus(
                state,
                "",
                Optional.of(new BackupStatus.Origin(clusterUid, VOLUME, List.of())),
                Optional.empty(),
                0,
                Optional.empty(),
                false);
    }

    /** Returns a ValkeyBackup that a user has created. */
    public static Backup named(String name, Instant createdAt, BackupStatus status) {
        return new Backup(name, "uid-" + name, "1", createdAt, Scene.KEY.name(), false, Optional.empty(), status);
    }

    /** Returns a good backup that was taken so many hours before {@link Scene#NOW}. */
    public static Backup good(String name, String clusterUid, int hoursAgo) {
        Instant at = Scene.NOW.minus(Duration.ofHours(hoursAgo));
        return named(name, at, completed(clusterUid, VOLUME, at));
    }

    /** Returns the backup with the annotation {@link Backup#KEEP}. */
    public static Backup annotated(Backup backup, boolean keep) {
        return new Backup(
                backup.name(),
                backup.uid(),
                backup.version(),
                backup.createdAt(),
                backup.clusterRef(),
                backup.scheduled(),
                Optional.of(keep),
                backup.status());
    }

    /** Returns the backup as Velero restores it, with a new UID. */
    public static Backup restored(Backup backup) {
        return new Backup(
                backup.name(),
                "new-" + backup.uid(),
                backup.version(),
                backup.createdAt(),
                backup.clusterRef(),
                backup.scheduled(),
                backup.keep(),
                backup.status(),
                new Backup.Note(Optional.of(backup.uid()), true));
    }

    /** Returns a mover that was created at {@link Scene#NOW}. */
    public static Mover mover(MoverUser user, MoverReport.Stage stage, String message) {
        return new Mover(
                user, "pod", "token", List.of(), Scene.NOW, Optional.empty(), false, MoverReport.of(stage, message));
    }

    /** Returns the mover after its pod was deleted. */
    public static Mover terminating(Mover mover, Instant deadline) {
        return new Mover(
                mover.user(),
                mover.uid(),
                mover.token(),
                mover.sources(),
                mover.createdAt(),
                Optional.of(deadline),
                mover.cutOver(),
                mover.report());
    }
}
