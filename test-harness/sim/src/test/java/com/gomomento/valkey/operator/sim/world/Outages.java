package com.gomomento.valkey.operator.sim.world;

import java.util.List;

/** Faults that several tests need. */
final class Outages {
    private Outages() {}

    /** Ends all servers, and lets the operators forget what they knew. */
    static void ofServersAndOperators(World world) {
        world.invariants().faultAhead();
        List.copyOf(world.machines().containers())
                .forEach(victim -> world.machines().killContainer(victim, "Error", 137));
        world.operators().forEach(operator -> operator.crash(1_000));
    }
}
