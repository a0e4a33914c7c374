package com.gomomento.valkey.operator.mover.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;

/** What a server answers. Asking a reply for a form that it doesn't have throws, and an error throws {@link ServerError}. */
public sealed interface Reply {
    /** A simple string. */
    record Status(String line) implements Reply {}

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
