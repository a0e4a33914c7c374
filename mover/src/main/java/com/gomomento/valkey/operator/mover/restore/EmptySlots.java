package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.BitSet;
import java.util.Optional;

/** Notices that the file of one shard of a cluster is missing, because keys spread evenly over the slots. */
final class EmptySlots {
    private static final int LEAST_SLOTS = 64;

    /** Similar names leave longer gaps than chance would, so the bound is far lower than chance alone would need. */
    private static final double UNLIKELY = 1e-9;

    private EmptySlots() {}

    /** Returns a note about the longest range of slots without a key, unless chance explains it. */
    static Optional<String> note(BitSet used) {
        int first = 0;
        int length = 0;
        for (int from = used.nextClearBit(0); from < SlotSet.COUNT; ) {
            int to = used.nextSetBit(from) < 0 ? SlotSet.COUNT : used.nextSetBit(from);
            if (to - from > length) {
                first = from;
                length = to - from;
            }
            from = used.nextClearBit(to);
        }
        int count = used.cardinality();
        if (count == 0) {
            return Optional.of("the files have no key");
        }
        // A few hash tags say nothing about the other slots.
        boolean unlikely = count >= LEAST_SLOTS
                && length >= LEAST_SLOTS
                && count * Math.pow(1 - (double) length / SlotSet.COUNT, count) < UNLIKELY;
        return unlikely
                ? Optional.of("the files have no key in the slots " + first + " to " + (first + length - 1)
                        + ", so the file of a shard may be missing")
                : Optional.empty();
    }
}
