package com.gomomento.valkey.operator.core.volume;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sizes of the append-only files of a primary and its replicas at one moment, each beside its replication offset. These servers append the
 * same commands. So the growth of a replica's file tells how much of the primary's file it has, also after the primary has ended
 * (docs/adr/0064-receipts-and-kept-volumes.md).
 *
 * @param stream the primary's replication id
 * @param replicas those that were in sync, by node id
 * @param received what the primary's successor has; empty until one is promoted
 */
public record SyncPoint(String stream, Mark primary, SortedMap<NodeId, Mark> replicas, Optional<Received> received) {

    /** The annotation of a primary's claim that has the {@link #text}. */
    public static final String ANNOTATION = "valkey.gomomento.com/sync-point";

    /** Each new file and each new replication stream begins with {@code SELECT 0}. */
    private static final long SELECT_BYTES = 23;

    private static final long PING_BYTES = 14;

    /** A rewrite shortens a file by much more than this. */
    private static final long LARGEST_DRIFT = 1 << 20;

    /** Copies the map. */
    public SyncPoint {
        replicas = Check.sortedCopy(replicas);
    }

    /**
     * What one answer to {@code INFO} says.
     *
     * @param offset the server's replication offset
     * @param bytes {@link AppendOnlyFile#bytes}
     * @param baseBytes {@link AppendOnlyFile#baseBytes}, which changes with each rewrite
     */
    public record Mark(long offset, long bytes, long baseBytes) {

        private boolean continues(Mark earlier) {
            return baseBytes == earlier.baseBytes && bytes >= earlier.bytes;
        }

        /** Pings and published messages are in the stream and in no file, so this grows equally on a primary and its replicas. */
        private long gap() {
            return offset - bytes;
        }

        private String text() {
            return offset + " " + bytes + " " + baseBytes;
        }

        private static Mark read(KeyValueText words, String name) {
            List<Long> numbers = words.numbers(name, 3);
            return new Mark(numbers.get(0), numbers.get(1), numbers.get(2));
        }
    }

    /**
     * How much of what the primary has appended since the sync point a successor has.
     *
     * @param offset at which the successor has left the primary's stream
     * @param least it has at least this many bytes; negative if it had not reached the sync point
     * @param slack it may have this many more, because the operator saw it only after further traffic
     * @param pinged true if pings may be among that traffic
     * @param at when the operator saw it
     */
    public record Received(long offset, long least, long slack, boolean pinged, Instant at) {

        /** Compares this with the {@link Reading#growth} of the primary's file. */
        public Comparison compare(long growth) {
            long more = growth - least;
            if (more <= 0 || (more == SELECT_BYTES && slack >= SELECT_BYTES)) {
                return Comparison.HAS_ALL;
            }
            boolean pings = more % PING_BYTES == 0 || more % PING_BYTES == SELECT_BYTES % PING_BYTES;
            if (more == SELECT_BYTES || more == PING_BYTES || (pinged && pings && more <= slack)) {
                return Comparison.LIKELY_HAS_ALL;
            }
            return more <= slack ? Comparison.LIKELY_LACKS_SOME : Comparison.LACKS_SOME;
        }
    }

    /** Whether a successor has the writes of its former primary. */
    public enum Comparison {
        HAS_ALL,
        /** The difference has the size of commands that change no data. */
        LIKELY_HAS_ALL,
        /** The difference may also be of messages that clients have published on the successor. */
        LIKELY_LACKS_SOME,
        LACKS_SOME
    }

    /** True if {@code fresh} has to take the place of this, because a file was rewritten, a replica is new, or it is more exact. */
    public boolean isOutdatedBy(SyncPoint fresh) {
        return !stream.equals(fresh.stream)
                || !fresh.primary.continues(primary)
                || fresh.replicas.entrySet().stream()
                        .anyMatch(replica -> isOutdatedBy(fresh.primary, replica.getKey(), replica.getValue()));
    }

