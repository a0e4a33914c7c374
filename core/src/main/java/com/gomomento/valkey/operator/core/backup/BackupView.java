package com.gomomento.valkey.operator.core.backup;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The ValkeyBackups and movers that concern one cluster.
 *
 * @param backups those whose {@code clusterRef} is its name, the oldest first
 * @param referred the one that {@code spec.bootstrap.restore} names, in {@code backupRef} or in {@code name}
 * @param ofAncestors the good ones of the clusters with other names in its {@link Ancestry}
 * @param requested the one that the annotation of a {@link RestoreRequest} names
 */
public record BackupView(
        List<Backup> backups,
        Optional<Backup> referred,
        List<Mover> movers,
        List<Backup> ofAncestors,
        Optional<Backup> requested) {
    /** The view without ValkeyBackups and movers. */
    public static final BackupView NONE = new BackupView(List.of(), Optional.empty(), List.of());

    /** What users are told if the adapter gives no view. */
    public static final String UNREADABLE =
            "the operator can't list ValkeyBackups; apply the CRDs and the RBAC of its release";

    /** Orders the backups, and copies the movers. */
    public BackupView {
        backups = backups.stream().sorted(Backup.BY_AGE).toList();
        movers = List.copyOf(movers);
        ofAncestors = ofAncestors.stream().sorted(Backup.BY_AGE).toList();
    }

    /** Creates the view of a cluster that asks for no restore. */
    public BackupView(List<Backup> backups, Optional<Backup> referred, List<Mover> movers, List<Backup> ofAncestors) {
        this(backups, referred, movers, ofAncestors, Optional.empty());
    }

    /** Creates a view without the backups of other clusters. */
    public BackupView(List<Backup> backups, Optional<Backup> referred, List<Mover> movers) {
        this(backups, referred, movers, List.of());
    }

    /** Returns its own backups and those of its ancestors, the oldest first. */
    public List<Backup> all() {
        return ofAncestors.isEmpty()
                ? backups
                : Stream.concat(backups.stream(), ofAncestors.stream())
                        .sorted(Backup.BY_AGE)
                        .toList();
    }

    /** True while a mover exists, or a backup still needs one. The journal's mover never ends, so it counts only while it is not at work. */
    public boolean hasWork() {
        return movers.stream().anyMatch(mover -> mover.user() != MoverUser.JOURNAL || !mover.isAtWork())
                || backups.stream()
                        .anyMatch(backup ->
                                backup.isUnfinished() || backup.status().leftovers());
    }

    /** Returns the mover that logs in as this user. */
    public Optional<Mover> mover(MoverUser user) {
        return movers.stream().filter(mover -> mover.user() == user).findFirst();
    }

    /** Returns the backups of this cluster that can be restored, the newest first. Those of an earlier cluster of its name don't count. */
    public List<Backup> good(String clusterUid) {
        return good(List.of(clusterUid));
    }

    /** Returns the backups of any of these clusters that can be restored, the newest first. */
    public List<Backup> good(List<String> clusterUids) {
        return backups.reversed().stream()
                .filter(backup -> backup.isGood() && clusterUids.stream().anyMatch(backup::isOf))
                .toList();
    }

    /** Returns the backup that is taken now, or next. A backup that has begun stays first, also while it waits for a mover. */
    public Optional<Backup> current() {
        return backups.stream()
                .filter(Backup::isUnfinished)
                .min(Comparator.comparing(backup -> backup.status().origin().isEmpty()));
    }
}
