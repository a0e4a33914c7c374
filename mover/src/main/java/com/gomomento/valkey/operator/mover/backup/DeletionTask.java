package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Task;
import java.util.Set;

/** Deletes what the mover has written for one backup, and nothing else. It may run any number of times. */
public record DeletionTask(Task task) {
    /** Returns when nothing of the backup is left. */
    public void run() {
        try (Store store = Store.open(task.store())) {
            delete(new Folder(store, task));
        }
    }

    static void delete(Folder folder) {
        folder.deleteManifest();
        Set<String> runs = folder.runs();
        runs.forEach(run -> folder.unmark(run, Folder.RUNNING));
        // A run that was finishing may write its manifest at any time. It then looks for its files, and takes the
        // manifest back.
        folder.deleteManifest();
        runs.forEach(folder::remove);
        folder.deleteManifest();
        if (!folder.runs().isEmpty()) {
            throw new Failure(folder.location() + " still has files of the backup; another mover may be writing them");
        }
        folder.deleteIfEmpty();
    }
}
