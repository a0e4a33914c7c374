package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.journal.Recovery;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.sink.Servers;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Task;
import java.util.ArrayList;
import java.util.List;

/** Restores the data that a journal has for one time, or refills lost slots with it. */
record TimeRestore(Task task, JournalTime time, Progress progress) {

    /** Returns if the time can be restored. It writes nothing. */
    void check() {
        try (Store store = Store.open(task.store())) {
            Recovery recovery = find(store);
            List<Manifest.Shard> snapshots = recovery.parts().stream()
                    .map(part -> part.base().orElseThrow().snapshot())
                    .toList();
            progress.message(String.join("; ", check(recovery, new CheckMode.BesideClients(snapshots), store)));
        }
    }

    private Recovery find(Store store) {
        Recovery recovery = Recovery.to(time, store, slots());
        progress.backup(recovery.time().name());
        progress.takenAt(recovery.reached());
        progress.totalBytes(recovery.parts().stream()
                .mapToLong(part -> part.base().orElseThrow().snapshot().bytes())
                .sum());
        return recovery;
    }

    private SlotSet slots() {
        return task.slots().orElse(SlotSet.ALL);
    }

    private List<String> check(Recovery recovery, CheckMode mode, Store store) {
        new CheckPass(task.cluster(), slots(), task.slots().isPresent(), mode, store, progress)
                .run(JournalReplay.bases(recovery, store));
        return recovery.check();
    }

    void run() {
        progress.clean(task.checked());
        try (Store store = Store.open(task.store())) {
            Recovery recovery = find(store);
            List<String> notes =
                    new ArrayList<>(task.checked() ? List.of() : check(recovery, new CheckMode.Closed(), store));
            // This report lets the operator close the cluster.
            progress.beginCopying();
            Servers.awaitUser(task.cluster());
            try (JournalReplay replay = new JournalReplay(task.cluster(), task.slots(), false, store, progress)) {
                // The wait may have been long, and the data must not be deleted while the store is away.
                List<RestoreFile> bases = JournalReplay.bases(recovery, store);
                progress.beginDeleting();
                progress.onStop(replay::close);
                replay.begin();
                replay.apply(recovery, bases, notes);
                replay.finish();
            }
            if (task.slots().isEmpty()) {
                recovery.lossBefore().ifPresent(notes::add);
            }
            progress.message(String.join("; ", notes));
        }
    }
}
