package com.gomomento.valkey.operator.core.volume;

/**
 * What a server with {@code appendonly yes} says about its file, in the section {@code persistence} of {@code INFO}.
 *
 * @param bytes {@code aof_current_size} and {@code aof_buffer_length}: its size with all commands up to the server's replication offset
 * @param baseBytes {@code aof_base_size}, its size after the last rewrite or at the start
 * @param rewriting true if a rewrite is running or scheduled. The first one after a full sync looks like any other.
 * @param rewriteFailed true unless {@code aof_last_bgrewrite_status} is {@code ok}
 * @param writeFailed true unless {@code aof_last_write_status} is {@code ok}. Then the server refuses writes.
 * @param delayedFsyncs {@code aof_delayed_fsync}: how often the disk has taken more than 2 s for an fsync
 */
public record AppendOnlyFile(
        long bytes, long baseBytes, boolean rewriting, boolean rewriteFailed, boolean writeFailed, long delayedFsyncs) {

    /** True if the file is known to have the server's data. After a full sync, it has that only when a rewrite has succeeded. */
    public boolean isComplete() {
        return !rewriting && !rewriteFailed && !writeFailed;
    }
}
