package com.gomomento.valkey.operator.mover.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.gomomento.valkey.operator.valkey.protocol.RespReader;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/** What a server answers. Asking a reply for a form that it doesn't have throws, and an error throws {@link ServerError}. */
public sealed interface Reply {
    /** No command has a reply that is nested more deeply. */
    int DEEPEST = 32;

    /** A simple string. */
    record Status(String line) implements Reply {
        private static final Status OK = new Status("OK");
    }

    /** An error, without its minus sign. */
    record Rejected(String line) implements Reply {}

    /** An integer. */
    record Int(long value) implements Reply {}

    /** A bulk string. The array is the caller's. */
    @SuppressWarnings("ArrayRecordComponent")
    record Bulk(byte[] value) implements Reply {}

    /** An array. */
    record Array(List<Reply> values) implements Reply {}

    /** The null string or the null array. */
    record Nil() implements Reply {}

    /** Reads one reply. An error is returned, not thrown. */
    static Reply read(RespReader in) throws IOException {
        return read(in, 0);
    }

    private static Reply read(RespReader in, int depth) throws IOException {
        return switch (in.type()) {
            case '+' -> in.skipsOk() ? Status.OK : new Status(in.line());
            case '-' -> new Rejected(in.line());
            case ':' -> new Int(in.number());
            case '$' -> {
                long length = in.number();
                yield length < 0 ? new Nil() : new Bulk(in.bulk(length));
            }
            case '*' -> array(in, in.number(), depth);
            default -> throw RespReader.notResp();
        };
    }

    private static Reply array(RespReader in, long count, int depth) throws IOException {
        if (count < 0) {
            return new Nil();
        }
        if (depth > DEEPEST) {
            throw RespReader.notResp();
        }
        List<Reply> items = new ArrayList<>();
        for (long i = 0; i < count; i++) {
            items.add(read(in, depth + 1));
        }
        return new Array(items);
    }

    /** Returns this reply unless it is an error. */
    default Reply orThrow() throws ServerError {
        if (this instanceof Rejected rejected) {
            throw new ServerError(rejected.line());
        }
        return this;
    }

    /** Returns a simple or bulk string as UTF-8. */
    default String text() throws IOException {
        return this instanceof Status status ? status.line() : new String(bytes(), UTF_8);
    }

    /** Returns a bulk string. */
    default byte[] bytes() throws IOException {
        return as(Bulk.class).value();
    }

    /** Returns an integer. */
    default long number() throws IOException {
        return as(Int.class).value();
    }

    /** Returns the elements of an array. */
    default List<Reply> items() throws IOException {
        return as(Array.class).values();
    }

    private <T extends Reply> T as(Class<T> form) throws IOException {
        if (!form.isInstance(orThrow())) {
            throw new ProtocolException(
                    "the server answered with " + getClass().getSimpleName() + " in place of " + form.getSimpleName());
        }
        return form.cast(this);
    }
}
