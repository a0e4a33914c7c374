package com.gomomento.valkey.operator.sim.valkey;

import java.util.Set;

/**
 * A line through the network that no connection between servers crosses.
 *
 * @param inside the addresses on one side; the caller keeps this set up to date
 * @param effect what happens to the connections that try to cross
 */
public record Partition(Set<String> inside, Effect effect) {

    /** What a partition does to connections. */
    public enum Effect {
        /** All packets get lost. Open connections hang, and new ones time out. */
        DROP,
        /** Open connections end, and new ones are refused. From each side, the servers on the other look dead. */
        RESET,
        /** New connections are accepted, but no data arrives. From each side, the servers on the other seem to hang. */
        STALL
    }

    /** True if these addresses are on different sides. */
    public boolean separates(String oneIp, String otherIp) {
        return inside.contains(oneIp) != inside.contains(otherIp);
    }
}
