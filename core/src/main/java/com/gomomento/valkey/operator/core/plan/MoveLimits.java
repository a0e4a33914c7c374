package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Check;
import java.time.Duration;
import java.util.Optional;

/**
 * The limits of a key-by-key migration that only the planner knows, and not the two servers. {@link MoveCheck} judges keys by them.
 *
 * @param cpuMillis the thousandths of a CPU that each container has at least
 * @param memoryBytes the bytes of memory that each container has at least; 0 if there is no limit
 * @param nodeTimeout the shortest {@code cluster-node-timeout} of all members, if it is known
 * @param harmful the key that has blocked its server before, if there is one
 */
public record MoveLimits(long cpuMillis, long memoryBytes, Optional<Duration> nodeTimeout, Optional<KeySize> harmful) {

    /** Nothing is known: each server is taken to have a whole CPU, and no limit of memory. */
    public static final MoveLimits NONE = new MoveLimits(1000, 0, Optional.empty(), Optional.empty());

    /** For this long after the target was given slots, the source may be told so without checking the target again. */
    public static final Duration FRESH = Duration.ofMillis(400);

    /** A call that has locked both ends of a move opens and assigns slots only for this long. */
    public static final Duration LOCK_USABLE = Duration.ofSeconds(10);

    /** After this time, another operator may end that lock. The rest of the time is for commands that are slow on their way. */
    public static final Duration LOCK_EXPIRES = Duration.ofSeconds(20);

    /** Refuses amounts that are out of range. */
    public MoveLimits {
        Check.atLeast("thousandths of a CPU", 1, cpuMillis);
        Check.atLeast("memory", 0, memoryBytes);
    }

    /** Returns a copy for containers with this many thousandths of a CPU, 1 or more. */
    public MoveLimits withCpu(long millis) {
        return new MoveLimits(millis, memoryBytes, nodeTimeout, harmful);
    }

    /** Returns a copy for containers with this many bytes of memory; 0 is no limit. */
    public MoveLimits withMemory(long bytes) {
        return new MoveLimits(cpuMillis, bytes, nodeTimeout, harmful);
    }

    /** Returns a copy with the shortest {@code cluster-node-timeout} of all members. Any of them may call a node failed. */
    public MoveLimits withNodeTimeout(Duration shortest) {
        return new MoveLimits(cpuMillis, memoryBytes, Optional.of(shortest), harmful);
    }

    /** Returns a copy that names a key which has blocked its server before, so that it is not sent again. */
    public MoveLimits withHarmful(KeySize key) {
        return new MoveLimits(cpuMillis, memoryBytes, nodeTimeout, Optional.of(key));
    }

    @Override
    public String toString() {
        return "MoveLimits[" + cpuMillis + "m," + memoryBytes + "," + nodeTimeout + "," + harmful + "]";
    }
}
