package com.gomomento.valkey.operator.app;

import java.time.Duration;

/**
 * Collects the whole heap when it holds much more than after the last time. The serial collector would rather grow the heap up to its limit,
 * and the operator would take ten times the memory that it needs.
 */
final class HeapTrimmer implements Runnable {

    private static final Duration EVERY = Duration.ofSeconds(2);
    /** The heap that is in use without any cluster. It does not change, so it needs no room for garbage. */
    private static final long BASE_BYTES = 10 << 20;

    /** The smallest young generation is part of this. */
    private static final long SLACK_BYTES = 6 << 20;

    private long leftBytes;

    @Override
    public void run() {
        try {
            while (true) {
                Thread.sleep(EVERY);
                if (isDue(usedBytes(), leftBytes)) {
                    System.gc();
                    leftBytes = usedBytes();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The time of a collection grows with what is left, and so does the garbage that it frees. */
    private static boolean isDue(long used, long left) {
        return used > left + Math.max(0, left - BASE_BYTES) + SLACK_BYTES;
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
