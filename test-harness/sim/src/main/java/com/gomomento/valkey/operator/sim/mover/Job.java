package com.gomomento.valkey.operator.sim.mover;

import com.gomomento.valkey.operator.core.backup.MoverReport;
import java.util.List;
import java.util.function.BooleanSupplier;

/** The work of one mover, in steps between which the world goes on. */
interface Job {

    /** Returns its steps in their order. A step returns false to be repeated, and throws a {@link Failure} to end the mover. */
    List<BooleanSupplier> steps();

    /** Returns the last report, after all steps. */
    MoverReport completed();

    /** Cleans up after a failure. Returns true if nothing is left in the store. */
    default boolean giveUp() {
        return false;
    }
}
