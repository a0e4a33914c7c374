package com.gomomento.valkey.operator.core.model;

/** Hash slots from {@code first} to {@code last}, both included, within 0 to 16383. */
public record SlotRange(int first, int last) {

    /** Refuses a slot outside 0 to 16383, and a {@code last} below {@code first}. */
    public SlotRange {
        if (first < 0 || first > last || last >= SlotSet.COUNT) {
            throw new IllegalArgumentException("slot range " + first + "-" + last + " is not within 0-16383");
        }
    }

    /**
     * Reads the form of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static SlotRange parse(String text) {
        String[] ends = text.split("-", 2);
        return new SlotRange(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]));
    }

    /** Returns the number of slots, 1 or more. */
    public int size() {
        return last - first + 1;
    }

    /** Returns the form that {@code CLUSTER NODES} uses: {@code 5} or {@code 0-5460}. */
    @Override
    public String toString() {
        return first == last ? Integer.toString(first) : first + "-" + last;
    }
}
