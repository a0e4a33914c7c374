package com.gomomento.valkey.operator.mover.rdb;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/**
 * Takes a value over from {@link Values} once it has turned out to be large. No value states its size, so its first elements are already in
 * the payload then. They are read from there, and the others from the file. A value that is only measured is split at the same element.
 */
final class Splitter {
    /** A {@code RESTORE} of this size takes a server some tens of milliseconds. */
    private static final long LARGE = 1 << 20;

    /** A server restores a stream without looking at its entries, and only {@code RESTORE} keeps all details of its groups. */
    private static final long LARGE_STREAM = 32 << 20;

    private static final Pieces NOWHERE = new Pieces() {
        @Override
        public void add(String command, byte[]... element) {}

        @Override
        public void run(String command, Object... arguments) {}
    };

    private final Input in;
    private final Payload payload;
    private final boolean splits;
    private long start;
    private boolean large;
    private long stringLength;
    private Optional<Pieces.Source> unread = Optional.empty();

    /** Unless {@code splits}, it takes no value over for its size. */
    Splitter(Input in, Payload payload, boolean splits) {
        this.in = in;
        this.payload = payload;
        this.splits = splits;
    }

    void begin() {
        start = in.position();
        in.forgetSkipped();
        large = false;
        stringLength = 0;
    }

    /** True if the string's bytes are to stay unread. */
    boolean takesString(Input.Head head) {
        large = splits && head.stored() > threshold(LARGE);
        stringLength = head.length();
        return large
                && keep(out -> {
                    out.beginString(head.length());
                    long[] offset = {0};
                    in.read(head, (bytes, from, to) -> {
                        out.run("SETRANGE", offset[0], Arrays.copyOfRange(bytes, from, to));
                        offset[0] += to - from;
                    });
                });
    }

    /** True if the rest of a collection is to stay unread, after {@code done} of its {@code count} elements. */
    boolean takes(int type, long done, long count) {
        return turnsLarge(LARGE) && keep(out -> head(done, out).read(type, count - done));
    }

    /** The same for a hash of Redis with TTLs. */
    boolean takesFields(long earliest, long done, long count) {
        return turnsLarge(LARGE) && keep(out -> head(done, out).readFields(count - done, earliest));
    }

    /** The same for the nodes of a stream. */
    boolean takesStream(int type, long done, long count) {
        return turnsLarge(LARGE_STREAM)
                && keep(out -> {
                    head(done, out).read(type, count - done);
                    new StreamPieces(in, out).end(type);
                });
    }

    private boolean turnsLarge(long bytes) {
        if (!splits || large || in.position() - start <= threshold(bytes) || !hasRoomToSplit()) {
            return false;
        }
        large = true;
        return true;
    }

    /** If one of the first elements is huge, the value stays whole, because there is no room to hold that element twice. */
    private boolean hasRoomToSplit() {
        return Math.max(in.position() - start, in.longestSkipped()) <= payload.limit() / 3;
    }

    private long threshold(long bytes) {
        return Math.min(bytes, payload.limit() / 6);
    }

    private boolean keep(Pieces.Source pieces) {
        unread = payload.isKept() ? Optional.of(pieces) : Optional.empty();
        return unread.isPresent();
    }

    /** Writes the elements that are in the payload, and returns the reader of the others. An element may be held twice, in its node and alone. */
    private Elements head(long count, Pieces out) throws IOException {
        Input kept = payload.release();
        int type = kept.u8();
        kept.length();
        new Elements(kept, payload.limit() / 2, out).read(type, count);
        return new Elements(in, payload.limit() / 2, out);
    }

    /** Returns how the value is split; empty if it is whole. A value with one of the {@link OddSizes} is split, so that the server packs it anew. */
    Optional<Value.Split> end() {
        if (!large && in.skippedOddSize() && hasRoomToSplit()) {
            large = keep(out -> new Elements(payload.release(), payload.limit() / 2, out).readPacked());
        }
        if (!large) {
            return Optional.empty();
        }
        long element = stringLength > 0 ? 0 : in.longestSkipped();
        return Optional.of(new Value.Split(Math.max(stringLength, element), 2 * element, unread.map(this::once)));
    }

    private Pieces.Source once(Pieces.Source pieces) {
        return out -> {
            if (unread.filter(pieces::equals).isEmpty()) {
                throw new IllegalStateException("the pieces have been read");
            }
            unread = Optional.empty();
            pieces.writeTo(out);
        };
    }

    /** Reads past the last value, if nobody has asked for its pieces. */
    void skipUnread() throws IOException {
        if (unread.isPresent()) {
            once(unread.get()).writeTo(NOWHERE);
        }
    }
}
