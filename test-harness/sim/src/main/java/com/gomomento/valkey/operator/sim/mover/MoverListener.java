package com.gomomento.valkey.operator.sim.mover;

import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.sim.valkey.Server;

/** Hears of what movers do. */
public interface MoverListener {

    /** A mover's process has started. */
    void started(MoverProcess mover);

    /** A mover has something new to report, whether its kubelet passes that on or not. */
    void said(MoverProcess mover, MoverReport report);

    /** A mover is about to write a key to a server or, if {@code flush} is true, to delete all its keys. */
    void writes(MoverProcess mover, Server server, boolean flush);

    /** The mover of a journal is about to store what a primary has of these slots. */
    void marks(MoverProcess mover, Server primary, SlotSet slots);
}
