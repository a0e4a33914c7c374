package com.gomomento.valkey.operator.core.model;

import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;

/** How much data each slot holds, as far as it is known, in units of 64 bytes. Immutable. Takes 64 KiB, because many clusters may keep one. */
public final class SlotSizes {

    /** Nothing is known of any slot, and no server can tell. */
    public static final SlotSizes UNKNOWN = new SlotSizes(new int[0]);

    private static final int UNIT_BYTES = 64;
    private static final int UNSEEN = -1;

    /** Nothing is known yet, because a server that could tell has not answered. */
    public static final SlotSizes AWAITED = new SlotSizes(unseen());

    /** By slot; {@link #UNSEEN} if unknown. Has no element if no server can tell. */
    private final int[] units;

    private SlotSizes(int[] units) {
        this.units = units;
    }

    /**
     * Returns the sizes of these slots. No others are known.
     *
     * @param bytes data in each slot, 0 or more, by slot
     */
    public static SlotSizes of(Map<Integer, Long> bytes) {
        if (bytes.isEmpty()) {
            return UNKNOWN;
        }
        int[] units = unseen();
        bytes.forEach((slot, size) -> {
            if (slot < 0 || slot >= SlotSet.COUNT) {
                throw new IllegalArgumentException("slot is " + slot + ", allowed is 0 to 16383");
            }
            Check.atLeast("bytes of a slot", 0, size);
            units[slot] = (int) Math.min(Integer.MAX_VALUE, size / UNIT_BYTES);
        });
        return new SlotSizes(units);
    }

    private static int[] unseen() {
        int[] units = new int[SlotSet.COUNT];
        Arrays.fill(units, UNSEEN);
        return units;
    }

    /** True if nothing is known of any slot, and no server can tell. */
    public boolean isEmpty() {
        return units.length == 0;
    }

    /** True if the size of this slot is known. */
    public boolean knows(int slot) {
        return !isEmpty() && units[slot] != UNSEEN;
    }

    /** True if the sizes of all these slots are known. */
    public boolean knows(SlotSet slots) {
        return slots.ranges().stream()
                .allMatch(range ->
                        IntStream.rangeClosed(range.first(), range.last()).allMatch(this::knows));
    }

    /** Returns how many bytes of data a slot holds; 0 if unknown. */
    public long bytes(int slot) {
        return knows(slot) ? (long) units[slot] * UNIT_BYTES : 0;
    }

    /** Returns how many bytes of data these slots hold, as far as known. */
    public long bytes(SlotSet slots) {
        long sum = 0;
        for (SlotRange range : slots.ranges()) {
            for (int slot = range.first(); slot <= range.last(); slot++) {
                sum += bytes(slot);
            }
        }
        return sum;
    }

    /** Returns these sizes, with those of {@code others} for slots that are unknown here. */
    public SlotSizes or(SlotSizes others) {
        if (isEmpty() || others.isEmpty()) {
            return isEmpty() ? others : this;
        }
        int[] all = units.clone();
        for (int slot = 0; slot < all.length; slot++) {
            all[slot] = all[slot] == UNSEEN ? others.units[slot] : all[slot];
        }
        return new SlotSizes(all);
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof SlotSizes that && Arrays.equals(units, that.units));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(units);
    }

    /** Returns a short summary, because the sizes of all slots would fill a page. */
    @Override
    public String toString() {
        return isEmpty() ? "unknown" : bytes(SlotSet.ALL) + " bytes";
    }
}
