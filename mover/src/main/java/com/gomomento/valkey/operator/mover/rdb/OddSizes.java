package com.gomomento.valkey.operator.mover.rdb;

/**
 * Looks through a listpack for a string of 16,378, 2,097,146 or 268,435,450 bytes. Valkey 9.1 and Redis 8.8 end such an element with one byte
 * fewer than earlier servers. A server accepts the other form in a {@code RESTORE}, and crashes when a client reads it.
 *
 * <p>It finds the first five bytes of such an element. Data that only looks like them does no harm.
 */
final class OddSizes implements Input.Chunks {

    /** A shorter listpack has no such string. */
    static final int SHORTEST = 16_378;

    private long lastFive;
    private boolean found;

    @Override
    public void accept(byte[] bytes, int from, int to) {
        for (int i = from; i < to && !found; i++) {
            lastFive = ((lastFive << 8) | (bytes[i] & 0xFF)) & 0xFF_FFFFFFFFL;
            found = lastFive == 0xF0_FA3F0000L || lastFive == 0xF0_FAFF1F00L || lastFive == 0xF0_FAFFFF0FL;
        }
    }

    boolean found() {
        return found;
    }
}
