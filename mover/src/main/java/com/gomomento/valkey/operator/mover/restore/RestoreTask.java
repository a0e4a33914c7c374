package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Restores a backup or plain RDB files into a new cluster, or refills some slots of a running one. It can be run again at any point. */
public record RestoreTask(Task task, Progress progress) {

    /** A key that expired before this has expired by any server's clock. */
    private static final long LONG_AGO =
            System.currentTimeMillis() - Duration.ofHours(1).toMillis();

    /** Returns when the primaries and their replicas have all the data. Otherwise it throws a failure or a refusal. */
    public void run() {
        Cluster cluster = task.cluster();
        boolean refill = task.slots().isPresent();
        SlotSet slots = task.slots().orElse(SlotSet.ALL);
        try (Store store = Store.open(task.store())) {
            List<RestoreFile> files = RestoreFile.of(task, store, slots);
            progress.totalBytes(files.stream().mapToLong(RestoreFile::bytes).sum());
            CheckPass.Findings findings = new CheckPass(cluster, slots, refill, store, progress).run(files);
            // Both change under one lock, so that no report of the first phase shows its bytes falling.
            synchronized (progress) {
                progress.bytes(0);
                progress.phase(Progress.Phase.COPYING);
            }
            try (Target target = Target.open(cluster, slots)) {
                CopyPass.Skipped skipped = new CopyPass(target, refill, store, progress).run(files, findings);
                progress.message(String.join("; ", notes(findings, skipped, refill)));
            }
        }
    }

    /** True if the key has expired by any server's clock. Such a key is neither checked nor sent. */
    static boolean longExpired(Entry.Key key) {
        return key.expiresAt() != 0 && key.expiresAt() < LONG_AGO;
    }

    /** Returns what was in the files and is not in the cluster. */
    private static List<String> notes(CheckPass.Findings findings, CopyPass.Skipped skipped, boolean refill) {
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
        if (!findings.disputed().isEmpty()) {
            notes.add("the files differ in the function libraries " + String.join(", ", findings.disputed())
                    + ", and the first file won");
        }
        if (!findings.moduleData().isEmpty()) {
            notes.add("what modules kept outside of keys, such as search indexes, was left out ("
                    + String.join(", ", findings.moduleData()) + ")");
        }
        if (!findings.importing().isEmpty()) {
            notes.add("a file's keys of " + findings.importing().size()
                    + " slots were left out, because its server was still importing these slots");
        }
        return notes;
    }

    private static String keys(long count) {
        return count == 1 ? "1 key" : count + " keys";
    }
}
