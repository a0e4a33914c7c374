package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/** S35: no operator writes as fast as it can, and those that share a Lease do not overwrite each other. */
public final class NoWriteStorm extends Invariant {

    private static final long WINDOW_MILLIS = 20_000;
    private static final int MOST_WRITES = 120;

    /** The times of the recent writes of each object, the oldest first. */
    private final Map<ObjectKey, Deque<Long>> writes = new HashMap<>();

    /** Checks the world that {@code truth} shows. */
    public NoWriteStorm(Truth truth) {
        super("S35 No write storm", truth);
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        long now = truth().timeline().nowMillis();
        Deque<Long> recent = writes.computeIfAbsent(after.key(), _ -> new ArrayDeque<>());
        recent.addLast(now);
        while (recent.getFirst() < now - WINDOW_MILLIS) {
            recent.removeFirst();
        }
        check(
                recent.size() <= MOST_WRITES,
                () -> "operators have written " + after.key() + " " + recent.size() + " times within "
                        + WINDOW_MILLIS / 1000 + " s");
    }
}
