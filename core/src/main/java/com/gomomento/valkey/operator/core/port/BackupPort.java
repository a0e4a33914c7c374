package com.gomomento.valkey.operator.core.port;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import java.util.List;

/** What backups, restores and imports need from Kubernetes. An adapter that has it also puts a {@link BackupView} into each view. */
public interface BackupPort {
    /** Runs one action for a cluster. */
    ActionResult run(ClusterDeclaration owner, BackupAction action);

    /** Returns the ValkeyBackups that name a cluster which does not exist. */
    List<Backup> orphans(ClusterKey cluster);

    /** Writes the status of one of the {@link #orphans}. */
    ActionResult write(ClusterKey cluster, BackupAction.WriteStatus write);
}
