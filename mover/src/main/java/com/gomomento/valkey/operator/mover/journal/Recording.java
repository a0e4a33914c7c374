package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns bytes and marks into files. It knows neither servers nor the store, and has no clock. Any thread may call it.
 *
 * <p>A mark counts only once its track has the stream up to it, and a snapshot before it. So every point in a file can be restored from that
 * file and earlier ones.
 */
final class Recording {

    /** A disaster loses this, the age of the last mark, and the time of one upload. */
    private static final Duration BETWEEN_FILES = Duration.ofSeconds(3);

    private static final Duration BETWEEN_IDLE_FILES = Duration.ofMinutes(1);

    /** A failover, or a slot that moves key by key, leaves a slot without a new mark for less. */
    private static final Duration OLDEST_MARK = Duration.ofMinutes(1);

    private static final int CHUNK_BYTES = 256 << 10;

    /** With its header and its last chunks, a file stays below {@link Store#SMALL_FILE}. */
    private static final int FILE_BYTES = 4 << 20;

    /** What a primary sends while nobody writes. */
    private static final Pattern PINGS = Pattern.compile("(?i)(?:\\*1\r\n\\$4\r\nping\r\n){1,20}");

    private static final int LONGEST_PINGS = 20 * 14;

    /** A track, and what of it is in no chunk yet. */
    private static final class Open {
        Track track;
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        long lastWriteEnd;
        long marked;

        Open(Track track) {
            this.track = track;
            // An earlier mover may have stored writes, and no mark after them.
            this.lastWriteEnd = track.end();
        }
    }

    private final Consumer<JournalFile> files;
    private final Map<String, Open> tracks = new LinkedHashMap<>();
    private final List<Mark> waiting = new ArrayList<>();
    private final Writer writer;
    private final List<Loss> losses;
    private final List<Span> gaps;
    private final List<Point> points = new ArrayList<>();
    private final List<Chunk> chunks = new ArrayList<>();
    private final Set<String> followed = new HashSet<>();
    private List<Mark> newest;
    private Optional<Instant> from;
    /** How many of the points are in a file already: none or one. */
    private int carried;

    private long number;
    private long packedBytes;
    private Instant sealedAt = Instant.EPOCH;
    private Instant roundAt;
    private boolean hasNews;
    private boolean isBroken;

    /** Goes on from {@code last}. {@code files} gets each file, of which the first has the given number. */
    Recording(JournalFile last, long number, Writer writer, Consumer<JournalFile> files) {
        this.writer = writer;
        this.losses = new ArrayList<>(last.losses());
        this.roundAt = last.writtenAt();
        this.files = files;
        this.number = number;
        this.from = last.from();
        this.gaps = new ArrayList<>(last.gaps());
        this.newest = last.lastPoint().map(Point::marks).orElse(List.of());
        last.lastPoint().ifPresent(points::add);
        carried = points.size();
        last.tracks().forEach(track -> tracks.put(track.name(), new Open(track)));
        followed.addAll(tracks.keySet());
    }

    private Open open(String track) {
        return Objects.requireNonNull(tracks.get(track));
    }

    synchronized Track track(String name) {
        return open(name).track;
    }

    synchronized List<Track> tracks() {
        return tracks.values().stream().map(open -> open.track).toList();
    }

    /** Notes that lost slots have come back without their data. It must come before the first round. */
    synchronized void emptied(Instant at) {
        if (losses.stream().noneMatch(loss -> loss.at().equals(at))) {
            Optional<Point> last = points.stream().findFirst();
            losses.add(
                    new Loss(at, last.map(Point::time), last.map(Point::reached).orElse(at)));
            hasNews = true;
        }
    }

    /** Forgets the snapshots from before a time, and lets these backups stand in. Returns those of them that have no lost writes. */
    synchronized List<Position> rebase(Instant keepFrom, List<Position> backups) {
        tracks.values().forEach(open -> open.track = open.track.rebased(keepFrom, backups));
        return backups.stream()
                .filter(backup -> tracks().stream().noneMatch(track -> track.hasLost(backup)))
                .toList();
    }

    /** Gives up the times before this one, and writes a file that says so. */
    synchronized void beginAt(Instant time) {
        if (from.filter(time::isAfter).isPresent()) {
            from = Optional.of(time);
            gaps.removeIf(gap -> !gap.until().isAfter(time));
            seal();
        }
    }

    synchronized String begin(Position start, Instant now) {
        Track track = Track.beginningAt(start, now, number);
        tracks.put(track.name(), new Open(track));
        followed.add(track.name());
        return track.name();
    }

    /** Adds the next bytes of a track. */
    synchronized void append(String track, byte[] bytes, int count) {
        Open open = open(track);
        open.bytes.write(bytes, 0, count);
        open.track = open.track.plus(count);
        if (count > LONGEST_PINGS
                || !PINGS.matcher(new String(bytes, 0, count, StandardCharsets.ISO_8859_1))
                        .matches()) {
            open.lastWriteEnd = open.track.end();
        }
        if (open.bytes.size() >= CHUNK_BYTES) {
            endChunk(open);
            if (packedBytes >= FILE_BYTES) {
                emit();
            }
        }
    }

    synchronized void fork(String track, Position start) {
        Open open = open(track);
        endChunk(open);
        open.track = open.track.forkedAt(start);
        // The next mark may take back writes that the last one had.
        open.marked = -1;
        open.lastWriteEnd = start.offset();
    }

    synchronized void add(String track, Manifest.Shard snapshot) {
        Optional.ofNullable(tracks.get(track)).ifPresent(open -> open.track = open.track.with(snapshot));
    }

