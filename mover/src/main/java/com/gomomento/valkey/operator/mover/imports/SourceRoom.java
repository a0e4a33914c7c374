package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;

/**
 * The memory that a source has left for replies. They count towards its {@code maxmemory} until they are read, so large ones make it evict
 * keys or refuse writes.
 *
 * @param freeBytes {@link Long#MAX_VALUE} without {@code maxmemory}, or if the source hides it
 */
record SourceRoom(long freeBytes) {
    /** A server has a buffer of this size for each client anyway. */
    private static final long LEAST = 16 << 10;

    /** More would keep the source's other clients waiting. */
    static final long MOST = 1 << 20;

    static SourceRoom read(Connection source) throws IOException {
        Reply reply = source.ask("INFO", "memory");
        Info memory = Info.parse(SourceInfo.isForbidden(reply) ? "" : reply.text());
        long limit = memory.number("maxmemory", 0);
        return new SourceRoom(limit == 0 ? Long.MAX_VALUE : Math.max(0, limit - memory.number("used_memory", 0)));
    }

    boolean isLimited() {
        return freeBytes != Long.MAX_VALUE;
    }

    /** Returns how many bytes of replies may be asked for at once. */
    long replyBytes() {
        return Math.clamp(freeBytes / 4, LEAST, MOST);
    }
}
