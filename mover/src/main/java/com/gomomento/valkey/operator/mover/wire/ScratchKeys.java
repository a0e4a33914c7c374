package com.gomomento.valkey.operator.mover.wire;

import com.gomomento.valkey.operator.core.model.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Names keys that exist only while the mover works. No application has them. */
public final class ScratchKeys {
    private static final String OWN = "mover-scratch:" + UUID.randomUUID() + ":";

    /** For each slot, a number whose digits hash to it. */
    private static final int[] TAGS = tags();

    private ScratchKeys() {}

    /** Returns a name in this slot. It is the same for the same purpose, and no other mover has it. */
    public static byte[] in(int slot, String purpose) {
        return ("{" + TAGS[slot] + "}" + OWN + purpose).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns a name in this slot that is the same for every mover. */
    public static byte[] shared(int slot, String purpose) {
        return ("{" + TAGS[slot] + "}mover-scratch:" + purpose).getBytes(StandardCharsets.UTF_8);
    }

    private static int[] tags() {
        int[] tags = new int[SlotSet.COUNT];
        int missing = SlotSet.COUNT;
        for (int tag = 1; missing > 0; tag++) {
            int slot = KeySlot.of(Integer.toString(tag).getBytes(StandardCharsets.UTF_8));
            if (tags[slot] == 0) {
                tags[slot] = tag;
                missing--;
            }
        }
        return tags;
    }
}
