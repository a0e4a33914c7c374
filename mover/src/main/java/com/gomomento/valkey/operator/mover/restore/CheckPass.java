package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.RdbException;
import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.sink.Primary;
import com.gomomento.valkey.operator.mover.sink.Target;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Progress;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The first pass. It reads the files to their ends, refuses what can't work, and changes nothing in the servers. */
final class CheckPass {

    /** The assumed speed of the copy. Keys that expire before the copy ends are not certain to need memory. */
    private static final long SLOW_BYTES_A_MILLISECOND = 20_000;

    /**
     * What the second pass needs.
     *
     * @param checksums by path, to notice a file that changes between the passes
     * @param emptySlots a sentence if plain files seem to lack a shard
     */
    record Findings(Map<String, Long> checksums, Optional<String> emptySlots) {}

    private final Cluster cluster;
    private final SlotSet slots;
    private final boolean refill;
    private final CheckMode mode;
    private final Store store;
    private final Progress progress;

    private final SideBySide readers = new SideBySide();
    private final Set<String> triedModules = ConcurrentHashMap.newKeySet();

    /** The monitor of this pass guards this and the next three. */
    private final MemoryNeeds needs = new MemoryNeeds();

    private final Map<String, Long> checksums = new HashMap<>();
    private final BitSet usedSlots = new BitSet();
    private Instant takenAt = Instant.MAX;

    CheckPass(Cluster cluster, SlotSet slots, boolean refill, CheckMode mode, Store store, Progress progress) {
        this.cluster = cluster;
        this.slots = slots;
        this.refill = refill;
        this.mode = mode;
        this.store = store;
        this.progress = progress;
    }

    Findings run(List<RestoreFile> files) {
        files.stream()
                .filter(file -> !file.isBase())
                .forEach(file -> file.takenAt().ifPresent(this::taken));
        long copyEnds = System.currentTimeMillis()
                + files.stream().mapToLong(RestoreFile::bytes).sum() / SLOW_BYTES_A_MILLISECOND;
        try (Target target = Target.open(cluster, slots)) {
            // Evictions of what an earlier attempt has left behind say nothing about this one.
            target.allowEvictions();
            if (files.getFirst().isBase()) {
                target.primaries().forEach(Primary::requireImportMode);
            }
            Extras extras = new Extras(files);
            readers.forEach(
                    files,
                    target.primaries(),
                    file -> read(file, new FileCheck(target, extras, copyEnds), target.largestValue()));
            // Only now, so that the message has the whole need.
            for (Primary primary : target.primaries()) {
                needs.requireRoomIn(new Room(primary, files), refill, mode.needsSpareMemory());
            }
        }
        boolean plain = !refill && files.getFirst().sha256().isEmpty();
        return new Findings(Map.copyOf(checksums), plain ? EmptySlots.note(usedSlots) : Optional.empty());
    }

    private void read(RestoreFile file, FileCheck check, long largestValue) {
        MessageDigest sha256 = Manifest.newDigest();
        long checksum;
        try (InputStream in = file.content(
                file.sha256().isPresent() ? store.read(file.path(), sha256) : store.read(file.path()), progress)) {
            RdbReader reader = RdbReader.withModuleValues(in, largestValue);
            try {
                readers.scan(file, reader, check);
            } catch (RdbException e) {
                if (e.reason() != RdbException.Reason.UNSUPPORTED) {
                    throw file.damaged(e.getMessage());
                }
                String remedy = file.sha256().isPresent()
                        ? "; upgrade the operator"
                        : "; remove it from the source, and save the data again";
                throw unlessDamaged(file, reader, new Refusal(file.location() + " " + e.getMessage() + remedy));
            } catch (Refusal e) {
                throw unlessDamaged(file, reader, e);
            }
            checksum = reader.checksum();
        } catch (IOException e) {
            throw new Failure(file.location() + " can't be read: " + e.getMessage(), e);
        }
        file.verify(sha256);
        mode.endFile(check.own, file);
        synchronized (this) {
            checksums.put(file.path(), checksum);
            needs.include(check.own);
            usedSlots.or(check.ownSlots);
        }
    }

    /** Prefers a wrong checksum as the reason. A damaged byte can look like any type or database, which would mislead the user. */
    private static Refusal unlessDamaged(RestoreFile file, RdbReader reader, Refusal refusal) throws IOException {
        return reader.restShowsDamage() ? file.damaged("is damaged: its checksum is wrong") : refusal;
    }

    private synchronized void taken(Instant time) {
        if (time.isBefore(takenAt)) {
            takenAt = time;
            progress.takenAt(time);
        }
    }

    private final class FileCheck implements FileScan.Visitor {

        private final Target target;
        private final Extras extras;
        private final long copyEnds;
        private final MemoryNeeds own = new MemoryNeeds();
        private final BitSet ownSlots = new BitSet();

        FileCheck(Target target, Extras extras, long copyEnds) {
            this.target = target;
            this.extras = extras;
            this.copyEnds = copyEnds;
        }

        @Override
        public void key(int slot, Entry.Key key) throws IOException {
            ownSlots.set(slot);
            Primary primary = target.primaryOf(slot);
            if (RestoreTask.longExpired(key)) {
                mode.passOver(own, key, primary);
                return;
            }
            primary.requireDatabase(key.database());
            primary.requireRoomFor(key);
            Optional<String> module = key.value().module();
            if (module.isPresent() && triedModules.add(module.get())) {
                mode.requireModule(key, primary, target);
            }
            boolean expires = key.expiresAt() != 0;
            if (!(expires && key.expiresAt() < copyEnds) && !(refill && primary.mayEvict(expires))) {
                own.add(slot, key, primary);
            } else {
                mode.passOver(own, key, primary);
            }
        }

        @Override
        public void other(Entry entry, RestoreFile file) {
            extras.add(entry, file, _ -> {});
            if (entry instanceof Entry.Aux(String name, String value)
                    && file.takenAt().isEmpty()
                    && name.equals("ctime")
                    && value.matches("\\d{1,10}")) {
                taken(Instant.ofEpochSecond(Long.parseLong(value)));
            }
        }

        @Override
        public void step() {
            mode.step(target);
        }
    }
}
