package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.situation.BackupSources;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.util.List;
import java.util.Optional;

/** The first stage of a restore into the running cluster. A mover reads the backup, and takes its turn with the movers of backups. */
record RestoreCheck(RestoreRequest request, Situation situation) {
    private static final int ATTEMPTS = 3;

    /** Returns the task that the published status asks for. */
    static Optional<MoverTask> wanted(Situation situation) {
        return Filling.preparing(situation)
                .filter(request -> request.state() == RestoreRequest.State.CHECKING)
                .map(request -> new RestoreCheck(request, situation))
                .filter(check -> check.refusal().isEmpty() && !check.hasPassed())
                .flatMap(check -> check.shards().map(check::task));
    }

    private MoverTask task(MoverShards shards) {
        MoverTask.Restore job = job();
        return shards.task(token(inputs(shards, job)), job, 0, situation);
    }

    /** True if all servers have the user with which the mover logs in. */
    static boolean mayStart(Situation situation) {
        return MoverShards.of(SlotSet.ALL, situation)
                .filter(shards -> shards.withoutUser(situation).isEmpty())
                .isPresent();
    }

    /** Returns why the request can't be met, whatever the files are like. */
    Optional<String> refusal() {
        if (Filling.of(situation).filter(Fill::isBootstrapping).isPresent() || Filling.isUnannounced(situation)) {
            return Optional.of("the cluster has yet to get its first data; name the backup in spec.bootstrap.restore");
        }
        if (situation.spec().backup().isEmpty()) {
            return Optional.of("the present data is backed up first, so set spec.backup.store and ask again");
        }
        if (request.isFromSource() && source().isEmpty()) {
            return Optional.of(
                    "the cluster names no store that it was made from; keep spec.bootstrap.restore.store in its manifest");
        }
        return named().filter(backup -> !backup.isGood())
                .map(backup -> "ValkeyBackup " + backup.name() + " is not Completed, or has expired");
    }

    private Optional<Bootstrap.FromStore> source() {
        return request.isFromSource() ? situation.spec().bootstrap().flatMap(Bootstrap::fromStore) : Optional.empty();
    }

    /** A time means the cluster's own journal, whatever else its store has. */
    private String name() {
        Optional<String> journal = request.isFromSource()
                ? source().flatMap(made -> JournalTime.named(made.name())).flatMap(JournalTime::journal)
                : Optional.of(situation.metadata().uid());
        return JournalTime.named(request.backup())
                .map(time -> time.in(journal).name())
                .orElse(request.backup());
    }

    private Optional<Backup> named() {
        return situation
                .cluster()
                .kubernetes()
                .backups()
                .requested()
                .filter(backup -> !request.isFromSource() && backup.name().equals(request.backup()));
    }

    private Optional<MoverShards> shards() {
        // Without the list of ValkeyBackups, the name would be looked up in the wrong store.
        return situation
                .cluster()
                .kubernetes()
                .details()
                .backups()
                .flatMap(_ -> MoverShards.of(SlotSet.ALL, situation));
    }

    /** Returns the job for a ValkeyBackup of the request's name, or else for that folder of the cluster's store or of its source. */
    MoverTask.Restore job() {
        Optional<Backup> named = named();
        return new MoverTask.Restore(
                named.map(backup -> Expiry.store(backup, situation.spec()))
                        .or(() -> source().map(Bootstrap.FromStore::store))
                        .orElseGet(() -> situation.spec().backup().orElseThrow().store()),
                Optional.of(name()),
                named.map(backup -> backup.note().original().orElse(backup.uid())),
                List.of(),
                SlotSet.EMPTY,
                MoverTask.Extent.CHECK);
    }

    /** Returns a digest of what the result depends on; empty while no check can begin. A failover does not change it. */
    Optional<String> inputs() {
        return shards().map(shards -> inputs(shards, job()));
    }

    /** True if the check has passed for the backup and the servers as they are now. */
    boolean hasPassed() {
        return inputs().equals(Optional.of(request.checked()));
    }

    private static String inputs(MoverShards shards, MoverTask.Restore job) {
        return Fingerprint.of(
                        job.toString(),
                        shards.primaries().stream()
                                .map(owner -> owner.slots() + " "
                                        + owner.report().version() + " "
                                        + owner.report().memory().maxBytes())
                                .toList()
                                .toString())
                .hex();
    }

    private String token(String inputs) {
        return "check-" + Fingerprint.of(request.text(), inputs).hex() + "-" + request.failures();
    }

    /** Returns the request with what its mover has reported. */
    RestoreRequest follow(String inputs) {
        String what = "checking " + request.words();
        Optional<Mover> other = situation.cluster().kubernetes().backups().mover(MoverUser.BACKUP);
        Optional<Mover> mover = other.filter(pod -> pod.token().equals(token(inputs)));
        if (mover.isEmpty()) {
            return request.in(
                    RestoreRequest.State.CHECKING,
                    what
                            + situation
                                    .ledger()
                                    .whyRefused(BackupAction.Start.key(MoverUser.BACKUP))
                                    .map(refusal -> "; " + refusal)
                                    .orElse(
                                            BackupSources.running(situation).isPresent()
                                                    ? " once the running backup is over"
                                                    : ", starting the mover"));
        }
        MoverReport report = mover.get().reportAt(situation.now());
        return switch (report.stage()) {
            case COMPLETED -> new RestoreCheck(request.withFound(report.backup()), situation).passed();
            case REFUSED -> RestoreRequestRule.failed(request, report.message());
            case FAILED -> failedOnce(report.message());
            case STARTING, CHECKING, COPYING, FOLLOWING, SCANNED, CUTTING_OVER ->
                QuotaRoom.isNeeded(situation)
                        ? failedOnce(QuotaRoom.GAVE_WAY)
                        : request.in(RestoreRequest.State.CHECKING, what + ", " + BackupWords.progress(report));
        };
    }

    private RestoreRequest passed() {
        return request.in(RestoreRequest.State.CHECKING, request.words() + " can be read and fits")
                .afterCheck(inputs().orElseThrow(), Optional.empty(), 0);
    }

    private RestoreRequest failedOnce(String why) {
        return request.failures() + 1 >= ATTEMPTS
                ? RestoreRequestRule.failed(request, why)
                : request.in(
                                RestoreRequest.State.CHECKING,
                                "checking " + request.words() + " has failed, and is tried again: " + why)
                        .afterCheck("", Optional.empty(), request.failures() + 1);
    }
}
