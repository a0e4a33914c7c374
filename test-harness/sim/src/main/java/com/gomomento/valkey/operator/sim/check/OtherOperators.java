package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeId;
import java.util.HashMap;
import java.util.Map;

/** Remembers which operator last gave each server a command of one kind. No other operator can know of it before its next look. */
final class OtherOperators {

    private record Told(String operator, long atMillis) {}

    private final Truth truth;
    private final long unseenMillis;
    private final Map<NodeId, Told> last = new HashMap<>();
    private String operator = "";

    /** {@code unseenMillis} is the longest time between an operator's look at a server and a deed that rests on this look. */
    OtherOperators(Truth truth, long unseenMillis) {
        this.truth = truth;
        this.unseenMillis = unseenMillis;
    }

    /** The next write or command comes from this operator. */
    void acting(String name) {
        operator = name;
    }

    /** Notes that the acting operator gives a server the command. */
    void note(NodeId server) {
        last.put(server, new Told(operator, truth.timeline().nowMillis()));
    }

    /** True if another operator gave a server the command so recently that the acting operator may not have seen it. */
    boolean haveJustTold(NodeId server) {
        Told told = last.get(server);
        return told != null
                && !told.operator().equals(operator)
                && truth.timeline().nowMillis() - told.atMillis() < unseenMillis;
    }
}
