package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the journal has of one shard's replication stream without a hole. It goes on through failovers. If a failover has lost writes, these
 * stay in the files under the old id, beyond the offset at which the next id begins.
 *
 * @param name a random one, because shards have no names that last
 * @param firstFile no earlier file has any of it
 * @param starts where each replication id begins, the oldest first
 * @param end the offset up to which the last id is stored
 * @param snapshots those that the journal has taken itself
 * @param backups the position of a backup that stands in for those, once they have expired or if none can be taken
 */
record Track(
        String name,
        Instant began,
        long firstFile,
        List<Position> starts,
        long end,
        List<Manifest.Shard> snapshots,
        List<Position> backups) {

    private static final SecureRandom RANDOM = new SecureRandom();

    static Track beginningAt(Position start, Instant now, long firstFile) {
        return new Track(randomName(), now, firstFile, List.of(start), start.offset(), List.of(), List.of());
    }

    static String randomName() {
        return HexFormat.of().toHexDigits(RANDOM.nextLong());
    }

    /** Returns the position of its {@link #end}. */
    Position last() {
        return new Position(starts.getLast().id(), end);
    }

    Track plus(int bytes) {
        return new Track(name, began, firstFile, starts, end + bytes, snapshots, backups);
    }

    /** Returns the track after a failover, whose heir had the stream up to the offset of {@code start}. */
    Track forkedAt(Position start) {
        Check.that(starts.getLast().offset() <= start.offset() && start.offset() <= end, "a fork lies on its track");
        return new Track(name, began, firstFile, append(starts, start), start.offset(), snapshots, backups);
    }

    Track with(Manifest.Shard snapshot) {
        return new Track(name, began, firstFile, starts, end, append(snapshots, snapshot), backups);
    }

    /** Returns the track without its snapshots from before a time, and with the earliest of these backups that lies on it. */
    Track rebased(Instant keepFrom, List<Position> others) {
        return new Track(
                name,
                began,
                firstFile,
                starts,
                end,
                snapshots.stream()
                        .filter(snapshot -> !snapshot.takenAt().isBefore(keepFrom))
                        .toList(),
                others.stream().filter(this::leadsOn).min(Comparator.comparingLong(Position::offset)).stream()
                        .toList());
    }

    /** True if the data at this position is an earlier state of all that the track will have. */
    boolean leadsOn(Position position) {
        return !way(position, future()).isEmpty();
    }

    /** True if this position has writes that a failover has lost. */
    boolean hasLost(Position position) {
        int index = indexOf(position.id());
        return index >= 0
                && index < starts.size() - 1
                && position.offset() > starts.get(index + 1).offset();
    }

    /** Returns a position after all writes of its present primary. */
    Position future() {
        return new Position(starts.getLast().id(), Long.MAX_VALUE);
    }

    private static <T> List<T> append(List<T> list, T element) {
        return Stream.concat(list.stream(), Stream.of(element)).toList();
    }

    /**
     * Returns the way from one position to another: for each replication id on it, the position at which the way leaves that id. It is empty if
     * the data at {@code from} is no earlier state of that at {@code to}.
     */
    List<Position> way(Position from, Position to) {
        int first = indexOf(from.id());
        int last = indexOf(to.id());
        if (first < 0 || first > last || from.offset() < starts.get(first).offset()) {
            return List.of();
        }
        List<Position> way = new ArrayList<>();
        for (int i = first; i < last; i++) {
            way.add(new Position(starts.get(i).id(), starts.get(i + 1).offset()));
        }
        way.add(to);
        return from.offset() <= way.getFirst().offset() ? way : List.of();
    }

    /** True if the stream is stored up to this position, and no failover has lost any write before it. */
    boolean has(Position position) {
        return !way(position, last()).isEmpty();
    }

    /** True if a snapshot or a backup of this track is an earlier state of the data at this position. */
    boolean hasBaseFor(Position position) {
        return Stream.concat(
                        snapshots.stream().map(snapshot -> snapshot.position().orElseThrow()), backups.stream())
                .anyMatch(base -> !way(base, position).isEmpty());
    }

    /** True unless this position is still to come. Once true for a track, it stays so. */
    boolean hasPassed(Position position) {
        int index = indexOf(position.id());
        return index >= 0 && (index < starts.size() - 1 || position.offset() <= end);
    }

    private int indexOf(String id) {
        return starts.stream().map(Position::id).toList().indexOf(id);
    }
}
