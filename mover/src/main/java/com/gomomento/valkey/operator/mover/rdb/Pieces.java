package com.gomomento.valkey.operator.mover.rdb;

import java.io.IOException;

/** Takes a large value as many small commands, so that neither the mover nor a server handles it at once. The commands lack their key. */
public interface Pieces {
    /** A value that can be read once. */
    interface Source {
        /** Reads the value, and gives it to {@code out}. */
        void writeTo(Pieces out) throws IOException;
    }

    /** Adds an element with a command that takes many, such as {@code SADD}. */
    void add(String command, byte[]... element);

    /** Runs a command after all earlier ones. It may have two words, such as {@code XGROUP CREATE}. Arguments other than bytes become text. */
    void run(String command, Object... arguments);

    /** Makes a string of this length, which is 1 or more. Otherwise the server would copy the string again and again while it grows. */
    default void beginString(long length) {
        run("SETRANGE", length - 1, new byte[1]);
    }

    /** Adds a field to a hash. It expires at this time in milliseconds, or never if that is negative. */
    default void field(byte[] name, byte[] value, long expiresAt) {
        if (expiresAt < 0) {
            add("HSET", name, value);
        } else {
            run("HSETEX", "PXAT", Math.max(1, expiresAt), "FIELDS", 1, name, value);
        }
    }
}
