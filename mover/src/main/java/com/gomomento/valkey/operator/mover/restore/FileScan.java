package com.gomomento.valkey.operator.mover.restore;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.rdb.Entry;
import com.gomomento.valkey.operator.mover.rdb.RdbReader;
import com.gomomento.valkey.operator.mover.wire.KeySlot;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;

/** Reads one file for a pass. Both passes use it, so they agree on which keys belong to the restore. */
final class FileScan {

    private static final long STEP_BYTES = 256 << 10;

    /** What a pass does with the entries. */
    interface Visitor {

        void key(int slot, Entry.Key key) throws IOException;

        /** Gets each entry that is no key. */
        void other(Entry entry, RestoreFile file);

        /** Is called after each few hundred kilobytes, and at the end. */
        void step();
    }

    /** Hashes each name once, although both the reader and the visitor need its slot. */
    private static final class LastSlot {
        private byte[] name = new byte[0];
        private int slot = KeySlot.of(name);

        int of(byte[] next) {
            if (!Arrays.equals(name, next)) {
                name = next;
                slot = KeySlot.of(next);
            }
            return slot;
        }
    }

    private FileScan() {}

    /** {@code mayEnd} runs before each step, and ends the scan by throwing. */
    static void run(RestoreFile file, RdbReader reader, Visitor visitor, Runnable mayEnd) throws IOException {
        SlotSet slots = file.slots();
        LastSlot last = new LastSlot();
        reader.keepOnly(name -> file.slots().contains(last.of(name)));
        long reported = 0;
        for (Optional<Entry> next = reader.next(); next.isPresent(); next = reader.next()) {
            Entry entry = next.get();
            if (entry instanceof Entry.Key key) {
                int slot = last.of(key.name());
                if (slots.contains(slot)) {
                    visitor.key(slot, key);
                }
            } else {
                if (entry instanceof Entry.ImportingSlots(SlotSet importing) && !file.isBase()) {
                    // They still belonged to another server, whose file has all their keys.
                    slots = slots.minus(importing);
                }
                visitor.other(entry, file);
            }
            if (reader.position() - reported >= STEP_BYTES) {

                reported = reader.position();
                mayEnd.run();
                visitor.step();
            }
        }

        visitor.step();
    }
}
