package com.gomomento.valkey.operator.core.plan.backup;

import com.gomomento.valkey.operator.core.backup.Ancestry;
import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupView;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.JournalStatus;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.RestoreNames;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.rule.Count;
import com.gomomento.valkey.operator.core.plan.situation.DataHistory;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where the data of a restore or an import comes from. */
sealed interface FillSource {
    /**
     * The source is known.
     *
     * @param what the work, such as {@code restoring backup nightly}
     * @param takenAt how old the data is, if that is known
     */
    record Known(MoverTask.Job job, String what, Optional<Instant> takenAt) implements FillSource {
        Optional<String> name() {
            return job instanceof MoverTask.Restore restore ? restore.name() : Optional.empty();
        }
    }

    /** Somebody has to act, or a backup has to complete. */
    record Awaited(String sentence) implements FillSource {}

    /** There is nothing to refill lost slots from. */
    record None(String sentence) implements FillSource {}

    static FillSource of(Fill fill, Situation situation) {
        Optional<BackupView> view = situation.cluster().kubernetes().details().backups();
        if (fill.lost().isPresent() && Filling.onShardLoss(situation) == BackupSpec.OnShardLoss.EMPTY) {
            return new None("the " + BackupWords.lost(situation)
                    + " are served without a complete restore, because onShardLoss is Empty");
        }
        if (view.isEmpty()) {
            return new Awaited(BackupView.UNREADABLE);
        }
        return fill.lost()
                .map(lost -> ofRefill(lost.slots(), fill, situation))
                .or(() -> fill.inPlace()
                        .map(restore -> new Known(
                                new MoverTask.Restore(
                                        Expiry.store(restore.store(), situation.spec()),
                                        fill.backup(),
                                        restore.id(),
                                        List.of(),
                                        SlotSet.EMPTY,
                                        MoverTask.Extent.COPY,
                                        true),
                                "restoring " + RestoreNames.words(fill.backup().orElse("")),
                                Optional.empty())))
                .or(() -> situation.spec().bootstrap().map(asked -> ofBootstrap(asked, view.get(), situation)))
                .orElseGet(() -> new Awaited("spec.bootstrap was removed before all data had arrived;"
                        + " delete the cluster and create it again"));
    }

    private static FillSource ofRefill(SlotSet slots, Fill fill, Situation situation) {
        FillSource source = ofJournal(slots, situation).orElseGet(() -> ofLastBackup(slots, fill, situation));
        if (Filling.onShardLoss(situation) != BackupSpec.OnShardLoss.WAIT) {
            return source;
        }
        ClusterKey key = situation.metadata().key();
        String refill = source instanceof Known known
                ? "; to give them the data of " + BackupWords.source(known)
                        + known.takenAt().map(at -> ", taken at " + at).orElse("") + ": "
                        + BackupSpec.commandFor("Restore", key)
                : ", and the cluster has no Completed ValkeyBackup";
        return new Awaited(BackupWords.lost(slots, situation)
                + " are closed to clients, because spec.backup.onShardLoss is Wait" + refill
                + "; to serve them without their keys: " + BackupSpec.commandFor("Empty", key));
    }

    /** Returns the cluster's journal, unless a backup or a restore has newer data, or the servers can't replay. */
    private static Optional<FillSource> ofJournal(SlotSet slots, Situation situation) {
        if (!situation.spec().keepsJournal()
                || situation.spec().server().version().compareTo(new ServerVersion(8, 1, 0)) < 0) {
            return Optional.empty();
        }
        List<Instant> others = Stream.concat(
                        DataHistory.goodBackups(situation).stream().map(Backup::takenOrCreatedAt),
                        DataHistory.ancestry(situation).replacedAt().stream())
                .toList();
        MoverTask.Restore job = new MoverTask.Restore(
                situation.spec().backup().orElseThrow().store(),
                Optional.of(JournalTime.latest(Optional.of(situation.metadata().uid()))
                        .name()),
                Optional.empty(),
                List.of(),
                slots);
        return situation
                .cluster()
                .backupSummary()
                .continuous()
                .flatMap(JournalStatus::until)
                .filter(until -> others.stream().noneMatch(until::isBefore))
                .map(until -> new Known(
                        job,
                        "restoring " + BackupWords.lost(slots, situation) + " from the journal",
                        Optional.of(until)));
    }

