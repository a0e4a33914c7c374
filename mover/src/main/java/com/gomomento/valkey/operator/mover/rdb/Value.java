package com.gomomento.valkey.operator.mover.rdb;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/** The value of a key, in a form that Valkey's {@code RESTORE} takes, or else in {@link #pieces}. */
public final class Value {

    /** The types that differ in what they need of a server. */
    public enum Kind {
        /** A set that was stored member by member. */
        SET,
        /** A sorted set that was stored member by member. */
        SORTED_SET,
        /** A hash that was stored field by field. */
        HASH,
        /** A hash with field TTLs, which needs Valkey 9. */
        HASH_WITH_TTLS,
        /** A path hash, which needs Valkey 9.2. */
        PATH_HASH,
        /** A value that needs a module. */
        MODULE,
        /** A string, a list, a stream, or a small collection in one piece. */
        OTHER
    }

    private final Kind kind;
    private final long members;
    private final long contentBytes;
    private final long moduleId;
    private final Payload payload;
    private final long length;
    private final int generation;

    private final Optional<Split> split;

    /** What a value in pieces needs at once, as far as that is known, and its pieces unless it was only measured. */
    record Split(long longestWord, long heldBytes, Optional<Pieces.Source> pieces) {}

    Value(Kind kind, long members, long contentBytes, long moduleId, Payload payload, Optional<Split> split) {
        this.kind = kind;
        this.members = members;
        this.contentBytes = contentBytes;
        this.moduleId = moduleId;
        this.payload = payload;
        this.length = payload.size() + Payload.FOOTER_BYTES;
        this.generation = payload.generation();
        this.split = split;
    }

    /** Reads what {@code DUMP} has returned on any server, and converts or refuses it like a value in a file. */
    public static Value ofDump(byte[] dump) throws IOException {
        return Dumps.value(dump);
    }

    /** Returns the type. */
    public Kind kind() {
        return kind;
    }

    /** Returns the number of members or fields; 0 for the kinds that are not stored member by member. */
    public long members() {
        return members;
    }

    /** Returns how many bytes of content a server holds at least for this value, without what its structures take. */
    public long contentBytes() {
        return contentBytes;
    }

    /** Returns the nine characters that name the module's data type, such as {@code ReJSON-RL}. */
    public Optional<String> module() {
        return kind == Kind.MODULE ? Optional.of(Modules.name(moduleId)) : Optional.empty();
    }

    /** Returns how many bytes {@link #writeTo} writes. It is known even if the reader keeps no values. */
    public long length() {
        return length;
    }

    /** Returns the length of the longest argument or string that a server must accept for this value. */
    public long longestWord() {
        return split.isPresent() ? split.get().longestWord() : length;
    }

    /** Returns how many bytes the mover holds at once for this value. */
    public long heldBytes() {
        return split.isPresent() ? split.get().heldBytes() : length;
    }

    /** Returns the pieces of a large value, in place of a payload. They are read from the file, so its sizes are not known. */
    public Optional<Pieces.Source> pieces() {
        return split.flatMap(Split::pieces);
    }

    /**
     * Writes the payload, stamped with the oldest format that knows its type.
     *
     * @throws IllegalStateException if the reader did not keep the value, or has read on
     */
    public void writeTo(OutputStream out) throws IOException {
        if (generation != payload.generation()) {
            throw new IllegalStateException("the reader has gone on to another value");
        }
        payload.writeTo(
                out,
                switch (kind) {
                    case HASH_WITH_TTLS -> Types.VALKEY_9_FORMAT;
                    case PATH_HASH -> Types.VALKEY_9_2_FORMAT;
                    case SET, SORTED_SET, HASH, MODULE, OTHER -> Types.VALKEY_8_FORMAT;
                });
    }
}
