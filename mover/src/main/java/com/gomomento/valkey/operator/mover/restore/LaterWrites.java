package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.mover.imports.Replay;
import com.gomomento.valkey.operator.mover.journal.Recovery;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Workers;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The journal's share of a restore to a time: the writes that follow the snapshots. */
final class LaterWrites {

    private final Recovery recovery;
    private final List<RestoreFile> bases;
    private final Map<RestoreFile, Integer> databases = new ConcurrentHashMap<>();

    LaterWrites(Recovery recovery, Store store) {
        this.recovery = recovery;
        this.bases = recovery.parts().stream()
                .map(part -> RestoreFile.base(part.base(), part.slots(), store))
                .toList();
    }

    /** Returns the snapshots, each with the slots that are replayed from it. */
    List<RestoreFile> bases() {
        return bases;
    }

    /** Reads all writes and changes nothing. Returns what the user should know. */
    List<String> check() {
        return recovery.read(new Recovery.Writes() {
            @Override
            public void accept(int part, ByteBuffer bytes) {}

            @Override
            public void step() {}
        });
    }

    /** Returns what follows the copy of the {@link #bases}. */
    CopyPass.Sequel into(Replay replay, Target target) {
        return new CopyPass.Sequel() {
            @Override
            public void begin() {
                replay.begin(target);
            }

            @Override
            public void other(Entry entry, RestoreFile base) {
                noteDatabase(entry, base);
            }

            @Override
            public void step() {
                replay.checkIfDue();
            }

            @Override
            public void run() {
                repeat(replay, target);
            }
        };
    }

    /** A stream does not repeat its {@code SELECT}, so the snapshot names the database. */
    private void noteDatabase(Entry entry, RestoreFile base) {
        if (entry instanceof Entry.Aux(String name, String value) && name.equals("repl-stream-db")) {
            // It is -1 if the stream has yet to select one.
            databases.put(base, Math.max(0, Integer.parseInt(value)));
        }
    }

    /** Repeats the writes of all parts side by side. */
    private void repeat(Replay replay, Target target) {
        Workers workers = new Workers();
        List<Pipe> pipes = bases.stream().map(_ -> new Pipe()).toList();
        for (int i = 0; i < bases.size(); i++) {
            RestoreFile base = bases.get(i);
            Pipe pipe = pipes.get(i);
            workers.start("replay-" + i, () -> {
                try (pipe) {
                    replay.run(pipe, base.slots(), databases.getOrDefault(base, 0), target);
                } catch (IOException e) {
                    throw new Failure(
                            "the writes after " + base.location() + " can't be repeated: " + e.getMessage(), e);
                }
            });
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
                    replay.checkIfDue();
                    target.verifyIfDue();
                }
            });
            pipes.forEach(Pipe::end);
            workers.await();
        } finally {
            pipes.forEach(Pipe::close);
        }
    }
}
