package com.gomomento.valkey.operator.mover.task;

/** Keeps a mover that runs for good at the size of its work. The serial collector would first fill the whole heap with files that are done. */
public final class Heap {
    private static final long SLACK_BYTES = 32 << 20;

    private long liveBytes;

    /** Collects once there may be more garbage than data, so that the cost stays in proportion to the work. */
    public void collectIfDue() {
        if (usedBytes() > 2 * liveBytes + SLACK_BYTES) {
            System.gc();
            liveBytes = usedBytes();
        }
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
