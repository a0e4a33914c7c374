package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.util.Optional;

/**
 * The second stage of a restore into the running cluster: the backup of the present data, with which the restore can be undone. Clients can
 * only read from before its first snapshot until the request ends, so it has every write that was acknowledged.
 */
public record UndoBackup(RestoreRequest request, Situation situation) {

    /** Returns what the backup would wait for. Clients keep writing meanwhile. */
    static Optional<WaitsUntil> obstacle(Situation situation) {
        return BackupStart.obstacle(situation, false)
                .or(() -> situation
                        .cluster()
                        .kubernetes()
                        .backups()
                        .current()
                        .map(earlier -> new WaitsUntil("ValkeyBackup " + earlier.name() + " is over")));
    }

    /** Returns the request with which clients lose the right to write. */
    static RestoreRequest begin(RestoreRequest request, Situation situation) {
        String name = Backup.undoName(situation.metadata().key().name(), request);
        return request.in(RestoreRequest.State.BACKING_UP, progress(request, ""))
                .afterCheck(request.checked(), Optional.of(name), 0);
    }

    static String words(RestoreRequest request) {
        return "ValkeyBackup " + request.undoBackup().orElse("") + " has the data from before";
    }

    /** Returns the creation of the ValkeyBackup that the published status names, if it is missing. */
    public static Optional<BackupAction> creation(Situation situation) {
        return Filling.readOnlyRequest(situation)
                .filter(request -> new UndoBackup(request, situation).backup().isEmpty())
                .flatMap(RestoreRequest::undoBackup)
                .map(BackupAction.Create::new);
    }

    private Optional<Backup> backup() {
        return situation.cluster().kubernetes().backups().backups().stream()
                .filter(backup -> request.undoBackup().equals(Optional.of(backup.name())))
                .findFirst();
    }

    /** Returns why the request does not get its backup. Clients can't write meanwhile, so it waits for fewer attempts than the backup has. */
    Optional<String> failure() {
        return backup().filter(backup -> backup.isUnfinished()
                        ? backup.status().failures() >= RestoreStart.ATTEMPTS
                        : !backup.isGood() || !backup.isOf(situation.metadata().uid()))
                .map(backup -> "the present data could not be backed up: "
                        + backup.status().message());
    }

    /** Returns how far the backup is; empty once it has ended. */
    Optional<String> progress() {
        Optional<Backup> backup = backup();
        if (backup.filter(known -> !known.isUnfinished()).isPresent()) {
            return Optional.empty();
        }
        return Optional.of(progress(
                request,
                backup.map(known -> known.status().message())
                        .or(() -> situation.ledger().whyRefused(BackupAction.Create.KEY))
                        .orElse("")));
    }

    private static String progress(RestoreRequest request, String detail) {
        return "clients can only read; backing up the present data before " + request.words() + " is restored"
                + (detail.isEmpty() ? "" : " (" + detail + ")");
    }
}
