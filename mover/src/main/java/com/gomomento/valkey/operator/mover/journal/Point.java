package com.gomomento.valkey.operator.mover.journal;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * A state of the cluster that can be restored. It has each slot exactly once, and no write from after its time.
 *
 * @param marks the newest for each slot
 */
record Point(Instant time, List<Mark> marks) {

    /** Returns the time up to which it has every write. */
    Instant reached() {
        return marks.stream().map(Mark::at).min(Comparator.naturalOrder()).orElseThrow();
    }
}
