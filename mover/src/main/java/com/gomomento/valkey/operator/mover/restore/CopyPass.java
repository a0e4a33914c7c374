package com.gomomento.valkey.operator.mover.restore;

import static com.gomomento.valkey.operator.valkey.protocol.RespWriter.words;

import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.RdbException;
import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.rdb.Value;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;

/** The second pass, which writes. A refill only adds: its servers may hold live keys and functions. */
final class CopyPass {

    /**
     * Counts the keys that were left out for a valid reason.
     *
     * @param expired their TTL had passed
     * @param taken a key of that name was there
     * @param evicted the servers made room by their eviction policy
     */
    record Skipped(long expired, long taken, long evicted) {}

    /** What a restore to a time does while the files are copied. */
    interface Listener {

        /** Gets each entry that is no key. */
        default void other(Entry entry, RestoreFile file) {}

        /** Is called after each few hundred kilobytes. */
        default void step() {}
    }

    private final Target target;
    private final boolean refill;
    private final Store store;
    private final Progress progress;

    private final List<RestoreFile> files;
    private final Extras extras;
    private final SideBySide readers = new SideBySide();
    private final LongAdder expired = new LongAdder();
    private final LongAdder lasting = new LongAdder();

    CopyPass(List<RestoreFile> files, Target target, boolean refill, Store store, Progress progress) {
        this.files = files;
        this.target = target;
        this.refill = refill;
        this.store = store;
        this.progress = progress;
        this.extras = new Extras(files);
    }

    /** Copies the files. {@code checksums} are those of a check by this mover; without them, the manifest's must do. */
    Skipped run(Optional<Map<String, Long>> checksums) {
        try {
            // A refill shares its servers with live keys, and a cache that drops some is better than an empty one.
            target.allowEvictions(primary -> refill ? 100 : new Room(primary, files).evictablePercent());
            target.syncInBatches();
            if (!refill) {
                empty();
            }
            List<Room> tight = target.primaries().stream()
                    .map(primary -> new Room(primary, files))
                    .filter(room -> room.loanBytes() > 0)
                    .toList();
            tight.forEach(room -> Room.lend(target, room.primary(), room.loanBytes()));
            copyFiles(checksums, new Listener() {});
            target.finish();
            if (!refill) {
                count();
            }
            // After a failure, the operator does this.
            tight.forEach(room -> Room.lend(target, room.primary(), 0));
        } catch (IOException e) {
            throw new Failure("a server has answered the mover with: " + e.getMessage(), e);
        }
        return new Skipped(expired.sum(), target.takenKeys(), target.evictedKeys());
    }

    /** Returns sentences about what the files held beside keys, and did not get into the cluster. */
    List<String> notes() {
        return extras.notes();
    }

    /** Sends the keys and functions of the files, and nothing else. */
    void copyFiles(Optional<Map<String, Long>> checksums, Listener listener) {
        readers.forEach(
                files,
                target.primaries(),
                file -> copy(file, checksums.map(known -> known.get(file.path())), listener));
    }

    private void empty() {
        progress.beginDeleting();

        // An earlier attempt with append-only files may have left it on. Valkey 8.0 refuses this.
        target.askAll(words("CONFIG", "SET", "import-mode", "no"));
        target.flushForRestore();
        target.flushFunctions();
    }

    private void load(Entry.Function library) {
        byte[] code = library.code();
        byte[][] command = refill ? words("FUNCTION", "LOAD", code) : words("FUNCTION", "LOAD", "REPLACE", code);
        for (Reply reply : target.askAll(command)) {
            if (reply instanceof Reply.Rejected(String line) && !(refill && line.endsWith("already exists"))) {
                String message = "the servers rejected the function library " + library.library() + ": "
                        + line.replaceFirst("[.\\s]+$", "");
                throw line.startsWith("ERR") ? new Refusal(message) : new Failure(message);
            }
        }
    }

    private void copy(RestoreFile file, Optional<Long> checksum, Listener listener) {
        String changed = file.location() + " has changed since it was checked";
        MessageDigest sha256 = Manifest.newDigest();
        try (InputStream in = file.content(
                checksum.isPresent() ? store.read(file.path()) : store.read(file.path(), sha256), progress)) {
            RdbReader reader = RdbReader.inPieces(in, target.largestValue());
            readers.scan(file, reader, new FileCopy(file, listener));
            if (checksum.isEmpty()) {
                file.verify(sha256);
            } else if (reader.checksum() != checksum.get()) {
                throw new Failure(changed);
            }
        } catch (RdbException e) {
            // The next attempt's own check gives the better reason, if there is one.
            throw checksum.isPresent()
                    ? new Failure(changed + ", and now " + e.getMessage(), e)
                    : file.damaged("has changed since it was checked, and now " + e.getMessage());
        } catch (IOException e) {
            throw new Failure(file.location() + " can't be read: " + e.getMessage(), e);
        }
    }

    private final class FileCopy implements FileScan.Visitor {
        private final Listener listener;
        private final boolean replace;
        private final boolean isBase;
        private long now = System.currentTimeMillis();
        private long unreported;

        FileCopy(RestoreFile file, Listener listener) {
            this.listener = listener;
            // Among plain files, the first that has a key wins. A backup has each key once, and overwrites what a
            // stray mover wrote.
            this.replace = !refill && file.sha256().isPresent();
            this.isBase = file.isBase();
        }

        @Override
        public void other(Entry entry, RestoreFile file) {
            extras.add(entry, file, CopyPass.this::load);
            listener.other(entry, file);
        }

        @Override
        public void key(int slot, Entry.Key key) throws IOException {
            // The server's clock decides about the keys that have only just expired.
            if (isBase || !RestoreTask.longExpired(key)) {
                target.restore(key, replace);
            }
            if (key.expiresAt() != 0 && key.expiresAt() <= now) {
                expired.increment();
                return;
            }
            unreported++;
            if (key.expiresAt() == 0 && key.value().kind() != Value.Kind.HASH_WITH_TTLS) {
                lasting.increment();
            }
        }

        @Override
        public void step() {
            progress.add(unreported, 0);
            unreported = 0;
            now = System.currentTimeMillis();
            target.verifyIfDue();
            listener.step();
        }
    }

    /** Counts the keys, because the mover of an earlier attempt may have flushed the servers meanwhile. No reply to a write would show that. */
    private void count() throws IOException {
        long found = 0;
        for (Reply reply : target.askAll(words("INFO", "keyspace"))) {
            Info keyspace = Info.parse(reply.text());
            for (int database : keyspace.keysByDatabase().keySet()) {
                Info counts = keyspace.parts("db" + database);
                found += counts.number("keys") - counts.number("expires");
            }
        }
        long expected = lasting.sum() - target.takenKeys() - target.evictedKeys();
        if (found < expected) {
            throw new Failure("the servers hold " + found + " of the " + expected
                    + " restored keys without a TTL, so somebody else has deleted keys");
        }
    }
}
