package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.observe.ReplicationHistory;
import java.util.ArrayList;
import java.util.List;

/** The partial syncs that one server has refused, as {@code sync_partial_err} and its log show them. */
final class RefusedSyncs {
    private final List<String> lines = new ArrayList<>();

    /** A server with this history refuses a replica that is at this offset of this stream. */
    void add(ReplicationHistory own, String stream, long offset) {
        if (stream.equals(own.previousId()) && offset > own.branchOffset()) {
            lines.add("Partial resynchronization not accepted: Requested offset for second ID was " + (offset + 1)
                    + ", but I can reply up to " + (own.branchOffset() + 1));
        } else if (stream.equals(own.id()) || stream.equals(own.previousId())) {
            lines.add("Unable to partial resync with replica for lack of backlog");
        } else {
            lines.add("Partial resynchronization not accepted: Replication ID mismatch");
        }
    }

    long count() {
        return lines.size();
    }

    String log() {
        return String.join("\n", lines);
    }
}
