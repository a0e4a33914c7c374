package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.manifest.StoredBackups;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The way to the data of one time: for some slots each, a snapshot and the writes since. */
public final class Recovery {

    private static final int FILES_AT_ONCE = Math.clamp(Runtime.getRuntime().maxMemory() / (64 << 20), 1, 16);

    /**
     * A snapshot from which some slots are replayed.
     *
     * @param folder has the snapshot's file
     */
    public record Base(String folder, Manifest.Shard snapshot) {}

    /** Takes the bytes of the replication streams, each in its order. */
    public interface Writes {
        /** Takes the next bytes for the {@link #parts} at this index. */
        void accept(int part, ByteBuffer bytes);

        /** Is called after each file. */
        void step();
    }

    /** Some slots, which are replayed from one track. */
    public static final class Part {
        private final Mark mark;
        private final Base base;
        private final List<Position> way;

        private Part(Mark mark, Base base, List<Position> way) {
            this.mark = mark;
            this.base = base;
            this.way = way;
        }

        /** Returns its slots. The snapshot and the stream have keys of others, too. */
        public SlotSet slots() {
            return mark.slots();
        }

        /** Returns the snapshot. */
        public Base base() {
            return base;
        }

        private Position start() {
            return base.snapshot().position().orElseThrow();
        }
    }

    private final JournalFolder folder;
    private final List<Part> parts;
    private final Instant reached;
    private final long firstFile;
    private final long lastFile;

    private Recovery(JournalFolder folder, List<Part> parts, Instant reached, long firstFile, long lastFile) {
        this.folder = folder;
        this.parts = parts;
        this.reached = reached;
        this.firstFile = firstFile;
        this.lastFile = lastFile;
    }

    /**
     * Finds the way to a time, or throws a {@link Refusal} that names the nearest times which exist.
     *
     * @param time empty for the latest
     */
    public static Recovery to(Optional<Instant> time, Store store, String clusterUid) {
        JournalFolder folder = new JournalFolder(store, clusterUid);
        FileSearch search = new FileSearch(folder);
        long oldest = folder.firstNumber()
                .orElseThrow(() -> new Refusal(folder.location() + " has no journal; restore a backup by its name"));
        PointChoice choice = PointChoice.of(time, folder, oldest);
        List<Base> backups = StoredBackups.read(store).readable().stream()
                .flatMap(backup -> backup.manifest().shards().stream().map(shard -> new Base(backup.name(), shard)))
                .filter(base -> base.snapshot().position().isPresent())
                .toList();
        List<Part> parts = new ArrayList<>();
        long lastFile = choice.file().number();
        long firstFile = lastFile;
        for (Mark mark : choice.point().marks()) {
            Track track = choice.file().track(mark.track()).orElseThrow();
            Part part = Stream.concat(
                            backups.stream(), track.snapshots().stream().map(own -> new Base(folder.snapshots(), own)))
                    .map(base -> new Part(
                            mark, base, track.way(base.snapshot().position().orElseThrow(), mark.position())))
                    .filter(possible -> !possible.way.isEmpty())
                    .max(Comparator.comparingLong(possible -> possible.start().offset()))
                    .orElseThrow(() -> new Refusal("the store has no snapshot from before " + mark.at()
                            + " for the slots " + mark.slots() + "; restore a later time"));
            parts.add(part);
            // Only the files before those that another part needs are of interest.
            firstFile = search.first(
                    Math.min(firstFile, Math.max(oldest, track.firstFile())),
                    firstFile,
                    file -> file.track(track.name())
                            .filter(then -> then.hasPassed(part.start()))
                            .isPresent());
        }
        return new Recovery(folder, parts, choice.point().reached(), firstFile, lastFile);
    }

    /** Returns the parts, which together have each slot once. */
    public List<Part> parts() {
        return parts;
    }

    /** Returns the time up to which the result has every write. */
    public Instant reached() {
        return reached;
    }

    /** Reads the writes, and returns sentences about files that are unusable and were not needed. If one is needed, it throws a {@link Refusal}. */
    public List<String> read(Writes writes) {
        long[] offsets = parts.stream().mapToLong(part -> part.start().offset()).toArray();
        List<String> faults = new ArrayList<>();
        LongStream.rangeClosed(firstFile, lastFile)
                .boxed()
                .gather(Gatherers.mapConcurrent(FILES_AT_ONCE, folder::read))
                .forEachOrdered(read -> {
                    if (read.file().isEmpty() && faults.isEmpty()) {
                        faults.add(read.fault());
                    }
                    for (Chunk chunk : read.file().map(JournalFile::chunks).orElse(List.of())) {
                        for (int i = 0; i < offsets.length; i++) {
                            long end = neededEnd(chunk, parts.get(i));
                            if (end > offsets[i]) {
                                if (chunk.start().offset() > offsets[i]) {
                                    throw hole(faults);
                                }
                                byte[] content = chunk.content(folder.location(read.number()));
                                writes.accept(
                                        i,
                                        ByteBuffer.wrap(
                                                content,
                                                (int) (offsets[i]
                                                        - chunk.start().offset()),
                                                (int) (end - offsets[i])));
                                offsets[i] = end;
                            }
                        }
                    }
                    writes.step();
                });
        if (IntStream.range(0, offsets.length)
                .anyMatch(i -> offsets[i] != parts.get(i).mark.position().offset())) {
            throw hole(faults);
        }
        return faults.stream()
                .map(fault -> fault + ", but other files have all writes")
                .toList();
    }

    /** Returns the offset up to which a part needs a chunk; 0 if not at all. */
    private static long neededEnd(Chunk chunk, Part part) {
        if (!chunk.track().equals(part.mark.track())) {
            return 0;
        }
        return part.way.stream()
                .filter(leaves -> leaves.id().equals(chunk.start().id())
                        && leaves.offset() > chunk.start().offset())
                .mapToLong(leaves -> Math.min(leaves.offset(), chunk.end()))
                .findFirst()
                .orElse(0);
    }

    private Refusal hole(List<String> faults) {
        return new Refusal(
                faults.stream().findFirst().orElse("a file before " + folder.location(firstFile) + " is missing")
                        + ", so the writes up to " + reached
                        + " are incomplete; restore an earlier time, or one after the next backup");
    }
}