    private boolean isOutdatedBy(Mark primaryNow, NodeId replica, Mark now) {
        Mark then = replicas.get(replica);
        if (then == null || !now.continues(then)) {
            return true;
        }
        long drift = Math.abs((primaryNow.gap() - now.gap()) - (primary.gap() - then.gap()));
        // Between two different offsets there may have been a ping or a published message.
        boolean moreExact = primaryNow.offset == now.offset && (primary.offset != then.offset || drift == SELECT_BYTES);
        return drift > LARGEST_DRIFT + Math.abs(primaryNow.offset - now.offset) || (drift > 0 && moreExact);
    }

    /**
     * Returns this with what a successor has received.
     *
     * @param now the successor's file; empty if it has none
     * @param branch the last offset that it has of the primary's stream
     * @param hasReplicas true if it may have sent pings since
     */
    public SyncPoint succeededBy(NodeId successor, Optional<Mark> now, long branch, boolean hasReplicas, Instant at) {
        long streamed = branch - primary.offset;
        Optional<Mark> then = Optional.ofNullable(replicas.get(successor));
        if (then.isEmpty() || now.filter(mark -> mark.continues(then.get())).isEmpty()) {
            return with(Optional.of(new Received(branch, Math.min(0, streamed), Math.max(0, streamed), true, at)));
        }
        long least = streamed - (now.orElseThrow().gap() - then.get().gap());
        return with(Optional.of(new Received(branch, least, now.orElseThrow().offset - branch, hasReplicas, at)));
    }

    /** Returns this point with a replica in the primary's place, so that a reader counts the growth of that replica's file. */
    public Optional<SyncPoint> ofReplica(NodeId replica) {
        return Optional.ofNullable(replicas.get(replica))
                .map(mark -> new SyncPoint(stream, mark, new TreeMap<>(), Optional.empty()));
    }

    /** Returns by how many bytes the file of one of the {@link #replicas} is longer than the primary's, from the {@link Reading#growth} of both. */
    public long lead(NodeId replica, long growth, long growthOfPrimary) {
        return Objects.requireNonNull(replicas.get(replica)).offset - primary.offset + growth - growthOfPrimary;
    }

    /** Returns a copy with another {@link #received}. */
    public SyncPoint with(Optional<Received> other) {
        return new SyncPoint(stream, primary, replicas, other);
    }

    /** Returns the value of the annotation. */
    public String text() {
        KeyValueText.Writer words =
                new KeyValueText.Writer().put("stream", stream).put("primary", primary.text());
        words.put("replicas", replicas.keySet().stream().map(NodeId::value).collect(Collectors.joining(" ")));
        replicas.forEach((id, mark) -> words.put(id.value(), mark.text()));
        received.ifPresent(its -> words.put("received", its.offset + " " + its.least + " " + its.slack)
                .put("pinged", its.pinged)
                .put("at", its.at.getEpochSecond()));
        return words.text();
    }

    /** Returns the sync point of a volume. It has one from when its server leads until that is known to have only copies. */
    public static Optional<SyncPoint> of(Volume volume) {
        return parse(VolumeNotes.text(volume, ANNOTATION));
    }

    /** Reads {@link #text}; empty for any other text. */
    public static Optional<SyncPoint> parse(String text) {
        return text.isEmpty() ? Optional.empty() : KeyValueText.parse(text, SyncPoint::read);
    }

    private static SyncPoint read(KeyValueText words) {
        SortedMap<NodeId, Mark> replicas = new TreeMap<>();
        Stream.of(words.text("replicas").split(" ", -1))
                .filter(id -> !id.isEmpty())
                .forEach(id -> replicas.put(new NodeId(id), Mark.read(words, id)));
        Optional<Received> received = Optional.empty();
        if (words.has("received")) {
            List<Long> numbers = words.numbers("received", 3);
            received = Optional.of(new Received(
                    numbers.get(0),
                    numbers.get(1),
                    numbers.get(2),
                    words.text("pinged").equals("true"),
                    Instant.ofEpochSecond(words.number("at"))));
        }
        return new SyncPoint(words.text("stream"), Mark.read(words, "primary"), replicas, received);
    }
}
