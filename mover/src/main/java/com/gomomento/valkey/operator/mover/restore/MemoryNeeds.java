package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.Value;
import com.gomomento.valkey.operator.mover.sink.Primary;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * Estimates the least memory that each slot's keys take in a server. The estimate is never too high, so data that fits is never refused. Data
 * that passes but does not fit is caught while copying.
 */
final class MemoryNeeds {

    /** A key's object and its place in the table. Real servers take 35 bytes and more, since they round sizes up. */
    private static final int KEY_BYTES = 20;

    private static final int TTL_BYTES = 16;

    /** A member's header and its place in a hash table. */
    private static final int MEMBER_BYTES = 10;

    /** A sorted set's member also has a score and a place in the order. */
    private static final int SORTED_MEMBER_BYTES = 24;

    private static final long MEBIBYTE = 1 << 20;

    /** While a table grows, the server has the old one and the new one. */
    private static final int SPARE_PERCENT = 5;

    /** For the buffers of the mover's connection. */
    private static final long SPARE_BYTES = 4 * MEBIBYTE;

    private final long[] bySlot = new long[SlotSet.COUNT];

    /** The part of {@link #bySlot} that no server of this policy may evict. */
    private final long[] lastingBySlot = new long[SlotSet.COUNT];

    private long passedOver;

    void add(int slot, Entry.Key key, Primary primary) {
        long bytes = leastBytes(key, primary);
        bySlot[slot] += bytes;
        lastingBySlot[slot] += primary.mayEvict(key.expiresAt() != 0) ? 0 : bytes;
    }

    /** Counts a key that took memory when its file was written, and is not certain to need any now. */
    void passOver(Entry.Key key, Primary primary) {
        passedOver += leastBytes(key, primary);
    }

    /** Turns the least needs of one file into its probable needs, given what all its keys took in their server. */
    void scaleTo(long tookBytes) {
        double factor = Math.max(
                1,
                (double) tookBytes
                        / Math.max(1, passedOver + Arrays.stream(bySlot).sum()));
        Arrays.setAll(bySlot, slot -> (long) (bySlot[slot] * factor));
        Arrays.setAll(lastingBySlot, slot -> (long) (lastingBySlot[slot] * factor));
    }

    private static long leastBytes(Entry.Key key, Primary primary) {
        Value value = key.value();
        long perMember = value.kind() == Value.Kind.SORTED_SET ? SORTED_MEMBER_BYTES : MEMBER_BYTES;
        return KEY_BYTES
                + key.name().length
                + (key.expiresAt() == 0 ? 0 : TTL_BYTES)
                + value.contentBytes()
                + (value.members() > primary.compactMembers() ? value.members() * perMember : 0);
    }

    /** Merges the needs of another file. Two files may hold the same keys of a slot, so only the larger need is certain. */
    void include(MemoryNeeds other) {
        for (int slot = 0; slot < bySlot.length; slot++) {
            bySlot[slot] = Math.max(bySlot[slot], other.bySlot[slot]);
            lastingBySlot[slot] = Math.max(lastingBySlot[slot], other.lastingBySlot[slot]);
        }
    }

    /** {@code withSpare} also asks for the memory that the copy itself takes, as far as the server can't evict keys for it. */
    void requireRoomIn(Room room, boolean refill, boolean withSpare) {
        Primary primary = room.primary();
        long all = sum(bySlot, primary);
        long lasting = sum(lastingBySlot, primary);
        long kept = Math.max(lasting, all / 100 * (100 - (refill ? 0 : room.evictablePercent())));
        long loan = room.fits(all) ? room.loanBytes() : 0;
        if (withSpare && lasting > 0) {
            // The commands of the copy fill the replication backlog. For small keys, they are twice as large as the
            // data.
            long spare = loan > 0 ? MEBIBYTE : lasting / 100 * SPARE_PERCENT + SPARE_BYTES;
            kept = Math.max(kept, lasting + spare + Math.min(primary.backlogBytes(), 2 * all));
        }
        if (kept - loan > primary.roomBytes()) {
            throw primary.tooSmall("has room for " + primary.roomBytes() / MEBIBYTE + " MiB and would need at least "
                    + Math.ceilDiv(Math.max(all, kept), MEBIBYTE) + " MiB");
        }
    }

    private static long sum(long[] bytesBySlot, Primary primary) {
        return IntStream.range(0, SlotSet.COUNT)
                .filter(primary.slots()::contains)
                .mapToLong(slot -> bytesBySlot[slot])
                .sum();
    }
}
