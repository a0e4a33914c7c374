package com.gomomento.valkey.operator.mover.rdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns a large stream into {@link Pieces}, as a server does when it writes an append-only file. No command can make a deleted entry pending,
 * or say when a consumer was last seen.
 */
record StreamPieces(Input in, Pieces out) {
    private static final int DELETED = 1;
    private static final int SAME_FIELDS = 2;

    private record Id(long millis, long sequence) {
        static Id of(byte[] bytes) throws RdbException {
            if (bytes.length != Streams.ID_BYTES) {
                throw RdbException.damaged("a stream has an impossible id");
            }
            ByteBuffer id = ByteBuffer.wrap(bytes);
            return new Id(id.getLong(), id.getLong());
        }

        @Override
        public String toString() {
            return Long.toUnsignedString(millis) + "-" + Long.toUnsignedString(sequence);
        }
    }

    private record Delivery(long time, long count) {}

    /** Adds the entries of a node. They state their ids relative to the node's, and may share its field names. */
    void node(byte[] key, byte[] listpack) throws RdbException {
        Id base = Id.of(key);
        Listpack node = new Listpack(listpack);
        node.next(); // how many entries there are
        node.next(); // how many are deleted
        List<byte[]> shared = new ArrayList<>();
        for (long fields = node.nextNumber(); fields > 0; fields--) {
            shared.add(node.next());
        }
        node.next();
        while (node.hasNext()) {
            long flags = node.nextNumber();
            List<Object> entry = new ArrayList<>();
            entry.add(new Id(base.millis() + node.nextNumber(), base.sequence() + node.nextNumber()));
            boolean same = (flags & SAME_FIELDS) != 0;
            long fields = same ? shared.size() : node.nextNumber();
            for (int i = 0; i < fields; i++) {
                entry.add(same ? shared.get(i) : node.next());
                entry.add(node.next());
            }
            node.next(); // the size of the entry, for reading backwards
            if ((flags & DELETED) == 0) {
                out.run("XADD", entry.toArray());
            }
        }
    }

    /** Reads what follows the last node. */
    void end(int type) throws IOException {
        if (in.number() == 0) {
            // All its entries are deleted, so no command has made the stream yet.
            out.run("XADD", "MAXLEN", 0, "0-1", "f", "v");
        }
        Id last = id();
        if (type == Types.STREAM) {
            out.run("XSETID", last);
        } else {
            id(); // the first
            Id deleted = id();
            out.run("XSETID", last, "MAXDELETEDID", deleted, "ENTRIESADDED", in.number());
        }
        for (long groups = in.length(); groups > 0; groups--) {
            group(type);
        }
        if (type >= Types.REDIS_STREAM_4) {
            Streams.skipProducers(in);
        }
    }

    private void group(int type) throws IOException {
        byte[] group = in.string();
        out.run("XGROUP CREATE", group, id(), "ENTRIESREAD", type == Types.STREAM ? -1 : in.number());
        Map<Id, Delivery> pending = new HashMap<>();
        for (long left = in.length(); left > 0; left--) {
            pending.put(Id.of(in.bytes(Streams.ID_BYTES)), new Delivery(in.littleEndian(Long.BYTES), in.number()));
        }
        for (long consumers = in.length(); consumers > 0; consumers--) {
            byte[] consumer = in.string();
            out.run("XGROUP CREATECONSUMER", group, consumer);
            in.skip(Streams.consumerTimesBytes(type));
            claim(group, consumer, pending);
        }
        if (type == Types.REDIS_STREAM_5) {
            claim(group, Streams.CONSUMER_OF_RELEASED, pending);
        }
    }

    private void claim(byte[] group, byte[] consumer, Map<Id, Delivery> pending) throws IOException {
        for (long left = in.length(); left > 0; left--) {
            Id id = Id.of(in.bytes(Streams.ID_BYTES));
            Delivery last = pending.remove(id);
            if (last == null) {
                throw in.damaged("a consumer with an entry that is not pending");
            }
            out.run(
                    "XCLAIM",
                    group,
                    consumer,
                    0,
                    id,
                    "TIME",
                    last.time(),
                    "RETRYCOUNT",
                    last.count(),
                    "FORCE",
                    "JUSTID");
        }
    }

    private Id id() throws IOException {
        return new Id(in.number(), in.number());
    }
}
