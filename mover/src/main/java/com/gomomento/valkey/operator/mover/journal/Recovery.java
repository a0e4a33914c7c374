package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.model.ClusterMode;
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

/** The way to the data of one point. For some slots each, it begins at a snapshot or at what a standby has, and takes the writes since. */
public final class Recovery {

    /**
     * A snapshot from which some slots are replayed.
     *
     * @param folder has the snapshot's file
     */
    public record Base(String folder, Manifest.Shard snapshot) {

        /** Returns the snapshots of the backups in a store that were taken at this time or later. */
        static List<Base> ofBackups(Store store, Instant from) {
            return StoredBackups.read(store).readable().stream()
                    .filter(backup -> !backup.manifest().takenAt().isBefore(from))
                    .flatMap(backup -> backup.manifest().shards().stream().map(shard -> new Base(backup.name(), shard)))
                    .filter(base -> base.snapshot().position().isPresent())
                    .toList();
        }

        Position position() {
            return snapshot.position().orElseThrow();
        }
    }

    /** Takes the bytes of the replication streams, each in its order. */
    public interface Writes {

        /** Takes the next bytes for the {@link #parts} at this index. */
        void accept(int part, ByteBuffer bytes);

        /** Is called after each file. */
        default void step() {}
    }

    /**
     * Some slots, which are replayed from one track.
     *
     * @param mark has the slots, and where the replay ends. The snapshot and the stream have keys of other slots, too.
     * @param base empty if the cluster has the data up to {@code start} already
     * @param database selected at {@code start}, unless the base has to tell
     * @param way see {@link Track#way}
     */
    public record Part(Mark mark, Optional<Base> base, Position start, int database, List<Position> way) {

        /** True unless it ends where it starts. */
        public boolean hasWrites() {
            return start.offset() < mark.position().offset();
        }
    }

    private final JournalFolder folder;
    private final PointChoice choice;
    private final List<Part> parts = new ArrayList<>();
    private final long firstFile;

    /** {@code have} is what the cluster has. Slots whose writes are no earlier state of the point are built anew. */
    Recovery(JournalFolder folder, PointChoice choice, SlotSet wanted, List<Place> have) {
        this.folder = folder;
        this.choice = choice;
        // A command of a standalone server may have keys of any slots.
        boolean divisible = choice.file().writer().orElseThrow().mode() == ClusterMode.CLUSTER;
        if (!divisible && !wanted.equals(SlotSet.ALL)) {
            throw new Refusal(
                    "the cluster was restored from the journal of a standalone server and has no backup since, and that can't refill single slots;"
                            + " restore it into a new cluster, or set spec.backup.onShardLoss to Empty");
        }
        List<Place> usable = have.stream()
                .filter(place -> divisible || place.mark().slots().equals(SlotSet.ALL))
                .toList();
        List<Mark> anew = choice.point().marks().stream()
                .map(mark -> goOn(mark.of(mark.slots().and(wanted)), usable))
                .filter(rest -> !rest.slots().isEmpty())
                .toList();
        List<Base> backups = anew.isEmpty() ? List.of() : Base.ofBackups(folder.store(), Instant.MIN);
        anew.forEach(mark -> parts.add(fromBase(mark, backups)));
        this.firstFile = findFirstFile();
    }

    /** Finds the way to a time, or throws a {@link Refusal} that names the nearest times which exist. */
    public static Recovery to(JournalTime time, Store store, SlotSet slots) {
        JournalFolder folder = Journals.choose(time, store);
        return new Recovery(folder, PointChoice.of(time, folder), slots, List.of());
    }

    private Track track(Mark mark) {
        return choice.file().track(mark.track()).orElseThrow();
    }

    /** Adds the parts that go on from what the cluster has, and returns the mark of the other slots. */
    private Mark goOn(Mark mark, List<Place> have) {
        Mark rest = mark;
        for (Place place : have) {
            Mark had = place.mark();
            if (had.track().equals(mark.track()) && had.slots().intersects(rest.slots())) {
                List<Position> way = track(mark).way(had.position(), mark.position());
                if (!way.isEmpty()) {
                    parts.add(new Part(
                            rest.of(rest.slots().and(had.slots())),
                            Optional.empty(),
                            had.position(),
                            place.database(),
                            way));
                    rest = rest.without(had.slots());
                }
            }
        }
        return rest;
    }

