package com.gomomento.valkey.operator.mover.imports;

import static com.gomomento.valkey.operator.valkey.protocol.RespWriter.words;

import com.gomomento.valkey.operator.mover.rdb.Pieces;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a large key of the source in replies of about {@code replyBytes}. A {@code DUMP} would block the source, and need as much memory again. */
@SuppressWarnings("ArrayRecordComponent") // never compared
record LargeSourceKey(Connection source, byte[] key, long replyBytes) {
    private static final int MOST_ELEMENTS = 1000;

    /** Returns the key's pieces; empty for a type that only {@code DUMP} can read, or if the user lacks {@code TYPE}. */
    Optional<Pieces.Source> pieces() throws IOException {
        String type = ask("TYPE", key) instanceof Reply.Status(String name) ? name : "";
        return Optional.ofNullable(
                switch (type) {
                    case "string" -> this::string;
                    case "list" -> this::list;
                    case "set" -> out -> scan("SSCAN", members -> members.forEach(member -> out.add("SADD", member)));
                    case "zset" -> out -> scan("ZSCAN", pairs -> scores(pairs, out));
                    case "hash" -> out -> scan("HSCAN", pairs -> fields(pairs, out));
                    default -> null;
                });
    }

    private void string(Pieces out) throws IOException {
        long length = ask("STRLEN", key).number();
        for (long at = 0; at < length; at += replyBytes) {
            if (at == 0) {
                out.beginString(length);
            }
            out.run(
                    "SETRANGE",
                    at,
                    ask("GETRANGE", key, at, at + replyBytes - 1).bytes());
        }
    }

    private void list(Pieces out) throws IOException {
        long count = 1;
        for (long at = 0; ; ) {
            List<byte[]> elements = strings(ask("LRANGE", key, at, at + count - 1));
            elements.forEach(element -> out.add("RPUSH", element));
            if (elements.size() < count) {
                return;
            }
            at += count;
            count = next(count, elements);
        }
    }

    private interface Step {
        void take(List<byte[]> strings) throws IOException;
    }

    private void scan(String command, Step step) throws IOException {
        String cursor = "0";
        long count = 1;
        do {
            List<Reply> reply = ask(command, key, cursor, "COUNT", count).items();
            List<byte[]> strings = strings(reply.get(1));
            step.take(strings);
            cursor = reply.getFirst().text();
            count = next(count, strings);
        } while (!cursor.equals("0"));
    }

    /** Doubles the number of elements until a reply has half of its bytes, because later elements may be larger. */
    private long next(long count, List<byte[]> last) {
        long bytes = last.stream().mapToLong(string -> string.length + 8L).sum();
        return Math.clamp(count * replyBytes / 2 / Math.max(1, bytes), 1, Math.min(2 * count, MOST_ELEMENTS));
    }

    private static void scores(List<byte[]> pairs, Pieces out) {
        for (int i = 0; i < pairs.size(); i += 2) {
            out.add("ZADD", pairs.get(i + 1), pairs.get(i));
        }
    }

    private void fields(List<byte[]> pairs, Pieces out) throws IOException {
        List<Object> question = new ArrayList<>(List.of("HPEXPIRETIME", key, "FIELDS", pairs.size() / 2));
        for (int i = 0; i < pairs.size(); i += 2) {
            question.add(pairs.get(i));
        }
        Reply times = pairs.isEmpty() ? new Reply.Nil() : ask(question.toArray());
        boolean hasTtls = !(times instanceof Reply.Rejected(String line) && line.contains("unknown command"));
        for (int i = 0; i < pairs.size(); i += 2) {
            long expiresAt = hasTtls ? times.items().get(i / 2).number() : ShardScanner.NO_TTL;
            if (expiresAt != ShardScanner.GONE) {
                out.field(pairs.get(i), pairs.get(i + 1), expiresAt);
            }
        }
    }

    private static List<byte[]> strings(Reply array) throws IOException {
        List<byte[]> strings = new ArrayList<>();
        for (Reply item : array.items()) {
            strings.add(item.bytes());
        }
        return strings;
    }

    private Reply ask(Object... command) throws IOException {
        source.send(words(command));
        source.flush();
        return source.read();
    }
}
