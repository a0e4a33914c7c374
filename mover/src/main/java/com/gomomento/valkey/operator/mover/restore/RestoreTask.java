package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.imports.AofReplay;
import com.gomomento.valkey.operator.mover.manifest.StoredBackups;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.sink.Servers;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restores a backup, RDB files or append-only files into a new cluster, or refills some slots of a running one. It can be run again at any point. */
public record RestoreTask(Task task, Progress progress) {

    /** A key that expired before this has expired by any server's clock. */
    private static final long LONG_AGO =
            System.currentTimeMillis() - Duration.ofHours(1).toMillis();

    /** Returns when the primaries and their replicas have all the data. Otherwise it throws a failure or a refusal. */
    public void run() {
        if (task.journalTime().isPresent()) {
            new TimeRestore(task, task.journalTime().get(), progress).run();
            return;
        }
        if (task.backup().isEmpty() && task.files().isEmpty()) {
            throw new Refusal("the restore names neither a backup nor a file; set spec.bootstrap.restore");
        }
        progress.clean(task.checked());
        SlotSet slots = task.slots().orElse(SlotSet.ALL);
        try (Store store = Store.open(task.store())) {
            Optional<StoredBackups.Named> backup = task.backup().map(_ -> backup(store));
            Optional<PlainFiles> plain =
                    backup.isPresent() ? Optional.empty() : Optional.of(PlainFiles.of(task.files(), store));
            List<RestoreFile> files = plain.isPresent()
                    ? plain.get().paths().stream()
                            .map(path -> RestoreFile.plain(path, store, slots))
                            .toList()
                    : RestoreFile.ofBackup(backup.orElseThrow(), store, slots);
            progress.totalBytes(files.stream().mapToLong(RestoreFile::bytes).sum());
            boolean appendOnly = plain.filter(PlainFiles::appendOnly).isPresent();
            List<String> notes = new ArrayList<>(appendOnly ? replay(files, store) : copy(files, slots, store));
            backup.flatMap(StoredBackups.Named::note).ifPresent(notes::addFirst);
            plain.ifPresent(found -> notes.addAll(found.notes()));
            progress.message(String.join("; ", notes));
        }
    }

    /** Returns if a backup can be read and fits the servers. It writes nothing, so clients may use the servers meanwhile. */
    public void check() {
        if (task.journalTime().isPresent()) {
            new TimeRestore(task, task.journalTime().get(), progress).check();
            return;
        }
        try (Store store = Store.open(task.store())) {
            StoredBackups.Named backup = backup(store);
            List<RestoreFile> files = RestoreFile.ofBackup(backup, store, SlotSet.ALL);
            progress.totalBytes(files.stream().mapToLong(RestoreFile::bytes).sum());
            progress.keys(backup.manifest().keys());
            new CheckPass(
                            task.cluster(),
                            SlotSet.ALL,
                            false,
                            new CheckMode.BesideClients(backup.manifest().shards()),
                            store,
                            progress)
                    .run(files);
        }
    }

    private StoredBackups.Named backup(Store store) {
        StoredBackups.Named found = StoredBackups.find(task.backup().orElseThrow(), store);
        progress.backup(found.name());
        return found;
    }

    private List<String> copy(List<RestoreFile> files, SlotSet slots, Store store) {
        boolean refill = task.slots().isPresent();
        Optional<CheckPass.Findings> findings = Optional.empty();
        if (task.checked()) {
            files.stream()
                    .flatMap(file -> file.takenAt().stream())
                    .min(Instant::compareTo)
                    .ifPresent(progress::takenAt);
            // This report lets the operator close the cluster.
            progress.beginCopying();
            Servers.awaitUser(task.cluster());
        } else {
            findings = Optional.of(
                    new CheckPass(task.cluster(), slots, refill, new CheckMode.Closed(), store, progress).run(files));
            progress.beginCopying();
        }
        List<String> notes = new ArrayList<>();
        findings.flatMap(CheckPass.Findings::emptySlots).ifPresent(notes::add);
        try (Target target = Target.open(task.cluster(), slots)) {
            // The wait may have been long, and the data must not be deleted while the store is away.
            files.getFirst().requireIn(store);
            CopyPass copy = new CopyPass(files, target, refill, store, progress);
            notes.addAll(notes(copy.run(findings.map(CheckPass.Findings::checksums)), refill));
            notes.addAll(copy.notes());
        }
        if (!refill) {
            AofReplay.cleanUpReplicas(task.cluster());
        }
        return notes;
    }

    private List<String> replay(List<RestoreFile> files, Store store) {
        if (task.slots().isPresent()) {
            throw new Refusal(
                    "the cluster was restored from append-only files and has no backup since, and those can't refill single slots;"
                            + " restore them into a new cluster, or set spec.backup.onShardLoss to Empty");
        }
        return AofReplay.run(
                files.stream()
                        .map(file -> new AofReplay.File(
                                file.location(), () -> file.content(store.read(file.path()), progress)))
                        .toList(),
                task.cluster(),
                progress);
    }

    /** True if the key has expired by any server's clock. Such a key is neither checked nor sent. */
    static boolean longExpired(Entry.Key key) {
        return key.expiresAt() != 0 && key.expiresAt() < LONG_AGO;
    }

    /** Returns sentences about the keys that were in the files and are not in the cluster. */
    private static List<String> notes(CopyPass.Skipped skipped, boolean refill) {
        List<String> notes = new ArrayList<>();
        if (skipped.expired() > 0) {
            notes.add(keys(skipped.expired()) + " had expired since the data was saved");
        }
        if (skipped.taken() > 0) {
            notes.add(keys(skipped.taken())
                    + (refill ? " existed already and stayed" : " came again in a later file, and the first file won"));
        }
        if (skipped.evicted() > 0) {
            notes.add("the servers are full and have evicted " + keys(skipped.evicted()));
        }
        return notes;
    }

    private static String keys(long count) {
        return count == 1 ? "1 key" : count + " keys";
    }
}
