package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.util.Optional;

/** The steps of one mover in a backup's folder, before and after its snapshots. {@link Folder} explains why their order matters. */
final class BackupRun {
    private final Folder folder;
    private final String name;
    private boolean mayBeInManifest;

    BackupRun(Folder folder, String name) {
        this.folder = folder;
        this.name = name;
    }

    String file(int shard) {
        return folder.file(name, "shard-" + shard + ".rdb");
    }

    /** Takes the folder over, and returns the manifest if another run has just written it. */
    Optional<Manifest> begin() {
        folder.mark(name, Folder.RUNNING);
        folder.clearOthers(name);
        return folder.manifest().map(this::giveWay);
    }

    /** Returns the manifest that counts, which may be another run's. */
    Manifest finish(Manifest manifest) {
        folder.mark(name, Folder.FINISHING);
        if (!folder.isMarked(name, Folder.RUNNING)) {
            throw new Failure("another mover has taken over " + folder.location());
        }
        if (!folder.hasAllFilesOf(manifest)) {
            throw lostFile();
        }
        // Not every store honours the condition with which the manifest is written.
        if (folder.manifest().isEmpty()) {
            mayBeInManifest = true;
            mayBeInManifest = folder.publish(name, manifest);
        }
        if (!mayBeInManifest) {
            return giveWay(folder.manifest().orElseThrow(this::lostFile));
        }
        if (!folder.hasAllFilesOf(manifest)) {
            folder.deleteManifest();
            mayBeInManifest = false;
            throw lostFile();
        }
        tidy(() -> {
            folder.unmark(name, Folder.RUNNING);
            folder.unmark(name, Folder.FINISHING);
        });
        return manifest;
    }

    /** Accepts the backup that another run has finished. */
    Manifest adopt(Manifest manifest) {
        if (!folder.hasAllFilesOf(manifest)) {
            throw new Refusal(
                    folder.location() + " was completed, but has lost a file since; create another ValkeyBackup");
        }
        tidy(() -> folder.clearOthers(name));
        return manifest;
    }

    /** Removes this run's files, unless a manifest may name them. Returns true if no run has anything left. */
    boolean giveUp() {
        if (mayBeInManifest) {
            return false;
        }
        folder.remove(name);
        boolean empty = folder.runs().isEmpty();
        folder.deleteIfEmpty();
        return empty;
    }

    private Manifest giveWay(Manifest others) {
        tidy(() -> folder.remove(name));
        return adopt(others);
    }

    private Failure lostFile() {
        return new Failure(
                folder.location() + " has lost a file that was just written; check what else deletes in the store");
    }

    /** Ignores a failed removal. The backup is complete without it, and the remaining files are deleted with the backup. */
    private static void tidy(Runnable removal) {
        try {
            removal.run();
        } catch (Failure e) {
            System.err.println("needless files stay: " + e.getMessage());
        }
    }
}
