package com.gomomento.valkey.operator.core.reconcile.backup;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.plan.BackupPlanner;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.BackupPort;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.reconcile.step.ActionJournal;
import com.gomomento.valkey.operator.core.reconcile.step.ChangeGate;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the actions of {@link BackupPlanner}. They come last in a step, so that no repair waits for them. */
public final class BackupStep {
    private static final String TARGET = "operator.backup";

    /** A queue of a hundred ValkeyBackups must not keep the next step from noticing a failure. */
    private static final int MOST_ACTIONS = 4;

    private BackupStep() {}

    /** Returns what the API server has answered, by the keys of the actions. Those that it refused a moment ago are left out. */
    public static Map<String, ActionResult> run(
            Context context,
            BackupPort port,
            ClusterDeclaration cluster,
            ChangeGate gate,
            List<BackupAction> actions,
            Ledger ledger) {
        Map<String, ActionResult> results = new LinkedHashMap<>();
        for (BackupAction action : actions) {
            if (ledger.holdsBack(action.key(), context.now())
                    || (needsFreshInputs(action) && !gate.isOpenOnFreshCopies())) {
                continue;
            }
            ActionResult result = port.run(cluster, action);
            results.put(action.key(), result);
            ActionJournal.failure(context.key(), action.key(), result).ifPresent(context.journal()::record);
            if (result instanceof ActionResult.Applied) {
                tell(action, context);
            }
            if (result instanceof ActionResult.Unknown || results.size() == MOST_ACTIONS) {
                break;
            }
        }
        return results;
    }

    /** Tells ValkeyBackups that their cluster does not exist. */
    public static void withoutCluster(BackupPort port, ClusterKey key, Journal journal) {
        for (BackupAction.WriteStatus write : BackupPlanner.withoutCluster(port.orphans(key))) {
            ActionJournal.failure(key, write.key(), port.write(key, write)).ifPresent(journal::record);
        }
    }

    /** True if {@link #withoutCluster} has a status to write. */
    public static boolean hasUntoldOrphans(BackupPort port, ClusterKey key) {
        return !BackupPlanner.withoutCluster(port.orphans(key)).isEmpty();
    }

    /** True if an action needs confirmed inputs. A stale cache could miss a data loss or a longer retention, or stop a newer attempt's mover. */
    private static boolean needsFreshInputs(BackupAction action) {
        return switch (action) {
            case BackupAction.WriteStatus write -> write.backup().isGood();
            case BackupAction.Start _, BackupAction.Stop _, BackupAction.CutOver _, BackupAction.KeepFrom _ -> true;
            case BackupAction.Create _, BackupAction.Delete _ -> false;
        };
    }

    private static void tell(BackupAction action, Context context) {
        switch (action) {
            case BackupAction.Start(MoverTask task) ->
                context.tell(
                        Journal.Level.INFO,
                        TARGET,
                        "mover started",
                        "purpose",
                        task.job().user().purpose(),
                        "task",
                        task.token());
            case BackupAction.Delete(Backup backup) ->
                context.tell(Journal.Level.INFO, TARGET, "backup deleted", "backup", backup.name());
            case BackupAction.WriteStatus(Backup backup, BackupStatus status) -> {
                if (backup.isUnfinished() && status.state() == BackupStatus.State.COMPLETED) {
                    context.tell(Journal.Level.INFO, TARGET, "backup completed", "backup", backup.name());
                } else if (backup.isUnfinished() && status.state() == BackupStatus.State.FAILED) {
                    context.tell(
                            Journal.Level.WARN,
                            TARGET,
                            "backup failed",
                            "backup",
                            backup.name(),
                            "error",
                            status.message());
                }
            }
            case BackupAction.Create _, BackupAction.Stop _, BackupAction.CutOver _, BackupAction.KeepFrom _ -> {}
        }
    }
}
