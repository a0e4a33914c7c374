package com.gomomento.valkey.operator.core.backup;

import java.time.Instant;

/** One write for backups, restores and imports. All of them can be repeated, and the actions of one step are independent. */
public sealed interface BackupAction {
    /** Returns a name for the action that is the same in every step, and reads well after "could not". */
    String key();

    /** Create the ValkeyBackup that the schedule asks for, unless it exists. */
    record Create(String name) implements BackupAction {
        /** The key of every such action. */
        public static final String KEY = "create the scheduled ValkeyBackup";

        @Override
        public String key() {
            return KEY;
        }
    }

    /** Write the status of a ValkeyBackup, if the object has not changed since it was seen. */
    record WriteStatus(Backup backup, BackupStatus status) implements BackupAction {
        @Override
        public String key() {
            return "write the status of ValkeyBackup " + backup.name();
        }
    }

    /** Delete a ValkeyBackup that has no files, if the object has not changed since it was seen. */
    record Delete(Backup backup) implements BackupAction {
        @Override
        public String key() {
            return "delete ValkeyBackup " + backup.name();
        }
    }

    /** Create a mover, unless one of its kind exists, or the ValkeyBackup of its job has changed since it was seen. */
    record Start(MoverTask task) implements BackupAction {
        /** Returns the key of the start of such a mover. */
        public static String key(MoverUser user) {
            return "start the mover for the " + user.purpose();
        }

        @Override
        public String key() {
            return key(task.job().user());
        }
    }

    /**
     * Delete a mover's pod.
     *
     * @param force don't wait for its kubelet
     */
    record Stop(Mover mover, boolean force) implements BackupAction {
        @Override
        public String key() {
            return "stop the mover for the " + mover.user().purpose();
        }
    }

    /** Tell the mover of a journal that no time before this one has to be kept. */
    record KeepFrom(Mover mover, Instant time) implements BackupAction {

        @Override
        public String key() {
            return "tell the journal's mover what has expired";
        }
    }

    /** Tell the mover of an import or of a standby whether the user asks for the cut-over. */
    record CutOver(Mover mover, boolean asked) implements BackupAction {
        /** The key of every such action. */
        public static final String KEY = "tell the mover of the cut-over";

        @Override
        public String key() {
            return KEY;
        }
    }
}
