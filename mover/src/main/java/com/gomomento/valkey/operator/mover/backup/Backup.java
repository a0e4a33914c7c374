package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.store.StoreFailure;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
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

/** One run of a backup: a snapshot of each shard in turn, and then the manifest. {@link Folder} tells how runs get along. */
public final class Backup {
    /** After a store has failed, cleaning up is likely to fail too, and the user waits for the reason. */
    private static final Duration TIME_TO_CLEAN = Duration.ofSeconds(15);

    private final Task task;
    private final Progress progress;
    private final String run = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
    private boolean written;
    private boolean mayBeNamed;

    /** Takes a task with a cluster, a store and a backup. */
    public Backup(Task task, Progress progress) {
        this.task = task;
        this.progress = progress;
    }

    /** Returns when the store has the whole backup. A run that fails removes what it wrote, as far as the store lets it. */
    public void run() {
        try (Brake brake = new Brake()) {
            progress.onStop(brake::stopAndWait);
            progress.clean(true);
            try (Store store = Store.open(task.store())) {
                Folder folder = new Folder(store, task);
                Manifest manifest = folder.manifest()
                        .map(earlier -> adopt(folder, earlier))
                        .orElseGet(() -> takeOrClean(store, folder, brake));
                progress.clean(false);
                progress.message("");
                progress.keys(manifest.keys());
                progress.bytes(manifest.bytes());
                progress.takenAt(manifest.takenAt());
            }
        }
    }

    /** Another run has finished the backup. */
    private Manifest adopt(Folder folder, Manifest manifest) {
        progress.clean(false);
        if (!folder.hasAllFilesOf(manifest)) {
            throw new Refusal(
                    folder.location() + " was completed, but has lost a file since; create another ValkeyBackup");
        }
        tidy(() -> folder.clearOthers(run));
        return manifest;
    }

    private Manifest takeOrClean(Store store, Folder folder, Brake brake) {
        try {
            return take(store, folder, brake);
        } catch (RuntimeException e) {
            Optional<Failure> reason = brake.release();
            boolean inDoubt = mayBeNamed || isInDoubt(e);
            if (written && !mayBeNamed) {
                progress.clean(clean(folder) && !inDoubt);
            }
            throw reason.isPresent() ? reason.get() : e;
        }
    }

    private Manifest take(Store store, Folder folder, Brake brake) {
        Cluster cluster = task.cluster();
        Map<Cluster.Shard, SlotSet> slots = slots(cluster);
        // This also shows that the store can be written, before a server forks.
        written = true;
        progress.clean(false);
        folder.mark(run, Folder.RUNNING);
        folder.clearOthers(run);
        Optional<Manifest> meanwhile = folder.manifest();
        if (meanwhile.isPresent()) {
            tidy(() -> folder.remove(run));
            return adopt(folder, meanwhile.get());
        }
        List<Manifest.Shard> shards = new ArrayList<>();
        slots.forEach((shard, owned) -> {
            progress.message("shard " + (shards.size() + 1) + " of " + slots.size() + ", from pod "
                    + shard.source().pod());
            progress.phase(Progress.Phase.COPYING);
            String file = folder.file(run, "shard-" + shard.index() + ".rdb");
            Manifest.Shard copied =
                    new ShardCopy(cluster, shard, owned, brake, progress).into(store, folder.path(file), file);
            progress.add(copied.keys(), 0);
            shards.add(copied);
        });
        Optional<Failure> stopped = brake.release();
        if (stopped.isPresent()) {
            throw stopped.get();
        }
        return finish(
                folder,
                new Manifest(
                        folder.id(),
                        cluster.namespace(),
                        cluster.name(),
                        cluster.mode(),
                        shards.getFirst().takenAt(),
                        shards));
    }

    /** Each snapshot must have exactly these slots, so the backup covers each slot once. A shard without slots needs no file. */
    private static Map<Cluster.Shard, SlotSet> slots(Cluster cluster) {
        Map<Cluster.Shard, SlotSet> slots = new LinkedHashMap<>();
        for (Cluster.Shard shard : cluster.shards()) {
            try (Server primary = Server.open(cluster, shard.primary())) {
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

    private Manifest finish(Folder folder, Manifest manifest) {
        folder.mark(run, Folder.FINISHING);
        if (!folder.isMarked(run, Folder.RUNNING)) {
            throw new Failure("another mover has taken over " + folder.location());
        }
        if (!folder.hasAllFilesOf(manifest)) {
            throw lostFile(folder);
        }
        // Not every store honours the condition with which the manifest is written.
        if (folder.manifest().isEmpty()) {
            mayBeNamed = true;
            mayBeNamed = folder.publish(run, manifest);
        }
        if (!mayBeNamed) {
            Manifest others = folder.manifest().orElseThrow(() -> lostFile(folder));
            tidy(() -> folder.remove(run));
            return adopt(folder, others);
        }
        if (!folder.hasAllFilesOf(manifest)) {
            folder.deleteManifest();
            mayBeNamed = false;
            throw lostFile(folder);
        }
        tidy(() -> {
            folder.unmark(run, Folder.RUNNING);
            folder.unmark(run, Folder.FINISHING);
        });
        return manifest;
    }

    private static Failure lostFile(Folder folder) {
        return new Failure(
                folder.location() + " has lost a file that was just written; check what else deletes in the store");
    }

    private static boolean isInDoubt(Throwable e) {
        return (e instanceof StoreFailure failure && failure.perhapsApplied()) || e.getSuppressed().length > 0;
    }

    /** Returns true if no run has anything left. */
    private boolean clean(Folder folder) {
        FutureTask<Boolean> cleaning = new FutureTask<>(() -> {
            folder.remove(run);
            boolean empty = folder.runs().isEmpty();
            folder.deleteIfEmpty();
            return empty;
        });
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

    /** The backup is whole without this, and deleting it removes what stays. */
    private static void tidy(Runnable removal) {
        try {
            removal.run();
        } catch (Failure e) {
            System.err.println("needless files stay: " + e.getMessage());
        }
    }
}
