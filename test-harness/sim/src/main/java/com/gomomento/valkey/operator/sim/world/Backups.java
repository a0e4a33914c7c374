package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.BackupGoal;
import com.gomomento.valkey.operator.sim.check.ClosedWhileFilled;
import com.gomomento.valkey.operator.sim.check.FilledCompletely;
import com.gomomento.valkey.operator.sim.check.RestoredOnce;
import com.gomomento.valkey.operator.sim.check.Retention;
import com.gomomento.valkey.operator.sim.check.WholeJournal;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.mover.MoverListener;
import com.gomomento.valkey.operator.sim.mover.MoverProcess;
import com.gomomento.valkey.operator.sim.store.Sources;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The parts that only a world with backups has, connected. */
final class Backups implements MoverListener {

    private final World world;
    private final Sources sources = new Sources();
    private final BackupUsers users;
    private final MoverFaults faults;
    private final BackupGoal goal;
    private final FilledCompletely filled;
    private final RestoredOnce restored;
    private final WholeJournal journals;
    private final Set<String> scheduled = new TreeSet<>();
    private final Map<String, ObjectKey> lastBackups = new TreeMap<>();

    Backups(World world, Dice dice) {
        this.world = world;
        this.users = new BackupUsers(world, sources.bucket(), dice.split());
        this.goal = new BackupGoal(world.truth(), sources.bucket());
        this.faults = new MoverFaults(world, sources.bucket(), goal);
        this.filled = new FilledCompletely(
                world.truth(), sources, world.scenario().memory().evicts());
        this.restored = new RestoredOnce(world.truth(), sources.bucket());
        this.journals = new WholeJournal(world.truth(), sources.bucket());
        if (world.scenario().has(Trait.JOURNALS)) {
            world.invariants().add(journals);
        }
        world.api().installBackups();
        world.invariants().add(new ClosedWhileFilled(world.truth()));
        world.invariants().add(filled);
        world.invariants().add(restored);
        world.invariants().add(new Retention(world.truth(), sources.bucket()));
        world.api().listen(change -> heard(change, dice));
    }

    BackupUsers users() {
        return users;
    }

    void strike(Happening.Kind kind, Dice dice) {
        switch (kind) {
            case WISH_BACKUP -> users.askForBackup(dice);
            case WISH_RESTORE -> users.askForRestore(dice);
            case WISH_RETENTION -> users.changeMind(dice);
            default -> faults.strike(kind, dice);
        }
    }

    void heal() {
        faults.heal();
        users.settle();
    }

    /** Returns what is unfinished. Once nothing is, the user asks each cluster for one more backup, which has to be Completed. */
    Optional<String> firstGap() {
        return users.endJournals()
                .or(goal::firstGap)
                .or(() -> world.scenario().clusters().stream()
                        .map(Scenario.ClusterPlan::key)
                        .filter(cluster ->
                                world.api().get(ObjectKey.cluster(cluster)).isPresent())
                        .map(cluster -> lastBackups.computeIfAbsent(cluster.name(), _ -> users.askForBackup(cluster)))
                        .filter(key -> world.api()
                                .get(key)
                                .map(Stored::backup)
                                .filter(Backup::isGood)
                                .isEmpty())
                        .findFirst()
                        .map(key -> key + " is not Completed"));
    }

    void atTheEnd() {
        filled.atTheEnd();
    }

    private void heard(ApiServer.Change change, Dice dice) {
        Stored object = change.object();
        if (object.content() instanceof Content.MoverPod pod) {
            if (scheduled.add(object.uid())) {
                new MoverProcess(world.truth(), sources, this, dice.split(), object).schedule();
            }
            if (change.deleted() && pod.task().job() instanceof MoverTask.Take take && isAwaited(take.backup())) {
                goal.excuse(take.backup());
            }
        } else if (object.content() instanceof Content.ValkeyBackup backup) {
            BackupStatus status = backup.status();
            world.trace()
                    .tell(
                            "api",
                            object.key()
                                    + (change.deleted()
                                            ? " is gone"
                                            : " is " + status.state() + (status.leftovers() ? " with leftovers " : " ")
                                                    + status.message()));
        }
    }

    /** True if the status of a backup does not have the result of the mover that was started for it. */
    private boolean isAwaited(Backup started) {
        return world.api().list(Kind.BACKUP).stream()
                .map(Stored::backup)
                .anyMatch(now -> now.uid().equals(started.uid())
                        && now.isUnfinished()
                        && now.status().failures() == started.status().failures());
    }

    @Override
    public void started(MoverProcess mover) {
        faults.started(mover);
    }

    @Override
    public void said(MoverProcess mover, MoverReport report) {
        world.trace().tell("mover", mover + " " + report.stage() + " " + report.message());
        if (report.isFinal()) {
            MoverTask.Job job = mover.task().job();
            world.count("mover " + work(job) + " " + report.stage());
            if (job instanceof MoverTask.Restore restore
                    && restore.extent() == MoverTask.Extent.CHECK
                    && report.stage() == MoverReport.Stage.COMPLETED) {
                restored.checked(mover.clusterUid(), report.backup().orElseThrow());
            }
        }
        if (report.stage() == MoverReport.Stage.COMPLETED) {
            faults.completed(mover);
        }
    }

    @Override
    public void writes(MoverProcess mover, Server server, boolean flush) {
        world.roster().find(server.id()).ifPresent(process -> world.invariants().filling(process, flush));
    }

    @Override
    public void marks(MoverProcess mover, Server primary, SlotSet slots) {
        journals.marks(mover.clusterUid(), primary, slots);
    }

    private static String work(MoverTask.Job job) {
        return switch (job) {
            case MoverTask.Restore restore when restore.extent() == MoverTask.Extent.FOLLOW -> "Standby";
            case MoverTask.Restore restore
            when restore.extent() == MoverTask.Extent.COPY
                    && restore.name().flatMap(JournalTime::named).isPresent() ->
                restore.slots().isEmpty() ? "RestoreOfTime" : "RefillFromJournal";
            case MoverTask.Restore restore when !restore.slots().isEmpty() -> "Refill";
            case MoverTask.Restore restore when restore.extent() == MoverTask.Extent.CHECK -> "Check";
            case MoverTask.Restore restore when restore.extent() == MoverTask.Extent.LIST -> "List";
            default -> job.getClass().getSimpleName();
        };
    }
}
