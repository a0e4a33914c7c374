package com.gomomento.valkey.operator.core.plan.note;

import com.gomomento.valkey.operator.core.model.NodeName;
import java.time.Instant;

/** What the operator remembers of servers that scripts block. */
public final class BusyServers {

    /** When each server first answered {@code BUSY}, by member. A restart of the operator only gives a script more time. */
    public static final Memory<NodeName, Instant> SINCE = Memory.preventingRest("busy-scripts");

    private BusyServers() {}
}
