package com.gomomento.valkey.operator.mover.rdb;

import com.gomomento.valkey.operator.core.model.SlotSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One entry of an RDB file. */
@SuppressWarnings("ArrayRecordComponent") // there are millions of entries, and nobody compares them
public sealed interface Entry {

    /**
     * A key.
     *
     * @param database 0 or more
     * @param expiresAt milliseconds since 1970, which may be in the past; 0 if the key has no TTL
     * @param value its payload is valid only until the next entry is read
     */
    record Key(int database, byte[] name, long expiresAt, Value value) implements Entry {}

    /** A library of functions, as {@code FUNCTION LOAD} takes it. */
    record Function(byte[] code) implements Entry {

        private static final Pattern NAME = Pattern.compile("\\A#![^\n]*?\\s[\"']?(?i:name)=[\"']?(\\w+)");

        /** Returns the libraries in what {@code FUNCTION DUMP} has returned on any server. */
        public static List<Function> ofDump(byte[] dump) throws IOException {
            return Dumps.functions(dump);
        }

        /** Returns the name from the first line of the code, or the empty text if there is none. */
        public String library() {
            Matcher name = NAME.matcher(new String(code, 0, Math.min(code.length, 4096), StandardCharsets.ISO_8859_1));
            return name.find() ? name.group(1) : "";
        }
    }

    /** A note of the server, such as {@code ctime}, {@code redis-ver} or {@code repl-stream-db}. */
    record Aux(String name, String value) implements Entry {}

    /**
     * Data that a module keeps outside of keys, such as the definitions of search indexes. No command can restore it.
     *
     * @param module the nine characters that name the module's data type
     */
    record ModuleData(String module) implements Entry {}

    /** Slots that the server was still taking over from another. The file has only some of their keys. It precedes all keys. */
    record ImportingSlots(SlotSet slots) implements Entry {}
}
