package com.gomomento.valkey.operator.mover.rdb;

import com.gomomento.valkey.operator.mover.rdb.Value.Kind;
import java.io.IOException;
import java.util.Optional;

/** Finds the end of each value, which states no length, and converts the types of Redis that Valkey stores in another way. */
final class Values {

    private static final long NO_FIELD_TTL = -1;

    /** A score in text has its length first. The lengths from this one on stand for NaN and the infinities. */
    static final int SPECIAL_SCORES = 253;

    private final Input in;
    private final Payload payload;
    private final Streams streams;
    private final Splitter splitter;

    Values(Input in, Payload payload, Splitter splitter) {
        this.in = in;
        this.payload = payload;
        this.streams = new Streams(in, payload);
        this.splitter = splitter;
    }

    /** Reads a value, whose bytes are only measured unless {@code keep}. */
    Value read(int type, boolean valkey, boolean keep) throws IOException {
        splitter.begin();
        if (type <= Types.STREAM_3 || (valkey && type <= Types.VALKEY_PATH_HASH)) {
            payload.begin(type, keep);
            in.startCopying();
            return copy(type);
        }
        if (valkey) {
            throw unknown(type);
        }
        return switch (type) {
            case Types.REDIS_HASH_METADATA -> convertLargeHash(keep);
            case Types.REDIS_HASH_LISTPACK_EX -> convertSmallHash(keep);
            case Types.REDIS_STREAM_4, Types.REDIS_STREAM_5 -> {
                payload.begin(Types.STREAM_3, keep);
                in.startCopying();
                yield stream(type);
            }
            case Types.REDIS_ARRAY -> throw RdbException.unsupported("an array of Redis, a type that Valkey lacks");
            default -> throw unknown(type);
        };
    }

    private Value copy(int type) throws IOException {
        return switch (type) {
            case Types.STRING -> string();
            case Types.SET_INTSET -> other(in.skipString());
            case Types.HASH_LISTPACK, Types.ZSET_LISTPACK, Types.SET_LISTPACK -> other(in.skipListpack());
            // The server converts these to listpacks, which can be smaller.
            case Types.HASH_ZIPMAP, Types.LIST_ZIPLIST, Types.ZSET_ZIPLIST, Types.HASH_ZIPLIST ->
                other(in.skipString() / 4 * 3);
            case Types.LIST, Types.LIST_QUICKLIST, Types.LIST_QUICKLIST_2 -> list(type);
            case Types.SET -> members(type, Kind.SET, 1, 0);
            case Types.HASH -> members(type, Kind.HASH, 2, 0);
            case Types.ZSET_2 -> members(type, Kind.SORTED_SET, 1, Double.BYTES);
            case Types.VALKEY_HASH_2 -> members(type, Kind.HASH_WITH_TTLS, 2, Long.BYTES);
            case Types.VALKEY_PATH_HASH -> pathHash();
            case Types.ZSET -> sortedSetWithTextScores();
            case Types.STREAM, Types.STREAM_2, Types.STREAM_3 -> stream(type);
            case Types.MODULE_2 -> {
                long id = in.number();
                Modules.skipItems(in);
                in.stopCopying();
                yield new Value(Kind.MODULE, 0, 0, id, payload, Optional.empty());
            }
            default -> throw unknown(type);
        };
    }

    private Value string() throws IOException {
        Input.Head head = in.head();
        if (!splitter.takesString(head)) {
            in.skip(head.stored());
        }
        return other(head.length());
    }

    private Value stream(int type) throws IOException {
        long count = in.length();
        long content = 0;
        for (long i = 0; i < count; i++) {
            if (splitter.takesStream(type, i, count)) {
                return other(content);
            }
            in.skipString();
            content += in.skipListpack();
        }
        return other(content + streams.copyEnd(type));
    }

