package com.gomomento.valkey.operator.core.backup;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What one mover is to do.
 *
 * @param token identifies this task among those of the cluster
 * @param servers empty if it only deletes or lists files
 * @param serverSize the resources of each server. The mover takes the same if its namespace refuses the usual size.
 */
public record MoverTask(String token, Job job, Optional<Servers> servers, Optional<Resources> serverSize) {

    /** What a mover does. Its task has the name in lower case. */
    public enum Action {
        BACKUP,
        DELETE,
        RESTORE,
        /** Finds out whether a restore would work, and writes nothing. */
        CHECK,
        /** Lists the backups in the store. */
        LIST,
        IMPORT,
        /** Stores every write of the cluster. */
        JOURNAL,
        /** Restores a journal, and goes on replaying it until the cut-over. */
        STANDBY
    }

    /** The kind of work. */
    public sealed interface Job {
        /** Returns what such a mover does. */
        default Action action() {
            return switch (this) {
                case Take _ -> Action.BACKUP;
                case Delete _ -> Action.DELETE;
                case Restore restore ->
                    switch (restore.extent()) {
                        case LIST -> Action.LIST;
                        case CHECK -> Action.CHECK;
                        case COPY -> Action.RESTORE;
                        case FOLLOW -> Action.STANDBY;
                    };
                case Import _ -> Action.IMPORT;
                case Journal _ -> Action.JOURNAL;
            };
        }

        /** Returns the user with which such a mover logs in, and after which its pod is named. */
        default MoverUser user() {
            return switch (this) {
                case Take _, Delete _ -> MoverUser.BACKUP;
                case Restore restore -> restore.extent() == Extent.CHECK ? MoverUser.BACKUP : MoverUser.RESTORE;
                case Import _ -> MoverUser.IMPORT;
                case Journal _ -> MoverUser.JOURNAL;
            };
        }
    }

    /**
     * Write a backup, unless the store has it already.
     *
     * @param mayWrite false if the mover must first find out that the folder is not another cluster's
     */
    public record Take(Store store, Backup backup, Provenance provenance, boolean mayWrite) implements Job {}

    /**
     * Store every write.
     *
     * @param mayWrite as for {@link Take}
     * @param lastEmptied {@link BackupSummary#lastEmptied}, which the journal notes for its standbys
     * @param closed the slots that are being refilled. The journal keeps their data from before the loss.
     * @param keepFrom what a {@link BackupAction.KeepFrom} would say now
     */
    public record Journal(
            Store store,
            Provenance provenance,
            boolean mayWrite,
            Optional<Instant> lastEmptied,
            SlotSet closed,
            Optional<Instant> keepFrom)
            implements Job {}

    /** Delete the files of a backup, and no others. */
    public record Delete(Store store, Backup backup) implements Job {}

    /**
     * Load a backup or plain RDB files.
     *
     * @param name of the backup or of a {@link JournalTime}; empty for plain files
     * @param id the UID of its ValkeyBackup, if that is known
     * @param slots the lost slots to refill. If it is empty, all keys of the cluster are replaced.
     * @param checked true if another mover has checked the backup. This one reads it only once. It may start while the servers lack its
     *     user, and then waits for that user.
     */
    public record Restore(
            Store store,
            Optional<String> name,
            Optional<String> id,
            List<String> files,
            SlotSet slots,
            Extent extent,
            boolean checked)
            implements Job {
        /** Copies the list. */
        public Restore {
            files = List.copyOf(files);
        }

        /** Creates a job for files that no mover has checked. */
        public Restore(
                Store store,
                Optional<String> name,
                Optional<String> id,
                List<String> files,
                SlotSet slots,
                Extent extent) {
            this(store, name, id, files, slots, extent, false);
        }

        /** Creates a restore that copies the keys. */
        public Restore(Store store, Optional<String> name, Optional<String> id, List<String> files, SlotSet slots) {
            this(store, name, id, files, slots, Extent.COPY);
        }
    }

    /** How far the mover of a {@link Restore} goes. */
    public enum Extent {
        /** It lists the backups of the store in its log, and needs no servers. */
        LIST,
        /** It checks that the backup can be read and fits. Its user can't write, so the servers stay open to clients. */
        CHECK,
        /** It checks, and then copies the keys. */
        COPY,
        /** It copies the latest data of a journal, and then replays each new file. */
        FOLLOW
    }

    /** Copy and follow another server. */
    public record Import(Bootstrap.Source source) implements Job {}

    /** The shards that the mover works on, and the password of its user. */
    public record Servers(List<Shard> shards, SecretText password) {
        /** Copies the list. */
        public Servers {
            shards = List.copyOf(shards);
        }
    }

    /**
     * One shard.
     *
     * @param replicas those that are in sync
     * @param source the member from which a backup takes the snapshot
     */
    public record Shard(ShardId id, Node primary, List<Node> replicas, NodeName source) {
        /** Copies the list. */
        public Shard {
            replicas = List.copyOf(replicas);
        }
    }

    /**
     * One server.
     *
     * @param memoryLimitBytes of its container; 0 if it has none
     * @param hasVolume true if it writes its append-only file to a volume
     */
    public record Node(NodeName name, String ip, NodeId id, long memoryLimitBytes, boolean hasVolume) {}
}
