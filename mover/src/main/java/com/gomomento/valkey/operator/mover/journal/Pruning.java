package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.task.Deadline;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes the files of the times that have expired. The operator names a time, and deletes the backups from before it. The journal then
 * begins at the first point that needs no earlier snapshot, and says so in the store before any file goes.
 */
final class Pruning {

    /** The clocks of the movers of backups and of the journal differ by less. */
    private static final Duration CLOCKS_DIFFER = Duration.ofSeconds(5);

    private static final Duration BETWEEN_TRIES = Duration.ofSeconds(10);

    private final JournalFolder folder;
    private final Recording recording;
    private final Runnable awaitUploads;
    private Instant done = Instant.MIN;
    private Deadline nextTry = Deadline.in(Duration.ZERO);
    private long firstNeeded;

    Pruning(JournalFolder folder, Recording recording, Runnable awaitUploads) {
        this.folder = folder;
        this.recording = recording;
        this.awaitUploads = awaitUploads;
    }

    /** Does some of the work, and deletes at most a thousand files. No snapshot may be under way. */
    void step(Instant keepFrom) {
        if (keepFrom.isAfter(done) && nextTry.hasPassed()) {
            nextTry = Deadline.in(BETWEEN_TRIES);
            advance(keepFrom);
        }
        if (firstNeeded > 0 && !folder.deleteSomeBefore(firstNeeded)) {
            firstNeeded = 0;
        }
    }

    boolean isDone(Instant keepFrom) {
        return !keepFrom.isAfter(done) && firstNeeded == 0;
    }

    /** Lets the backups from this time on stand in for the journal's earlier snapshots, and returns the positions of those that can. */
    List<Position> rebase(Instant keepFrom) {
        return recording.rebase(
                keepFrom,
                Recovery.Base.ofBackups(folder.store(), keepFrom).stream()
                        .map(Recovery.Base::position)
                        .toList());
    }

    private void advance(Instant keepFrom) {
        List<Position> backups = rebase(keepFrom);
        long oldest = folder.firstNumber().orElse(0);
        long newest = folder.lastNumber().orElse(0);
        FileSearch search = new FileSearch(folder);
        Optional<PointChoice> first = folder.read(search.first(
                        oldest,
                        newest,
                        file -> firstPoint(file, keepFrom, backups).isPresent()))
                .file()
                .flatMap(file -> firstPoint(file, keepFrom, backups));
        if (first.isEmpty()) {
            // The next file has it, or the journal is about to take a snapshot.
            return;
        }
        long needed = Math.min(
                new Recovery(folder, first.get(), SlotSet.ALL, List.of()).firstFile(),
                search.first(oldest, newest, file -> !file.writtenAt().isBefore(keepFrom.minus(CLOCKS_DIFFER))));
        recording.beginAt(first.get().point().time());
        awaitUploads.run();
        folder.deleteSnapshots(
                keepFrom.minus(CLOCKS_DIFFER),
                Stream.concat(first.get().file().tracks().stream(), recording.tracks().stream())
                        .flatMap(track -> track.rebased(keepFrom, List.of()).snapshots().stream())
                        .map(Manifest.Shard::file)
                        .collect(Collectors.toSet()));
        firstNeeded = needed;
        done = keepFrom;
        nextTry = Deadline.in(Duration.ZERO);
    }

    private static Optional<PointChoice> firstPoint(JournalFile file, Instant keepFrom, List<Position> backups) {
        return file.points().stream()
                .filter(point -> point.marks().stream()
                        .allMatch(mark -> file.track(mark.track())
                                .orElseThrow()
                                .rebased(keepFrom, backups)
                                .hasBaseFor(mark.position())))
                .findFirst()
                .map(point -> new PointChoice(file, point));
    }
}