    private Value members(int type, Kind kind, int strings, int moreBytes) throws IOException {
        long count = in.length();
        long content = 0;
        for (long i = 0; i < count && !splitter.takes(type, i, count); i++) {
            for (int string = 0; string < strings; string++) {
                content += in.skipString();
            }
            in.skip(moreBytes);
        }
        return done(kind, count, content);
    }

    /** Each path has its own fields. Paths share their beginnings in a server, so they do not count as content. */
    private Value pathHash() throws IOException {
        long content = 0;
        for (long paths = in.length(); paths > 0; paths--) {
            in.skipString();
            for (long fields = in.length(); fields > 0; fields--) {
                content += in.skipString() + in.skipString();
            }
        }
        return done(Kind.PATH_HASH, 0, content);
    }

    private Value sortedSetWithTextScores() throws IOException {
        long count = in.length();
        long content = 0;
        for (long i = 0; i < count && !splitter.takes(Types.ZSET, i, count); i++) {
            content += in.skipString();
            int digits = in.u8();
            in.skip(digits < SPECIAL_SCORES ? digits : 0);
        }
        return done(Kind.SORTED_SET, count, content);
    }

    private Value list(int type) throws IOException {
        long start = in.position();
        long count = in.length();
        for (long i = 0; i < count && !splitter.takes(type, i, count); i++) {
            if (type == Types.LIST_QUICKLIST_2 && in.number() != Elements.PLAIN_NODE) {
                in.skipListpack();
            } else {
                in.skipString();
            }
        }
        // With list-compress-depth, a list stays about as small in memory as it is in the file.
        return other((in.position() - start) / 4 * 3);
    }

    /** Redis states each TTL before its field, and counts it from the earliest. Valkey states the time after the value. */
    private Value convertLargeHash(boolean keep) throws IOException {
        long earliest = in.littleEndian(Long.BYTES);
        payload.begin(Types.VALKEY_HASH_2, keep);
        in.startCopying();
        long count = in.length();
        in.stopCopying();
        long content = 0;
        for (long i = 0; i < count && !splitter.takesFields(earliest, i, count); i++) {
            long ttl = in.number();
            in.startCopying();
            content += in.skipString() + in.skipString();
            in.stopCopying();
            payload.addMillis(fieldExpiry(earliest, ttl));
        }
        return done(Kind.HASH_WITH_TTLS, count, content);
    }

    static long fieldExpiry(long earliest, long ttl) {
        return ttl == 0 ? NO_FIELD_TTL : earliest + ttl - 1;
    }

    /** Redis keeps this form after the last TTL is gone. Such a hash becomes a plain one, which Valkey 8 can hold, too. */
    private Value convertSmallHash(boolean keep) throws IOException {
        in.skip(Long.BYTES);
        byte[] triples = in.string();
        int count = 0;
        boolean ttls = false;
        for (Listpack fields = new Listpack(triples); fields.hasNext(); count++) {
            fields.next();
            fields.next();
            ttls |= fields.nextNumber() != 0;
        }
        payload.begin(ttls ? Types.VALKEY_HASH_2 : Types.HASH, keep);
        payload.addLength(count);
        for (Listpack fields = new Listpack(triples); fields.hasNext(); ) {
            payload.addString(fields.next());
            payload.addString(fields.next());
            long expiresAt = fields.nextNumber();
            if (ttls) {
                payload.addMillis(expiresAt == 0 ? NO_FIELD_TTL : expiresAt);
            }
        }
        return done(ttls ? Kind.HASH_WITH_TTLS : Kind.HASH, count, triples.length / 4);
    }

    private Value other(long content) throws RdbException {
        return done(Kind.OTHER, 0, content);
    }

    private Value done(Kind kind, long members, long content) throws RdbException {
        in.stopCopying();
        return new Value(kind, members, content, 0, payload, splitter.end());
    }

    static boolean isKnown(int type, boolean valkey) {
        return type <= (valkey ? Types.VALKEY_PATH_HASH : Types.REDIS_ARRAY);
    }

    static RdbException unknown(int type) {
        return RdbException.unsupported("a value of the unknown type " + type);
    }
}
