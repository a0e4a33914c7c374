package com.gomomento.valkey.operator.mover.rdb;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Files that real servers wrote (see {@code make.sh} beside them), and files that are put together by hand. */
final class Samples {

    static final List<String> RELEASES = List.of(
            "redis-6.2.6", "redis-7.2.11", "redis-7.4.7", "redis-8.6.2", "redis-8.8.0", "valkey-8.1.1", "valkey-9.1.0");

    private Samples() {}

    static byte[] load(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(Samples.class.getResourceAsStream("/rdb/" + name))) {
            return in.readAllBytes();
        }
    }

    /** Returns a whole file with a right checksum around entries in hexadecimal, which may have blanks. */
    static byte[] file(String header, String hex) {
        byte[] entries = HexFormat.of().parseHex(hex.replace(" ", "") + "ff");
        return sealed(ByteBuffer.allocate(header.length() + entries.length + 8)
                .put(header.getBytes(StandardCharsets.US_ASCII))
                .put(entries)
                .array());
    }

    /** Writes the right checksum into the last eight bytes. */
    static byte[] sealed(byte[] bytes) {
        int end = bytes.length - 8;
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putLong(end, Crc64.update(0, bytes, 0, end));
        return bytes;
    }

    static RdbReader reader(byte[] file) {
        return new RdbReader(new ByteArrayInputStream(file), 1 << 20);
    }

    static List<Entry> entries(RdbReader reader) throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (Optional<Entry> next = reader.next(); next.isPresent(); next = reader.next()) {
            entries.add(next.get());
        }
        return entries;
    }

    static byte[] payload(Value value) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        value.writeTo(out);
        return out.toByteArray();
    }

    /** Returns the payloads of all keys. */
    static List<byte[]> payloads(RdbReader reader) throws IOException {
        List<byte[]> payloads = new ArrayList<>();
        for (Optional<Entry> next = reader.next(); next.isPresent(); next = reader.next()) {
            if (next.get() instanceof Entry.Key key) {
                payloads.add(payload(key.value()));
            }
        }
        return payloads;
    }
}
