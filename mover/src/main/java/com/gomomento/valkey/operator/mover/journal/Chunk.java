package com.gomomento.valkey.operator.mover.journal;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdException;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.Position;

/**
 * Some bytes of a track. A command may go on in the next chunk.
 *
 * @param frame the bytes as one frame of zstd, with its checksum
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record Chunk(String track, Position start, int bytes, byte[] frame) {

    /** Higher levels save a few percent of the bytes, and cost twice the time. */
    private static final int LEVEL = 1;

    static Chunk of(String track, Position start, byte[] content) {
        return new Chunk(track, start, content.length, pack(content));
    }

    static byte[] pack(byte[] content) {
        try (ZstdCompressCtx zstd = new ZstdCompressCtx()) {
            return zstd.setLevel(LEVEL).setChecksum(true).compress(content);
        }
    }

    long end() {
        return start.offset() + bytes;
    }

    /** Returns the bytes, or throws a {@link Refusal} that names the file. */
    byte[] content(String location) {
        return unpack(frame, bytes, location);
    }

    static byte[] unpack(byte[] frame, int bytes, String location) {
        try {
            byte[] content = Zstd.decompress(frame, bytes);
            if (content.length == bytes) {
                return content;
            }
        } catch (ZstdException e) {
            // Its words would not help a user.
        }
        throw new Refusal(location + " is damaged: its checksum is wrong");
    }
}