    /** Says that a track gets no more bytes or marks. It is forgotten once no point needs it. */
    synchronized void end(String track) {
        followed.remove(track);
    }

    /** True if a track that goes on has no snapshot, or only one with writes that a failover has lost. */
    synchronized boolean needsSnapshot(String name) {
        return followed.contains(name) && !track(name).hasBaseFor(track(name).future());
    }

    /** True if a point needs this track. */
    synchronized boolean isMarked(String track) {
        return newest.stream().anyMatch(mark -> mark.track().equals(track));
    }

    /** True if the track has the stream up to each of these marks. */
    synchronized boolean hasReached(List<Mark> marks) {
        return marks.stream().allMatch(mark -> track(mark.track()).hasPassed(mark.position()));
    }

    /**
     * Makes a point, and a file if one is due.
     *
     * @param fresh the marks of this round, which may count only later
     * @param now no earlier than the answers from which the marks are
     */
    synchronized void round(List<Mark> fresh, Instant now) {
        roundAt = now;
        waiting.addAll(fresh);
        waiting.removeIf(mark ->
                !followed.contains(mark.track()) || mark.at().plus(OLDEST_MARK).isBefore(now));
        Set<String> answered = fresh.stream().map(Mark::track).collect(Collectors.toSet());
        List<Mark> counting = waiting.stream().filter(this::counts).toList();
        waiting.removeAll(counting);
        counting.forEach(mark -> accept(mark, answered));
        if (!counting.isEmpty()
                && Manifest.coverEachSlotOnce(newest.stream().map(Mark::slots).toList())) {
            addPoint(now);
        }
        Duration age = Duration.between(sealedAt, now).abs();
        // Half a round early, so that a round which comes a moment too soon does not cost another.
        if (age.plusMillis(500).compareTo(hasNews ? BETWEEN_FILES : BETWEEN_IDLE_FILES) >= 0) {
            sealedAt = now;
            seal();
        }
    }

    private boolean counts(Mark mark) {
        Track track = track(mark.track());
        return track.has(mark.position()) && track.hasBaseFor(mark.position());
    }

    private void accept(Mark late, Set<String> answered) {
        Mark mark = late.without(SlotSet.union(newest.stream()
                .filter(other -> other.at().isAfter(late.at()))
                .map(Mark::slots)
                .toList()));
        Open open = open(mark.track());
        hasNews |= open.marked < open.lastWriteEnd;
        open.marked = mark.position().offset();
        for (Mark old : newest) {
            if (!old.track().equals(mark.track()) && old.slots().intersects(mark.slots())) {
                hasNews = true;
                // In a resharding, the old owner still answers, or the new one has been followed all along.
                isBroken |=
                        !answered.contains(old.track()) && open.track.began().isAfter(old.at());
            }
        }
        newest = Stream.concat(newest.stream().map(old -> old.without(mark.slots())), Stream.of(mark))
                .filter(kept -> !kept.slots().isEmpty())
                .toList();
    }

    private void addPoint(Instant now) {
        Optional<Point> before = points.isEmpty() ? Optional.empty() : Optional.of(points.getLast());
        // An earlier mover may have had a faster clock.
        Instant time = before.map(point -> point.time().plusMillis(1))
                .filter(now::isBefore)
                .orElse(now);
        Point point = new Point(time, newest);
        before.map(Point::reached)
                .filter(reached -> isBroken || reached.plus(OLDEST_MARK).isBefore(point.reached()))
                .ifPresent(reached -> addGap(new Span(reached, time)));
        isBroken = false;
        from = from.or(() -> Optional.of(time));
        // A status has whole seconds, so an idle cluster needs more than its first point to show any.
        hasNews |= from.orElseThrow().plus(BETWEEN_FILES).isAfter(time);
        points.add(point);
    }

    /** Shards that heal one after the other leave one gap. */
    private void addGap(Span gap) {
        boolean goesOn = !gaps.isEmpty() && gap.from().isBefore(gaps.getLast().until());
        gaps.add(goesOn ? new Span(gaps.removeLast().from(), gap.until()) : gap);
        hasNews = true;
    }

    private void endChunk(Open open) {
        if (open.bytes.size() > 0) {
            Position end = open.track.last();
            Chunk chunk = Chunk.of(
                    open.track.name(),
                    new Position(end.id(), end.offset() - open.bytes.size()),
                    open.bytes.toByteArray());
            open.bytes.reset();
            chunks.add(chunk);
            packedBytes += chunk.frame().length;
        }
    }

    /** Puts all that has come into files. */
    synchronized void seal() {
        for (Open open : List.copyOf(tracks.values())) {
            endChunk(open);
            if (packedBytes >= FILE_BYTES) {
                emit();
            }
        }
        emit();
        hasNews = false;
    }

    /** A file that is full has only the chunks so far. So its tracks end there, and the points since the last file wait for their bytes. */
    private void emit() {
        boolean whole = tracks.values().stream().allMatch(open -> open.bytes.size() == 0);
        List<Point> stored = whole ? List.copyOf(points) : List.copyOf(points.subList(0, carried));
        files.accept(new JournalFile(
                number++,
                roundAt,
                Optional.of(writer),
                List.copyOf(losses),
                stored.isEmpty() ? Optional.empty() : from,
                List.copyOf(gaps),
                tracks.values().stream()
                        .map(open -> open.track.plus(-open.bytes.size()))
                        .toList(),
                stored,
                List.copyOf(chunks)));
        chunks.clear();
        packedBytes = 0;
        if (whole) {
            points.subList(0, Math.max(0, points.size() - 1)).clear();
            carried = points.size();
            tracks.keySet().removeIf(track -> !followed.contains(track) && !isMarked(track));
        }
    }
}
