package com.gomomento.valkey.operator.mover.rdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** Reads the replies of {@code DUMP} and {@code FUNCTION DUMP}: a piece of an RDB file, its format's version, and a checksum. */
final class Dumps {

    private Dumps() {}

    static Value value(byte[] dump) throws IOException {
        Payload payload = new Payload(Integer.MAX_VALUE);
        Input in = open(dump, payload);
        boolean valkey = footer(dump).getShort() >= Types.VALKEY_9_FORMAT;
        Value value = new Values(in, payload, new Splitter(in, payload, false)).read(in.u8(), valkey, true);
        if (in.hasMore()) {
            throw RdbException.damaged("more data follows the value");
        }
        return value;
    }

    static List<Entry.Function> functions(byte[] dump) throws IOException {
        Input in = open(dump, new Payload(0));
        List<Entry.Function> libraries = new ArrayList<>();
        while (in.hasMore()) {
            if (in.u8() != RdbReader.FUNCTION) {
                throw RdbException.unsupported("functions in an unknown form");
            }
            libraries.add(new Entry.Function(in.string()));
        }
        return List.copyOf(libraries);
    }

    private static Input open(byte[] dump, Payload payload) throws RdbException {
        if (dump.length < Payload.FOOTER_BYTES) {
            throw RdbException.damaged("it has no checksum");
        }
        long stated = footer(dump).getLong(dump.length - Long.BYTES);
        if (stated != Crc64.update(0, dump, 0, dump.length - Long.BYTES)) {
            throw RdbException.damaged("its checksum is wrong");
        }
        return new Input(dump, dump.length - Payload.FOOTER_BYTES, payload);
    }

    private static ByteBuffer footer(byte[] dump) {
        return ByteBuffer.wrap(dump).order(ByteOrder.LITTLE_ENDIAN).position(dump.length - Payload.FOOTER_BYTES);
    }
}
