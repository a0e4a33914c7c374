package com.gomomento.valkey.operator.mover.imports;

import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.Optional;

/** Where the commands come from that a {@link Replayer} repeats. */
interface Origin {

    /** Returns the slots whose keys it has. */
    SlotSet slots();

    /** True if no other origin has the other slots. */
    boolean isAlone();

    /** Is called for a command that shows a resharding, such as one with a key of another slot. The command is left out, unless this throws. */
    void meetResharding();

    /** Returns the name that a command had before {@code rename-command}; empty if that can't be found out. */
    Optional<String> trueName(String name);
}
