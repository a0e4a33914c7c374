package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Timeline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The files of a server on one volume. What the server has written outlives its process. Only what was synced outlives a power cut.
 */
public final class Disk {

    /** The kernel writes a file out by itself after this time. */
    private static final long WRITEBACK_MILLIS = 30_000;

    private static final int TORN_PER_MILLE = 400;
    private static final int LOST_NODES_PER_MILLE = 40;
    private static final long FREE_BYTES = 100L << 20;

    /** A command in the append-only file. Without a version, it deletes the key. */
    private record Entry(long atMillis, long name, OptionalLong version) {}

    private final Timeline timeline;
    private final List<Entry> unsynced = new ArrayList<>();
    private SortedMap<Long, Long> synced = new TreeMap<>();
    private long syncedAtMillis;
    private long incrementChangedAtMillis;
    private long baseWrittenAtMillis;
    private boolean written;
    private boolean behind;
    private long baseBytes;
    private long bytes;
    private long rewrites;
    private long tornBytes;
    private long changes;
    private long termOfData;
    private Optional<Reading.Nodes> nodes = Optional.empty();
    private Optional<Start> start = Optional.empty();
    private SlotSet arriving = SlotSet.EMPTY;
    private boolean mounted;
    private OptionalLong fullSinceMillis = OptionalLong.empty();

    /** The version of the server that wrote the base of the append-only file. */
    private Optional<ServerVersion> writer = Optional.empty();

