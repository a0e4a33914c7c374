package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.journal.Recovery;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.manifest.StoredBackups;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * One file to restore from.
 *
 * @param path below the store's prefix
 * @param location how messages name it
 * @param slots its keys of other slots are passed over
 * @param sha256 what the manifest states; a plain file has none
 * @param takenAt what the manifest states; a plain file has none
 * @param memoryBytes what the whole file's data took in the server; a plain file has none
 * @param isBase true if a journal's writes follow. They may need keys that have expired since, and those of slots that were being imported.
 */
record RestoreFile(
        String path,
        String location,
        long bytes,
        SlotSet slots,
        Optional<String> sha256,
        Optional<Instant> takenAt,
        Optional<Long> memoryBytes,
        boolean isBase) {

    static RestoreFile plain(String path, Store store, SlotSet wanted) {
        long bytes = size(store, path, "correct spec.bootstrap.restore.files");
        return new RestoreFile(
                path, store.location(path), bytes, wanted, Optional.empty(), Optional.empty(), Optional.empty(), false);
    }

    /** Returns the backup's files that have keys of these slots, after making sure that they are there. */
    static List<RestoreFile> ofBackup(StoredBackups.Named backup, Store store, SlotSet wanted) {
        return backup.manifest().shards().stream()
                .filter(shard -> shard.slots().intersects(wanted))
                .map(shard -> ofShard(
                        backup.name() + "/" + shard.file(),
                        shard,
                        store,
                        shard.slots().and(wanted),
                        false))
                .toList();
    }

    /** Returns the snapshot from which a journal's writes of these slots are replayed, after making sure that it is there. */
    static RestoreFile base(Recovery.Base base, SlotSet slots, Store store) {
        return ofShard(base.folder() + "/" + base.snapshot().file(), base.snapshot(), store, slots, true);
    }

    private static RestoreFile ofShard(String path, Manifest.Shard shard, Store store, SlotSet slots, boolean isBase) {
        long bytes = size(store, path, "restore another backup");
        RestoreFile file = new RestoreFile(
                path,
                store.location(path),
                bytes,
                slots,
                Optional.of(shard.sha256()),
                Optional.of(shard.takenAt()),
                // A few slots may be replayed from a snapshot of many.
                Optional.of(isBase && shard.slots().size() != slots.size() ? 0 : shard.memoryBytes()),
                isBase);
        if (bytes != shard.bytes()) {
            throw file.damaged("is damaged: it has " + bytes + " bytes, and its manifest states " + shard.bytes());
        }
        return file;
    }

    /** Throws unless the store answers, and still has the file. */
    void requireIn(Store store) {
        size(store, path, "put it back");
    }

    private static long size(Store store, String path, String remedy) {
        return store.size(path).orElseThrow(() -> new Refusal(store.location(path) + " does not exist; " + remedy));
    }

    /** Returns what the file holds, given its stored bytes. They count as progress. */
    InputStream content(InputStream stored, Progress progress) {
        InputStream counted = new CountedFile(stored, location, progress);
        try {
            return sha256.isPresent() ? counted : Unpacking.of(counted, this);
        } catch (IOException e) {
            throw new Failure(location + " can't be read: " + e.getMessage(), e);
        }
    }

    /** Throws unless a backup's file has the SHA-256 that its manifest states. */
    void verify(MessageDigest read) {
        if (sha256.isPresent() && !sha256.get().equals(HexFormat.of().formatHex(read.digest()))) {
            throw damaged("is damaged: its SHA-256 is not the one in its manifest");
        }
    }

    /** Returns the refusal for a damaged file. {@code what} continues the sentence after the file's name. */
    Refusal damaged(String what) {
        return new Refusal(location + " " + what + "; restore another " + (sha256.isPresent() ? "backup" : "file"));
    }
}
