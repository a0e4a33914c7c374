package com.gomomento.valkey.operator.core.model;

/**
 * How the memory of a server's container is shared: data, what the process needs beside its data, and what a full sync to a replica
 * takes for its time.
 */
public final class MemoryBudget {

    private static final long MEBIBYTE = 1 << 20;

    /** Code, stacks and tables of a server without data. */
    private static final long PROCESS_BYTES = 8 * MEBIBYTE;

    /** Libraries that a server shares with others count as resident, but not towards its container's limit. */
    private static final long SHARED_BYTES = 8 * MEBIBYTE;

    /** How much data of small values a whole CPU copies in a second. */
    private static final long COPIED_A_SECOND = 190 * MEBIBYTE;

    /** The bytes that one write duplicates during a full sync, beyond its own size. They are the pages around the value, and those of the tables that lead to it. */
    private static final long LEFT_BY_A_CHANGE = 10_240;

    private MemoryBudget() {}

    /** Returns how many bytes are for data unless the user sets {@code maxmemory}; {@link Long#MAX_VALUE} without a memory limit. */
    public static long dataBytes(Resources resources) {
        return resources.limitsMemory() ? resources.memoryBytes() / 100 * resources.dataPercent() : Long.MAX_VALUE;
    }

    /**
     * Returns how many seconds it takes to copy data from a server.
     *
     * @param bytes how much is copied
     * @param cpuMillis thousandths of a CPU that the copy gets. More than a whole one do not help.
     */
    public static double copySeconds(long bytes, long cpuMillis) {
        return bytes / (COPIED_A_SECOND * Math.clamp(cpuMillis, 1, 1000) / 1000.0);
    }

    /**
     * Returns what a server's container holds at most while data is copied from the server. The server forks for the copy, and each page
     * that changes meanwhile is held twice. What clients write also waits in a buffer for the replica.
     *
     * @param residentBytes what the process takes up before ({@code used_memory_rss}), 0 or more
     * @param seconds how long the copy takes
     * @param changesPerSecond how many keys change meanwhile
     * @param bytesPerSecond what clients send meanwhile
     */
    public static long duringCopy(long residentBytes, double seconds, long changesPerSecond, long bytesPerSecond) {
        long held = held(residentBytes);
        // A new value takes pages that an old one has freed, and the child process still holds those.
        double changed = Math.min(
                (double) held, held / 33.0 + seconds * (changesPerSecond * (double) LEFT_BY_A_CHANGE + bytesPerSecond));
        return held + (long) (changed + seconds * bytesPerSecond);
    }

    /** Returns what a process holds of its container's memory, from what it says of itself ({@code used_memory_rss}). */
    public static long held(long residentBytes) {
        return Math.max(0, residentBytes - SHARED_BYTES);
    }

    /**
     * Returns the largest {@code maxmemory} with which a full server survives a copy that nobody has prepared, under usual writes.
     *
     * @param containerBytes limit of the container, 1 or more
     * @return 1 byte or more
     */
    public static long safeMaxmemory(long containerBytes) {
        return Math.max(1, (containerBytes - PROCESS_BYTES) / 100 * 80);
    }

    /**
     * Returns the largest {@code maxmemory} with which a full server survives without any copy. Beyond it the kernel kills the server
     * as soon as it is full.
     *
     * @param containerBytes limit of the container, 1 or more
     * @return 1 byte or more
     */
    public static long largestMaxmemory(long containerBytes) {
        return Math.max(1, containerBytes / 100 * 97 - PROCESS_BYTES);
    }
}
