package com.gomomento.valkey.operator.core.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An immutable set of hash slots, each 0 to 16383. Two sets are equal if they contain the same slots.
 *
 * <p>Plans compare and combine many sets, so they must be cheap. Each slot is one bit. Only the words between the first
 * and the last slot are stored. An operation that changes nothing returns the set that it was given.
 */
public final class SlotSet {

    /** Number of hash slots in a cluster, fixed by the Valkey cluster specification. */
    public static final int COUNT = 16384;

    private static final int WORDS = COUNT / Long.SIZE;

    /** The set without any slot. */
    public static final SlotSet EMPTY = new SlotSet(0, new long[0], 0);

    /** The set of all slots. */
    public static final SlotSet ALL = of(List.of(new SlotRange(0, COUNT - 1)));

    /** Position of {@code words[0]} among the 256 words of a full set. It is 0 if {@link #words} is empty. */
    private final int offset;

    /** One bit per slot. The first and the last word contain at least one slot each. */
    private final long[] words;

    private final int size;

    private SlotSet(int offset, long[] words, int size) {
        this.offset = offset;
        this.words = words;
        this.size = size;
    }

    /** Returns the set of the slots in {@code words}. The first of them is word {@code offset} of a full set. */
    private static SlotSet of(int offset, long[] words) {
        int from = 0;
        int to = words.length;
        while (from < to && words[from] == 0) {
            from++;
        }
        while (from < to && words[to - 1] == 0) {
            to--;
        }
        if (from == to) {
            return EMPTY;
        }
        int size = 0;
        for (int i = from; i < to; i++) {
            size += Long.bitCount(words[i]);
        }
        boolean whole = to - from == words.length;
        return new SlotSet(offset + from, whole ? words : Arrays.copyOfRange(words, from, to), size);
    }

    /** Returns the union of {@code ranges}. The ranges may overlap. */
    public static SlotSet of(Collection<SlotRange> ranges) {
        long[] words = new long[WORDS];
        ranges.forEach(range -> set(words, range.first(), range.last()));
        return of(0, words);
    }

    private static void set(long[] words, int first, int last) {
        int low = first / Long.SIZE;
        int high = last / Long.SIZE;
        long fromFirst = -1L << first;
        long toLast = -1L >>> (Long.SIZE - 1 - last % Long.SIZE);
        if (low == high) {
            words[low] |= fromFirst & toLast;
            return;
        }
        words[low] |= fromFirst;
        Arrays.fill(words, low + 1, high, -1L);
        words[high] |= toLast;
    }

    /** Returns the slots that are in at least one of {@code sets}. */
    public static SlotSet union(Collection<SlotSet> sets) {
        SlotSet only = EMPTY;
        int some = 0;
        for (SlotSet set : sets) {
            if (!set.isEmpty()) {
                only = set;
                some++;
            }
        }
        // Nearly every call ends here. Return early, because even an empty union costs 256 words.
        if (some <= 1) {
            return only;
        }
        long[] words = new long[WORDS];
        sets.forEach(set -> set.addTo(words, 0));
        return of(0, words);
    }

    /**
     * Adds the slots to {@code target}. Its first word is word {@code start} of a full set, and {@code start} is at
     * most {@code offset}.
     */
    private void addTo(long[] target, int start) {
        for (int i = 0; i < words.length; i++) {
            target[offset - start + i] |= words[i];
        }
    }

    /** Returns the set with only this slot, 0 to 16383. */
    public static SlotSet of(int slot) {
        if (slot < 0 || slot >= COUNT) {
            throw new IllegalArgumentException("slot is " + slot + ", allowed is 0 to " + (COUNT - 1));
        }
        return new SlotSet(slot / Long.SIZE, new long[] {1L << slot}, 1);
    }

    /**
     * Returns the slots of shard {@code index} if {@code shards} shards divide all slots evenly. The sizes differ by
     * one at most. Lower shards get lower slots.
     */
    public static SlotSet share(int index, int shards) {
        Check.that(shards >= 1 && shards <= COUNT, "shards is " + shards + ", allowed is 1 to " + COUNT);
        Check.that(index >= 0 && index < shards, "shard " + index + " is not one of " + shards);
        int first = (int) ((long) index * COUNT / shards);
        int next = (int) ((long) (index + 1) * COUNT / shards);
        return of(List.of(new SlotRange(first, next - 1)));
    }

