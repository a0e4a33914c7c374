package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.imports.Replay;
import com.gomomento.valkey.operator.mover.journal.Recovery;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.sink.Servers;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restores the data that a journal has for one time. It copies snapshots as any restore does, and then repeats the writes since. */
record TimeRestore(Task task, Progress progress) {

    /** Returns if the time can be restored. It writes nothing. */
    void check() {
        try (Store store = Store.open(task.store())) {
            Recovery recovery = Recovery.to(task.time(), store, task.journal());
            List<Manifest.Shard> snapshots = recovery.parts().stream()
                    .map(part -> part.base().snapshot())
                    .toList();
            progress.message(String.join(
                    "; ", check(new LaterWrites(recovery, store), new CheckMode.BesideClients(snapshots), store)));
            progress.takenAt(recovery.reached());
        }
    }

    private List<String> check(LaterWrites writes, CheckMode mode, Store store) {
        progress.totalBytes(
                writes.bases().stream().mapToLong(RestoreFile::bytes).sum());
        new CheckPass(task.cluster(), SlotSet.ALL, false, mode, store, progress).run(writes.bases());
        return writes.check();
    }

    void run() {
        progress.clean(task.checked());
        try (Store store = Store.open(task.store())) {
            Recovery recovery = Recovery.to(task.time(), store, task.journal());
            LaterWrites writes = new LaterWrites(recovery, store);
            List<String> notes =
                    new ArrayList<>(task.checked() ? List.of() : check(writes, new CheckMode.Closed(), store));
            progress.totalBytes(
                    writes.bases().stream().mapToLong(RestoreFile::bytes).sum());
            progress.takenAt(recovery.reached());
            // This report lets the operator close the cluster.
            progress.beginCopying();
            Servers.awaitUser(task.cluster());
            try (Replay replay = Replay.open(task.cluster(), progress);
                    Target target = Target.open(task.cluster())) {
                writes.bases().getFirst().requireIn(store);
                CopyPass copy =
                        new CopyPass(writes.bases(), writes.into(replay, target), target, false, store, progress);
                copy.run(Optional.empty());
                notes.addAll(copy.notes());
                progress.keys(replay.finish());
            }
            progress.message(String.join("; ", notes));
        }
    }
}