    private Part fromBase(Mark mark, List<Base> backups) {
        Track track = track(mark);
        return Stream.concat(backups.stream(), track.snapshots().stream().map(own -> new Base(folder.snapshots(), own)))
                .map(base -> new Part(
                        mark, Optional.of(base), base.position(), 0, track.way(base.position(), mark.position())))
                .filter(possible -> !possible.way().isEmpty())
                .max(Comparator.comparingLong(possible -> possible.start().offset()))
                .orElseThrow(() -> new Refusal("the store has no snapshot from before " + mark.at() + " for the slots "
                        + mark.slots() + "; restore a later time"));
    }

    private long findFirstFile() {
        long first = choice.file().number();
        for (Part part : parts) {
            if (part.hasWrites()) {
                Position firstByte =
                        new Position(part.start().id(), part.start().offset() + 1);
                // Only the files before those that another part needs are of interest.
                first = new FileSearch(folder)
                        .first(
                                Math.min(first, track(part.mark()).firstFile()),
                                first,
                                file -> file.track(part.mark().track())
                                        .filter(then -> then.hasPassed(firstByte))
                                        .isPresent());
            }
        }
        return first;
    }

    /** Returns the parts, which together have each wanted slot once. */
    public List<Part> parts() {
        return parts;
    }

    /** Returns the name by which a later mover finds the same point. */
    public JournalTime time() {
        return new JournalTime(
                Optional.of(folder.uid()), Optional.of(choice.point().time()), true);
    }

    /** Returns the time up to which the result has every write. */
    public Instant reached() {
        return parts.stream()
                .map(part -> part.mark().at())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Returns a sentence if the cluster had come back from a loss without some of its keys. */
    public Optional<String> lossBefore() {
        return choice.file().losses().reversed().stream()
                .filter(loss ->
                        loss.lastPoint().filter(choice.point().time()::isAfter).isPresent())
                .findFirst()
                .map(loss -> "a lost shard had come back without its latest keys at " + loss.at() + ", and the time "
                        + loss.reached() + " has them");
    }

    long firstFile() {
        return firstFile;
    }

    /** Reads all writes and changes nothing. It returns and throws what {@link #read} does. */
    public List<String> check() {
        return read((_, _) -> {});
    }

    /** Reads the writes, and returns sentences about files that are unusable and were not needed. If one is needed, it throws a {@link Refusal}. */
    public List<String> read(Writes writes) {
        long[] offsets = parts.stream().mapToLong(part -> part.start().offset()).toArray();
        List<String> faults = new ArrayList<>();
        LongStream.rangeClosed(firstFile, choice.file().number())
                .boxed()
                .gather(Gatherers.mapConcurrent(JournalFolder.FILES_AT_ONCE, folder::read))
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
                                int skipped = (int) (offsets[i] - chunk.start().offset());
                                writes.accept(i, ByteBuffer.wrap(content, skipped, (int) (end - offsets[i])));
                                offsets[i] = end;
                            }
                        }
                    }
                    writes.step();
                });
        if (IntStream.range(0, offsets.length)
                .anyMatch(i -> offsets[i] != parts.get(i).mark().position().offset())) {
            throw hole(faults);
        }
        return faults.stream()
                .map(fault -> fault + ", but other files have all writes")
                .toList();
    }

    /** Returns the offset up to which a part needs a chunk; 0 if not at all. */
    private static long neededEnd(Chunk chunk, Part part) {
        if (!chunk.track().equals(part.mark().track())) {
            return 0;
        }
        return part.way().stream()
                .filter(leaves -> leaves.id().equals(chunk.start().id())
                        && leaves.offset() > chunk.start().offset())
                .mapToLong(leaves -> Math.min(leaves.offset(), chunk.end()))
                .findFirst()
                .orElse(0);
    }

    private Refusal hole(List<String> faults) {
        return new Refusal(
                faults.stream().findFirst().orElse("a file before " + folder.location(firstFile) + " is missing")
                        + ", so the writes up to " + reached()
                        + " are incomplete; restore an earlier time, or one after the next backup");
    }
}
