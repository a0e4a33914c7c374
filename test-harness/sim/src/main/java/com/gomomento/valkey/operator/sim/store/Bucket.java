package com.gomomento.valkey.operator.sim.store;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupFolder;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.Provenance;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The store of a world. A folder has a whole backup, parts of one, or nothing. */
public final class Bucket {

    /** How specs name it. */
    public static final Store STORE = new Store(new Store.Volume("backups"), Optional.empty());

    /**
     * A whole backup.
     *
     * @param id UID of its ValkeyBackup
     * @param cluster {@code namespace/name}
     * @param provenance empty if an earlier release has written it
     * @param slots of each of its files
     * @param keys the version of each key, by {@code slot << 32 | key}
     */
    public record Manifest(
            String id,
            String cluster,
            Optional<Provenance> provenance,
            Instant takenAt,
            List<SlotSet> slots,
            SortedMap<Long, Long> keys) {}

    private final Map<String, Manifest> manifests = new TreeMap<>();
    private final Map<String, Manifest> everWritten = new TreeMap<>();

    /** The pod of the mover that last began to write, by the UID of the ValkeyBackup. */
    private final Map<String, String> parts = new TreeMap<>();

    private final Map<String, StoredJournal> journals = new TreeMap<>();

    private int outages;

    /** Begins an outage. The store is back once the result has run, which may run more than once. */
    public Runnable fail() {
        outages++;
        boolean[] over = new boolean[1];
        return () -> {
            outages -= over[0] ? 0 : 1;
            over[0] = true;
        };
    }

    /** True during an outage. */
    public boolean isDown() {
        return outages > 0;
    }

    /** Returns the backup in a folder. */
    public Optional<Manifest> manifest(String name) {
        return Optional.ofNullable(manifests.get(name));
    }

    /** Returns the whole backups, as a mover lists them. */
    public BackupFolder folder() {
        return new BackupFolder(
                STORE.location(""),
                manifests.entrySet().stream()
                        .map(entry -> new BackupFolder.Entry(
                                entry.getKey(),
                                entry.getValue().cluster(),
                                entry.getValue().takenAt(),
                                entry.getValue().keys().size(),
                                entry.getValue().provenance()))
                        .toList());
    }

    /** Returns the backup that a folder last had, even if it is deleted by now. For checks only. */
    public Optional<Manifest> lastManifest(String name) {
        return Optional.ofNullable(everWritten.get(name));
    }

    /** Returns the journal of the cluster with this UID, which may have no point. */
    public StoredJournal journal(String clusterUid) {
        return journals.computeIfAbsent(clusterUid, _ -> new StoredJournal());
    }

    /** Returns the exact name of a point of a journal. From now on, {@link #lastManifest} has its keys under that name. */
    public String name(String clusterUid, Instant time, SortedMap<Long, Long> keys) {
        String name = new JournalTime(Optional.of(clusterUid), Optional.of(time), true).name();
        everWritten.put(name, new Manifest(clusterUid, "", Optional.empty(), time, List.of(SlotSet.ALL), keys));
        return name;
    }

    /** Begins to write a backup, and ends every other mover's try. */
    public void begin(String id, String mover) {
        parts.put(id, mover);
    }

    /** Makes a backup whole. Returns false if another mover has taken its folder over or emptied it. */
    public boolean finish(String name, Manifest manifest, String mover) {
        if (!parts.remove(manifest.id(), mover)) {
            return false;
        }
        manifests.put(name, manifest);
        everWritten.put(name, manifest);
        return true;
    }

    /** Removes what this mover has written of a backup that is not whole. */
    public void giveUp(String id, String mover) {
        parts.remove(id, mover);
    }

    /** Removes all files of a backup, and no others. */
    public void delete(Backup backup) {
        parts.remove(backup.uid());
        manifest(backup.name())
                .filter(manifest -> manifest.id().equals(backup.uid()))
                .ifPresent(_ -> manifests.remove(backup.name()));
    }

    /** True if the store has any file of the ValkeyBackup with this UID. */
    public boolean hasFiles(String id) {
        return parts.containsKey(id)
                || manifests.values().stream()
                        .anyMatch(manifest -> manifest.id().equals(id));
    }
}
