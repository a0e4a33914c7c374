package com.gomomento.valkey.operator.mover.journal;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The writes of a few seconds, for all shards. It also has all that a reader needs to know of earlier files, so a restore plans with one file
 * alone, and a new mover goes on from the last one.
 *
 * @param number one more than that of the file before
 * @param writtenAt the time of the round before it was written
 * @param writer empty only in {@link #NONE}
 * @param from the first time that can be restored; empty until there is a point
 * @param tracks as they are after this file's chunks
 * @param points the last point of the file before, and those since
 */
record JournalFile(
        long number,
        Instant writtenAt,
        Optional<Writer> writer,
        List<Loss> losses,
        Optional<Instant> from,
        List<Span> gaps,
        List<Track> tracks,
        List<Point> points,
        List<Chunk> chunks) {

    /** The version of the stored format. It rises only if an older reader would restore something wrong. */
    static final int FORMAT = 1;

    /** A damaged byte could otherwise state any size. */
    private static final int LONGEST_HEADER = 64 << 20;

    /** The state before the first file. */
    static final JournalFile NONE = new JournalFile(
            0,
            Instant.EPOCH,
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of(),
            List.of(),
            List.of(),
            List.of());

    /** A file that a later release has written. It must not count as damaged, because a mover would then write on behind it. */
    static final class LaterFormat extends Refusal {
        LaterFormat(String location, long format) {
            super(location + " has format " + format + ", and this release reads format " + FORMAT
                    + "; use the release of the operator that wrote it, or a later one");
        }
    }

    Optional<Point> lastPoint() {
        return points.isEmpty() ? Optional.empty() : Optional.of(points.getLast());
    }

    /** Returns the first and the last time that can be restored. */
    Optional<Span> times() {
        // The first point has the writes up to a moment before its own time.
        return from.flatMap(first ->
                lastPoint().map(last -> new Span(first, Collections.max(List.of(first, last.reached())))));
    }

    Optional<Track> track(String name) {
        return tracks.stream().filter(track -> track.name().equals(name)).findFirst();
    }

    /** Returns the file's content: a frame of zstd with the header, and then the frames of the chunks. */
    byte[] toBytes() {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        file.writeBytes(Chunk.pack((header() + "\n").getBytes(StandardCharsets.UTF_8)));
        chunks.forEach(chunk -> file.writeBytes(chunk.frame()));
        return file.toByteArray();
    }

    private ObjectNode header() {
        ObjectNode root = Fields.JSON
                .createObjectNode()
                .put("format", FORMAT)
                .put("number", number)
                .put("writtenAt", writtenAt.toString());
        Writer cluster = writer.orElseThrow();
        root.put("cluster", cluster.cluster()).put("mode", cluster.mode().word());
        root.set("provenance", Fields.JSON.valueToTree(cluster.provenance().fields()));
        for (Loss loss : losses) {
            ObjectNode entry = root.withArrayProperty("losses")
                    .addObject()
                    .put("at", loss.at().toString())
                    .put("reached", loss.reached().toString());
            loss.lastPoint().ifPresent(time -> entry.put("lastPoint", time.toString()));
        }
        from.ifPresent(time -> root.put("from", time.toString()));
        gaps.forEach(gap -> write(gap, root.withArrayProperty("gaps").addObject()));
        for (Track track : tracks) {
            ObjectNode entry = root.withArrayProperty("tracks")
                    .addObject()
                    .put("name", track.name())
                    .put("began", track.began().toString())
                    .put("firstFile", track.firstFile())
                    .put("end", track.end());
            track.starts()
                    .forEach(start ->
                            start.writeTo(entry.withArrayProperty("starts").addObject()));
            track.snapshots()
                    .forEach(snapshot -> snapshot.writeTo(
                            entry.withArrayProperty("snapshots").addObject()));
            track.backups()
                    .forEach(backup ->
                            backup.writeTo(entry.withArrayProperty("backups").addObject()));
        }
        for (Point point : points) {
            ObjectNode entry = root.withArrayProperty("points")
                    .addObject()
                    .put("time", point.time().toString());
            point.marks()
                    .forEach(mark ->
                            mark.writeTo(entry.withArrayProperty("marks").addObject()));
        }
        chunks.forEach(chunk -> chunk.start()
                .writeTo(root.withArrayProperty("chunks").addObject())
                .put("track", chunk.track())
                .put("bytes", chunk.bytes())
                .put("packedBytes", chunk.frame().length));
        return root;
    }

    static ObjectNode write(Span span, ObjectNode object) {
        return object.put("from", span.from().toString())
                .put("until", span.until().toString());
    }

    /** Reads a file's content. It checks the header, and leaves each chunk's checksum to the chunk's reader. */
    static JournalFile parse(byte[] content, long number, String location) {
        int at = headerBytes(content, location);
        Fields root = Fields.parse(
                Chunk.unpack(Arrays.copyOf(content, at), (int) Zstd.getFrameContentSize(content), location), location);
        if (root.number("format") != FORMAT) {
            throw new LaterFormat(location, root.number("format"));
        }
        if (root.number("number") != number) {
            throw root.wrong("number");
        }
        List<Chunk> chunks = new ArrayList<>();
        for (Fields chunk : root.objects("chunks")) {
            int packed = chunk.smallNumber("packedBytes");
            if (packed > content.length - at) {
                throw new Refusal(location + " is damaged: it breaks off");
            }
            chunks.add(new Chunk(
                    chunk.text("track"),
                    Position.of(chunk),
                    chunk.smallNumber("bytes"),
                    Arrays.copyOfRange(content, at, at + packed)));
            at += packed;
        }
        return new JournalFile(
                number,
                root.time("writtenAt"),
                Optional.of(new Writer(
                        root.text("cluster"),
                        root.choice("mode", ClusterMode.class),
                        root.provenance().orElseThrow(() -> root.wrong("provenance")))),
                root.objects("losses").stream()
                        .map(loss -> new Loss(loss.time("at"), loss.optionalTime("lastPoint"), loss.time("reached")))
                        .toList(),
                root.optionalTime("from"),
                root.objects("gaps").stream()
                        .map(gap -> new Span(gap.time("from"), gap.time("until")))
                        .toList(),
                root.objects("tracks").stream().map(JournalFile::track).toList(),
                root.objects("points").stream().map(JournalFile::point).toList(),
                chunks);
    }

    private static int headerBytes(byte[] content, String location) {
        try {
            long unpacked = Zstd.getFrameContentSize(content);
            if (unpacked > 0 && unpacked <= LONGEST_HEADER) {
                return (int) Zstd.findFrameCompressedSize(content);
            }
        } catch (ZstdException | ArrayIndexOutOfBoundsException e) {
            // The second is what the library says of an empty file.
        }
        throw new Refusal(location + " is damaged: its header can't be read");
    }

    private static Track track(Fields track) {
        return new Track(
                track.text("name"),
                track.time("began"),
                track.number("firstFile"),
                track.objects("starts").stream().map(Position::of).toList(),
                track.number("end"),
                track.objects("snapshots").stream().map(Manifest.Shard::of).toList(),
                track.objects("backups").stream().map(Position::of).toList());
    }

    private static Point point(Fields point) {
        List<Mark> marks = point.objects("marks").stream().map(Mark::of).toList();
        if (!Manifest.coverEachSlotOnce(marks.stream().map(Mark::slots).toList())) {
            throw point.wrong("marks");
        }
        return new Point(point.time("time"), marks);
    }
}
