package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.imports.Replay;
import com.gomomento.valkey.operator.mover.journal.Place;
import com.gomomento.valkey.operator.mover.journal.Recovery;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.sink.Primary;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Workers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Takes the slots of a cluster that is closed to clients to a point of a journal. A restore does that once, and a standby again and again. */
final class JournalReplay implements AutoCloseable {

    private final Store store;
    private final Progress progress;
    private final Replay replay;
    private final Target target;
    private final boolean isRefill;

    /**
     * Logs in to the servers, and changes nothing.
     *
     * @param lasting true if the servers must not expire keys when this mover ends before {@link #finish}
     */
    JournalReplay(Cluster cluster, Optional<SlotSet> refilled, boolean lasting, Store store, Progress progress) {
        this.store = store;
        this.progress = progress;
        this.isRefill = refilled.isPresent();
        this.replay = Replay.open(cluster, refilled.orElse(SlotSet.ALL), lasting);
        try {
            this.target = Target.open(cluster, refilled.orElse(SlotSet.ALL));
        } catch (RuntimeException e) {
            replay.close();
            throw e;
        }
    }

    /** Returns the snapshots of a recovery, each with the slots that are replayed from it, after making sure that they are there. */
    static List<RestoreFile> bases(Recovery recovery, Store store) {
        return recovery.parts().stream()
                .flatMap(part -> part
                        .base()
                        .map(base -> RestoreFile.base(base, part.mark().slots(), store))
                        .stream())
                .toList();
    }

    Target target() {
        return target;
    }

    /** From now on, the servers neither expire nor evict keys. They get more memory for that. */
    void begin() {
        target.primaries().forEach(Primary::requireImportMode);
        // A full cache evicts keys for the mover's connections. Later evictions fail the checks of the replay.
        target.allowEvictions();
        replay.begin(target);
        target.primaries().forEach(primary -> Room.lend(target, primary, Room.largestLoan(primary)));
    }

    /** Builds the slots of the {@code bases} anew, repeats all writes, and returns what the cluster then has. */
    List<Place> apply(Recovery recovery, List<RestoreFile> bases, List<String> notes) {
        Map<SlotSet, Integer> databases = new ConcurrentHashMap<>();
        if (!bases.isEmpty()) {
            target.syncInBatches();
            delete(SlotSet.union(bases.stream().map(RestoreFile::slots).toList()));
            CopyPass copy = new CopyPass(bases, target, false, store, progress);
            copy.copyFiles(Optional.empty(), new CopyPass.Listener() {
                @Override
                public void other(Entry entry, RestoreFile base) {
                    // A stream does not repeat its SELECT. The value is -1 if it has yet to select a database.
                    if (entry instanceof Entry.Aux(String name, String value) && name.equals("repl-stream-db")) {
                        databases.put(base.slots(), Math.max(0, Integer.parseInt(value)));
                    }
                }

                @Override
                public void step() {
                    replay.checkIfDue();
                }
            });
            notes.addAll(copy.notes());
        }
        repeat(recovery, databases);
        if (!bases.isEmpty()) {
            target.finish();
        }
        return Place.merged(recovery.parts().stream()
                .map(part -> new Place(
                        part.mark(), databases.getOrDefault(part.mark().slots(), part.database())))
                .toList());
    }

    private void delete(SlotSet slots) {
        if (slots.equals(SlotSet.ALL) && !isRefill) {
            target.flushForRestore();
            target.flushFunctions();
        } else {
            replay.delete(slots, target);
        }
    }

    /** Repeats the writes of all parts side by side, and notes the database in which each ends. */
    private void repeat(Recovery recovery, Map<SlotSet, Integer> databases) {
        Workers workers = new Workers();
        List<Pipe> pipes = recovery.parts().stream().map(_ -> new Pipe()).toList();
        for (int i = 0; i < pipes.size(); i++) {
            Recovery.Part part = recovery.parts().get(i);
            SlotSet slots = part.mark().slots();
            Pipe pipe = pipes.get(i);
            if (part.hasWrites()) {
                workers.start("replay-" + i, () -> {
                    try (pipe) {
                        databases.put(
                                slots, replay.run(pipe, slots, databases.getOrDefault(slots, part.database()), target));
                    } catch (IOException e) {
                        throw new Failure("the journal's writes can't be repeated: " + e.getMessage(), e);
                    }
                });
            }
        }
        try {
            recovery.read(new Recovery.Writes() {
                @Override
                public void accept(int part, ByteBuffer bytes) {
                    pipes.get(part).put(bytes);
                }

                @Override
                public void step() {
                    workers.check();
                    checkIfDue();
                }
            });
            pipes.forEach(Pipe::end);
            workers.await();
        } finally {
            pipes.forEach(Pipe::close);
        }
    }

    /** Fails if a server is gone, has lost its role, or has dropped a key on its own. It must be called every few seconds. */
    void checkIfDue() {
        replay.checkIfDue();
        target.verifyIfDue();
    }

    /** The same, now and after all that was sent. */
    void check() {
        target.await();
        replay.check();
    }

    /** Returns when the replicas have everything, and keys expire again. */
    void finish() {
        target.finish();
        progress.keys(replay.finish());
        // After a failure, the operator does this.
        target.primaries().forEach(primary -> Room.lend(target, primary, 0));
    }

    @Override
    public void close() {
        target.close();
        replay.close();
    }
}
