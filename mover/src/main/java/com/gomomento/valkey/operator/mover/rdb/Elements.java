package com.gomomento.valkey.operator.mover.rdb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Turns the elements of a large collection into {@link Pieces}.
 *
 * @param limit the length of the longest string that may be held
 */
record Elements(Input in, long limit, Pieces out) {
    static final int PLAIN_NODE = 1;

    /** Reads a whole payload whose elements are in listpacks. */
    void readPacked() throws IOException {
        int type = in.u8();
        switch (type) {
            case Types.SET_LISTPACK, Types.HASH_LISTPACK, Types.ZSET_LISTPACK -> smallCollection(type);
            case Types.LIST_QUICKLIST_2 -> read(type, in.length());
            default -> {
                read(type, in.length());
                new StreamPieces(in, out).end(type);
            }
        }
    }

    private void smallCollection(int type) throws IOException {
        for (Listpack members = new Listpack(string()); members.hasNext(); ) {
            byte[] member = members.next();
            switch (type) {
                case Types.HASH_LISTPACK -> out.add("HSET", member, members.next());
                case Types.ZSET_LISTPACK -> out.add("ZADD", members.next(), member);
                default -> out.add("SADD", member);
            }
        }
    }

    /** Reads so many elements, or nodes of a list or a stream, of a type that Valkey has. */
    void read(int type, long count) throws IOException {
        for (long i = 0; i < count; i++) {
            switch (type) {
                case Types.SET -> out.add("SADD", string());
                case Types.HASH -> out.add("HSET", string(), string());
                case Types.VALKEY_HASH_2 -> out.field(string(), string(), in.littleEndian(Long.BYTES));
                case Types.ZSET, Types.ZSET_2 -> {
                    byte[] member = string();
                    out.add("ZADD", type == Types.ZSET ? textScore() : binaryScore(), member);
                }
                case Types.LIST -> push(string());
                case Types.LIST_QUICKLIST -> Ziplist.forEach(string(), this::push);
                case Types.LIST_QUICKLIST_2 -> listNode();
                default -> new StreamPieces(in, out).node(string(), string());
            }
        }
    }

    /** Reads fields of a hash of Redis, whose TTLs count from the earliest. */
    void readFields(long count, long earliest) throws IOException {
        for (long i = 0; i < count; i++) {
            long ttl = in.number();
            out.field(string(), string(), Values.fieldExpiry(earliest, ttl));
        }
    }

    private byte[] string() throws IOException {
        return in.string(limit);
    }

    private void push(byte[] element) {
        out.add("RPUSH", element);
    }

    private void listNode() throws IOException {
        if (in.number() == PLAIN_NODE) {
            push(string());
            return;
        }
        for (Listpack node = new Listpack(string()); node.hasNext(); ) {
            push(node.next());
        }
    }

    private byte[] binaryScore() throws IOException {
        return text(Double.longBitsToDouble(in.littleEndian(Double.BYTES)));
    }

    private byte[] textScore() throws IOException {
        int digits = in.u8();
        return switch (digits - Values.SPECIAL_SCORES) {
            case 0 -> text(Double.NaN);
            case 1 -> text(Double.POSITIVE_INFINITY);
            case 2 -> text(Double.NEGATIVE_INFINITY);
            default -> in.bytes(digits);
        };
    }

    /** Java prints the shortest digits that give the same number again. */
    private static byte[] text(double score) {
        return Double.toString(score).replace("Infinity", "inf").getBytes(StandardCharsets.US_ASCII);
    }
}