    /** Creates an empty volume. */
    public Disk(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Returns what the pod that reads the volume finds without a sync point. */
    public Reading read() {
        return read(Optional.empty());
    }

    /** Returns what the pod that reads the volume finds. */
    public Reading read(Optional<SyncPoint> point) {
        OptionalLong growth = point.map(SyncPoint::primary).filter(mark -> mark.baseBytes() == baseBytes).stream()
                .mapToLong(mark -> bytes - mark.bytes())
                .findFirst();
        Reading.State state = behind ? Reading.State.OUTDATED : Reading.State.COMPLETE;
        return new Reading(
                written || !unsynced.isEmpty() ? state : Reading.State.BLANK,
                "",
                nodes,
                Timeline.BEGINNING.plusMillis(
                        unsynced.isEmpty() ? syncedAtMillis : unsynced.getLast().atMillis()),
                tornBytes,
                isFull() ? 0 : FREE_BYTES,
                Long.toString(changes),
                writer.map(ServerVersion::toString).orElse(""),
                false,
                Timeline.BEGINNING.plusMillis(baseWrittenAtMillis),
                growth);
    }

    /**
     * Does what the init container does with the text of {@link Start#ANNOTATION}.
     *
     * @return why it has failed; then nothing has changed
     */
    public Optional<String> prepare(String text, boolean standalone) {
        Optional<Start> parsed = Start.parse(text);
        if (parsed.isEmpty() || !parsed.get().stamp().equals(read().stamp())) {
            return Optional.of(parsed.isEmpty() ? "the annotation can't be read" : Start.OUTDATED);
        }
        sync();
        changes++;
        tornBytes = 0;
        start = parsed;
        nodes = standalone
                ? Optional.empty()
                : parsed.map(told -> new Reading.Nodes(told.position(), told.currentEpoch(), told.openSlots()));
        return Optional.empty();
    }

    /** Loses some or all of what was not synced. Call it after the server has ended. */
    public void cutPower(Dice dice) {
        long now = timeline.nowMillis();
        if (!unsynced.isEmpty() && now - unsynced.getLast().atMillis() < WRITEBACK_MILLIS) {
            List<Entry> lost = unsynced.subList(dice.chance(500) ? 0 : dice.below(unsynced.size()), unsynced.size());
            bytes -= lost.size() * Replication.ENTRY_BYTES;
            lost.clear();
            tornBytes = dice.chance(TORN_PER_MILLE) ? dice.between(1, 4_096) : 0;
            changes++;
        }
        sync();
        // The server replaces nodes.conf by renaming, and does not sync the new file each time.
        if (nodes.isPresent() && now - syncedAtMillis < WRITEBACK_MILLIS && dice.chance(LOST_NODES_PER_MILLE)) {
            nodes = Optional.empty();
            changes++;
        }
    }

    /** Loses all files, as a local SSD does when its machine is stopped. Call it after the server has ended. */
    public void wipe() {
        unsynced.clear();
        synced.clear();
        bytes = 0;
        baseBytes = 0;
        written = false;
        behind = false;
        nodes = Optional.empty();
        writer = Optional.empty();
        // Without a file, a reading has the time 1970.
        syncedAtMillis = -Timeline.BEGINNING.toEpochMilli();
        changes++;
    }

    /** Forces all that was written to the disk. */
    public void sync() {
        for (Entry entry : unsynced) {
            entry.version()
                    .ifPresentOrElse(version -> synced.put(entry.name(), version), () -> synced.remove(entry.name()));
            syncedAtMillis = entry.atMillis();
            written = true;
        }
        unsynced.clear();
    }

    /** Returns the version of a key that outlives a power cut, by {@code slot << 32 | key}; 0 if there is none. */
    public long syncedVersion(long name) {
        return synced.getOrDefault(name, 0L);
    }

    /** Returns the version of a key that outlives the server's process, synced or not; 0 if there is none. */
    public long writtenVersion(long name) {
        return unsynced.reversed().stream()
                .filter(entry -> entry.name() == name)
                .findFirst()
                .map(entry -> entry.version().orElse(0))
                .orElseGet(() -> syncedVersion(name));
    }

    /** False from a full sync until the rewrite that follows it has ended. */
    public boolean isUpToDate() {
        return !behind;
    }

    /** Takes all free room away, or gives it back. */
    public void fill(boolean full) {
        fullSinceMillis = full ? OptionalLong.of(fullSinceMillis.orElse(timeline.nowMillis())) : OptionalLong.empty();
    }

    /** True while no file can grow. */
    public boolean isFull() {
        return fullSinceMillis.isPresent();
    }

    /** Returns for how long the disk has been full; 0 if it has room. */
    public long fullForMillis() {
        return timeline.nowMillis() - fullSinceMillis.orElse(timeline.nowMillis());
    }

    /** False if a newer major version has written the files, because that has another format. */
    public boolean isReadableBy(ServerVersion reader) {
        return writer.filter(version -> version.major() > reader.major()).isEmpty();
    }

    /** True while a process has the files open. */
    public boolean isMounted() {
        return mounted;
    }

    /** Returns how the volume was last prepared; empty if its first server is its only one. */
    public Optional<Start> start() {
        return start;
    }

    /** Opens the files for a server, and returns their keys. Those of an unfinished atomic migration are dropped. */
    Map<Long, Long> open(ServerVersion version) {
        writer = writer.or(() -> Optional.of(version));
        mounted = true;
        changes++;
        sync();
        synced.keySet().removeIf(name -> arriving.contains(Dataset.slotOf(name)));
        return Collections.unmodifiableMap(synced);
    }

    /** The process has ended. It had saved each change of {@code nodes.conf} before it told anybody of it. */
    void close(SlotSet unfinishedImports, Optional<Reading.Nodes> saved) {
        arriving = unfinishedImports;
        mounted = false;
        nodes = saved;
        changes++;
    }

    long bytes() {
        return bytes;
    }

    long baseBytes() {
        return baseBytes;
    }

    long termOfData() {
        return termOfData;
    }

    void append(long name, OptionalLong version, long term) {
        incrementChangedAtMillis = timeline.nowMillis();
        // After a full sync, commands go to a temporary file that no start reads.
        if (!behind) {
            unsynced.add(new Entry(timeline.nowMillis(), name, version));
            bytes += Replication.ENTRY_BYTES;
            termOfData = term;
            changes++;
        }
    }

    /** The server has taken a full sync, and the files keep what it had before. */
    void fallBehind() {
        sync();
        behind = true;
        changes++;
    }

    /** A rewrite begins, and opens a new increment. */
    void beginRewrite() {
        incrementChangedAtMillis = timeline.nowMillis();
    }

    /** A rewrite has ended. The time of the volume is that of its increment, not that of the new base. */
    void replace(Map<Long, Long> keys, long dataBytes, long term, ServerVersion version) {
        // No two bases have quite the same size.
        baseBytes = dataBytes + ++rewrites;
        bytes = baseBytes;
        writer = Optional.of(version);
        unsynced.clear();
        synced = new TreeMap<>(keys);
        syncedAtMillis = incrementChangedAtMillis;
        baseWrittenAtMillis = timeline.nowMillis();
        written = !keys.isEmpty();
        behind = false;
        termOfData = term;
        changes++;
    }
}