    private static FillSource ofLastBackup(SlotSet slots, Fill fill, Situation situation) {
        Optional<Ancestry.Source> first = DataHistory.ancestry(situation).source();
        List<Backup> good = DataHistory.goodBackups(situation);
        String what = "restoring " + BackupWords.lost(slots, situation) + " from ";
        // A second attempt keeps the keys of the first, so it reads the same backup if it can.
        return good.stream()
                .filter(backup -> fill.backup().equals(Optional.of(backup.name())))
                .findFirst()
                .or(() -> good.stream().findFirst())
                .<FillSource>map(backup -> new Known(
                        restore(backup, store(backup, first, situation), slots),
                        what + "backup " + backup.name(),
                        Optional.of(backup.takenOrCreatedAt())))
                // Files without a ValkeyBackup are older than every backup that was taken of their data.
                .or(() -> first.filter(source -> !source.listed())
                        .map(source -> new Known(
                                new MoverTask.Restore(
                                        Expiry.store(source.store(), situation.spec()),
                                        source.name(),
                                        Optional.empty(),
                                        source.files(),
                                        slots),
                                what + BackupWords.source(source.name(), source.files()),
                                source.takenAt())))
                .orElseGet(() -> new None("the " + BackupWords.lost(situation)
                        + " come back empty, because the cluster has no Completed ValkeyBackup"));
    }

    /** Returns the store to read. An ancestor's credentials may be gone, so its backups are read with those that restored this cluster. */
    private static Store store(Backup backup, Optional<Ancestry.Source> first, Situation situation) {
        Store kept = backup.status().origin().orElseThrow().store();
        Store worked = first.filter(source -> source.store().isSamePlace(kept)
                        && !backup.isOf(situation.metadata().uid()))
                .map(Ancestry.Source::store)
                .orElse(kept);
        return Expiry.store(worked, situation.spec());
    }

    private static FillSource ofBootstrap(Bootstrap asked, BackupView view, Situation situation) {
        return switch (asked) {
            case Bootstrap.Import(Bootstrap.Source source, boolean _) ->
                new Known(new MoverTask.Import(source), "importing from " + source.address(), Optional.empty());
            case Bootstrap.FromStore(Store store, String name) ->
                new Known(
                        new MoverTask.Restore(store, Optional.of(name), Optional.empty(), List.of(), SlotSet.EMPTY),
                        name.equals(Bootstrap.FromStore.NEWEST)
                                ? "restoring the newest backup"
                                : "restoring " + RestoreNames.words(name),
                        Optional.empty());
            case Bootstrap.Standby(Bootstrap.FromStore(Store store, String name), boolean _) ->
                new Known(
                        new MoverTask.Restore(
                                store,
                                Optional.of(name),
                                Optional.empty(),
                                List.of(),
                                SlotSet.EMPTY,
                                MoverTask.Extent.FOLLOW),
                        "following the journal",
                        Optional.empty());
            case Bootstrap.FromFiles(Store store, List<String> files) ->
                new Known(
                        new MoverTask.Restore(store, Optional.empty(), Optional.empty(), files, SlotSet.EMPTY),
                        "restoring " + Count.of(files.size(), "RDB file"),
                        Optional.empty());
            case Bootstrap.FromBackup named ->
                view.referred()
                        .filter(backup -> backup.name().equals(named.name()))
                        .map(backup -> ofBackup(backup, named, situation))
                        .orElseGet(() -> new Awaited("spec.bootstrap.restore.backupRef is " + named.name()
                                + ", but this namespace has no such ValkeyBackup" + newest(view)));
        };
    }

    private static String newest(BackupView view) {
        return view.backups().reversed().stream()
                .filter(backup -> backup.isGood() && !Backup.isUndoName(backup.name()))
                .findFirst()
                .map(backup -> "; the newest one of this cluster's name is " + backup.name() + ", taken at "
                        + backup.takenOrCreatedAt())
                .orElse("");
    }

    private static FillSource ofBackup(Backup backup, Bootstrap.FromBackup named, Situation situation) {
        if (!backup.isGood()) {
            return new Awaited(
                    backup.isUnfinished()
                            ? "the restore waits until ValkeyBackup " + backup.name() + " is Completed"
                            : "ValkeyBackup " + backup.name()
                                    + " has failed or expired; name another one in spec.bootstrap.restore.backupRef");
        }
        return new Known(
                restore(backup, named.store(Expiry.store(backup, situation.spec())), SlotSet.EMPTY),
                "restoring backup " + backup.name(),
                Optional.of(backup.takenOrCreatedAt()));
    }

    private static MoverTask.Restore restore(Backup backup, Store store, SlotSet slots) {
        return new MoverTask.Restore(
                store,
                Optional.of(backup.name()),
                Optional.of(backup.note().original().orElse(backup.uid())),
                List.of(),
                slots);
    }
}
