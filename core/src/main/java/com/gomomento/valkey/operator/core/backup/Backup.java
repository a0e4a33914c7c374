package com.gomomento.valkey.operator.core.backup;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One ValkeyBackup.
 *
 * @param version {@code metadata.resourceVersion}
 * @param clusterRef the name of its ValkeyCluster, which need not exist
 * @param scheduled true if the operator has created it
 * @param keep the annotation {@link #KEEP}; empty without it
 */
public record Backup(
        String name,
        String uid,
        String version,
        Instant createdAt,
        String clusterRef,
        boolean scheduled,
        Optional<Boolean> keep,
        BackupStatus status,
        Note note) {

    /**
     * Backup tools restore a ValkeyBackup with a new UID and without its status. So a Completed one has a copy of both in an annotation.
     *
     * @param original the UID under which its files were written, if it had another one then
     * @param written false if the object has yet to get that annotation, or the status that was read from it
     */
    public record Note(Optional<String> original, boolean written) {

        /** The object was never restored, and needs no write. */
        public static final Note NONE = new Note(Optional.empty(), true);
    }

    /** Creates a ValkeyBackup that was never restored. */
    public Backup(
            String name,
            String uid,
            String version,
            Instant createdAt,
            String clusterRef,
            boolean scheduled,
            Optional<Boolean> keep,
            BackupStatus status) {
        this(name, uid, version, createdAt, clusterRef, scheduled, keep, status, Note.NONE);
    }

    /**
     * With {@code true} in this annotation, retention never deletes the backup. With {@code false}, retention may delete it even if it is from before
     * a loss of data.
     */
    public static final String KEEP = "valkey.gomomento.com/keep";

    /** Orders backups by their age, the oldest first. */
    public static final Comparator<Backup> BY_AGE =
            Comparator.comparing(Backup::takenOrCreatedAt).thenComparing(Backup::name);

    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final DateTimeFormatter SECOND =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final Pattern UNDO = Pattern.compile(".+-before-restore-\\d{8}-\\d{6}-[0-9a-f]{5}");

    /** Returns the name of the backup of the data that a restore into the running cluster replaces. */
    public static String undoName(String cluster, RestoreRequest request) {
        return cluster + "-before-restore-" + SECOND.format(request.latest().orElseThrow()) + "-"
                + Fingerprint.of(request.text()).hex().substring(0, 5);
    }

    /** True for an {@link #undoName}. Only the name tells the undo backups of earlier releases from other backups. */
    public static boolean isUndoName(String name) {
        return UNDO.matcher(name).matches();
    }

    /** Returns the name of the backup that is due at this time. Clusters of one name that share a store get different names. */
    public static String scheduledName(String cluster, String clusterUid, Instant due) {
        return cluster + "-" + MINUTE.format(due) + suffix(clusterUid);
    }

    /** Returns the end of each {@link #scheduledName} of a cluster. */
    public static String suffix(String clusterUid) {
        return "-" + Fingerprint.of(clusterUid).hex().substring(0, 5);
    }

    /** True if it is Pending or Running. */
    public boolean isUnfinished() {
        return status.state() == BackupStatus.State.PENDING || status.state() == BackupStatus.State.RUNNING;
    }

    /** True if it can be restored: it is Completed, and retention has not begun to delete it. */
    public boolean isGood() {
        return status.state() == BackupStatus.State.COMPLETED
                && !status.leftovers()
                && status.origin().isPresent();
    }

    /** True if it holds, or was to hold, the data of the cluster with this UID. */
    public boolean isOf(String clusterUid) {
        return status.origin()
                .filter(origin -> origin.clusterUid().equals(clusterUid))
                .isPresent();
    }

    /** Returns when its data was read or, until that is known, when it was asked for. */
    public Instant takenOrCreatedAt() {
        return status.content().map(BackupStatus.Content::takenAt).orElse(createdAt);
    }
}
