package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.Optional;

/** Where the commands come from that a {@link Replayer} repeats. */
interface Origin {

    /** Returns the slots whose keys it has. */
    SlotSet slots();

    /** True if no other origin has the other slots. */
    boolean isAlone();

    /** Returns the exception for a command that shows a resharding. */
    RuntimeException slotsMove();

    /** Returns the name that a command had before {@code rename-command}; empty if that can't be found out. */
    Optional<String> trueName(String name);
}
