package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.core.backup.MoverReport.Stage;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.manifest.StoredBackups;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.store.StoreFailure;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Task;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Takes a backup: a snapshot of each shard in turn, and then the manifest. */
public record BackupTask(Task task, Progress progress) {
    /** After a store has failed, cleaning up is likely to fail too, and the user waits for the reason. */
    private static final Duration TIME_TO_CLEAN = Duration.ofSeconds(15);

    /** Returns when the store has the whole backup. A run that fails removes what it wrote, as far as the store lets it. */
    public void run() {
        progress.clean(true);
        try (Cancellation cancellation = new Cancellation()) {
            progress.onStop(cancellation::stopAndWait);
            try (Store store = Store.open(task.store())) {
                Manifest manifest = findOrTake(store, cancellation);
                progress.message("");
                progress.keys(manifest.keys());
                progress.bytes(manifest.bytes());
                progress.takenAt(manifest.takenAt());
            }
        }
    }

    private Manifest findOrTake(Store store, Cancellation cancellation) {
        Folder folder = new Folder(store, task);
        BackupRun run = new BackupRun(folder, HexFormat.of().toHexDigits(new SecureRandom().nextLong()));
        Optional<Manifest> earlier = folder.manifest();
        if (earlier.isPresent()) {
            progress.clean(false);
            return run.adopt(earlier.get());
        }
        if (!task.mayWrite()) {
            task.provenance()
                    .ifPresent(writer -> StoredBackups.requireOwnFolder(
                            task.backup().orElseThrow().name(), task.cluster(), writer, store));
        }
        Map<Cluster.Shard, SlotSet> slots = slots(task.cluster());
        progress.clean(false);
        try {
            // Beginning also shows that the store can be written, before a server forks.
            return run.begin().orElseGet(() -> run.finish(copy(store, folder, run, slots, cancellation)));
        } catch (RuntimeException e) {
            Optional<Failure> reason = cancellation.release();
            progress.clean(giveUp(run) && !isInDoubt(e));
            throw reason.isPresent() ? reason.get() : e;
        }
    }

    private Manifest copy(
            Store store, Folder folder, BackupRun run, Map<Cluster.Shard, SlotSet> slots, Cancellation cancellation) {
        Cluster cluster = task.cluster();
        List<Manifest.Shard> shards = new ArrayList<>();
        slots.forEach((shard, owned) -> {
            progress.message("shard " + (shards.size() + 1) + " of " + slots.size() + ", from pod "
                    + shard.source().pod());
            progress.phase(Stage.COPYING);
            String file = run.file(shard.index());
            Manifest.Shard copied =
                    new ShardCopy(cluster, shard, owned, cancellation, progress).into(store, folder.path(file), file);
            progress.add(copied.keys(), 0);
            shards.add(copied);
        });
        Optional<Failure> stopped = cancellation.release();
        if (stopped.isPresent()) {
            throw stopped.get();
        }
        return new Manifest(
                folder.id(),
                cluster.namespace(),
                cluster.name(),
                cluster.mode(),
                shards.getFirst().takenAt(),
                shards,
                task.provenance());
    }

    /** Each snapshot must have exactly these slots, so the backup covers each slot once. A shard without slots needs no file. */
    private static Map<Cluster.Shard, SlotSet> slots(Cluster cluster) {
        Map<Cluster.Shard, SlotSet> slots = new LinkedHashMap<>();
        for (Cluster.Shard shard : cluster.shards()) {
            try (PodConnection primary = PodConnection.open(cluster, shard.primary())) {
                slots.put(shard, primary.slots());
            }
        }
        slots.values().removeIf(SlotSet::isEmpty);
        if (!Manifest.coverEachSlotOnce(List.copyOf(slots.values()))) {
            int missing = SlotSet.COUNT - SlotSet.union(slots.values()).size();
            throw new Failure((missing > 0
                            ? "no primary owns " + missing + " of the slots"
                            : "two primaries claim the same slots")
                    + "; a backup needs one owner for each slot");
        }
        return slots;
    }

    /** True if a write may still reach the store. A suppressed exception comes from an upload that could not be closed. */
    private static boolean isInDoubt(Throwable e) {
        return (e instanceof StoreFailure failure && failure.perhapsApplied()) || e.getSuppressed().length > 0;
    }

    private static boolean giveUp(BackupRun run) {
        FutureTask<Boolean> cleaning = new FutureTask<>(run::giveUp);
        Thread.ofPlatform().daemon().name("clean").start(cleaning);
        try {
            return cleaning.get(TIME_TO_CLEAN.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