    /** Returns the number of slots, 0 to 16384. */
    public int size() {
        return size;
    }

    /** True if the set contains no slot. */
    public boolean isEmpty() {
        return size == 0;
    }

    /** Returns word {@code index} of a full set, 0 to 255. */
    private long word(int index) {
        int i = index - offset;
        return i >= 0 && i < words.length ? words[i] : 0;
    }

    private int end() {
        return offset + words.length;
    }

    /** True if the set contains this slot, 0 to 16383. */
    public boolean contains(int slot) {
        return (word(slot / Long.SIZE) & (1L << slot)) != 0;
    }

    /** True if the set contains every slot of {@code other}. */
    public boolean containsAll(SlotSet other) {
        if (other.size > size) {
            return false;
        }
        for (int i = other.offset; i < other.end(); i++) {
            if ((other.word(i) & ~word(i)) != 0) {
                return false;
            }
        }
        return true;
    }

    /** True if at least one slot is in both sets. */
    public boolean intersects(SlotSet other) {
        int end = Math.min(end(), other.end());
        for (int i = Math.max(offset, other.offset); i < end; i++) {
            if ((word(i) & other.word(i)) != 0) {
                return true;
            }
        }
        return false;
    }

    /** Returns the slots that are in this set, in {@code other} or in both. */
    public SlotSet plus(SlotSet other) {
        if (containsAll(other)) {
            return this;
        }
        if (other.containsAll(this)) {
            return other;
        }
        int start = Math.min(offset, other.offset);
        long[] union = new long[Math.max(end(), other.end()) - start];
        addTo(union, start);
        other.addTo(union, start);
        return of(start, union);
    }

    /** Returns the slots of this set that are not in {@code other}. */
    public SlotSet minus(SlotSet other) {
        if (other.containsAll(this)) {
            return EMPTY;
        }
        if (!intersects(other)) {
            return this;
        }
        long[] rest = words.clone();
        for (int i = 0; i < rest.length; i++) {
            rest[i] &= ~other.word(offset + i);
        }
        return of(offset, rest);
    }

    /** Returns the slots that are in both sets. */
    public SlotSet and(SlotSet other) {
        if (!intersects(other)) {
            return EMPTY;
        }
        long[] both = words.clone();
        for (int i = 0; i < both.length; i++) {
            both[i] &= other.word(offset + i);
        }
        return of(offset, both);
    }

    /** Returns the lowest {@code count} slots, or all slots if there are fewer. */
    public SlotSet first(int count) {
        Check.atLeast("count", 0, count);
        if (count >= size) {
            return this;
        }
        long[] some = new long[words.length];
        int missing = count;
        for (int i = 0; missing > 0; i++) {
            some[i] = words[i];
            missing -= Long.bitCount(words[i]);
            for (; missing < 0; missing++) {
                some[i] ^= Long.highestOneBit(some[i]);
            }
        }
        return of(offset, some);
    }

    /** Returns the set as the smallest possible number of ranges, in ascending order. */
    public List<SlotRange> ranges() {
        List<SlotRange> ranges = new ArrayList<>();
        for (int first = next(0, true); first < COUNT; ) {
            int end = next(first, false);
            ranges.add(new SlotRange(first, end - 1));
            first = next(end, true);
        }
        return List.copyOf(ranges);
    }

    /**
     * Returns the first slot from {@code from} on that is in the set, or, if {@code present} is false, that is not.
     * Returns {@link #COUNT} if there is none.
     */
    private int next(int from, boolean present) {
        long mask = -1L << from;
        for (int index = from / Long.SIZE; index < WORDS; index++) {
            long found = (present ? word(index) : ~word(index)) & mask;
            if (found != 0) {
                return index * Long.SIZE + Long.numberOfTrailingZeros(found);
            }
            mask = -1L;
        }
        return COUNT;
    }

    @Override
    public boolean equals(Object other) {
        return this == other
                || (other instanceof SlotSet that
                        && size == that.size
                        && offset == that.offset
                        && Arrays.equals(words, that.words));
    }

    @Override
    public int hashCode() {
        return 31 * offset + Arrays.hashCode(words);
    }

    /** Returns the ranges with commas between them, such as {@code 0-5460,10923}. */
    @Override
    public String toString() {
        return ranges().stream().map(SlotRange::toString).collect(Collectors.joining(","));
    }
}
