package com.gomomento.valkey.operator.mover.wire;

import com.gomomento.valkey.operator.mover.task.Fields;
import java.net.ProtocolException;
import tools.jackson.databind.node.ObjectNode;

/**
 * A place in a replication stream.
 *
 * @param id the replication id, which changes with each failover
 * @param offset how many bytes lie before it. Offsets go on counting under the next id.
 */
public record Position(String id, long offset) {

    /** Returns up to where a server has the stream, given its {@code INFO replication}. */
    public static Position of(Info replication) throws ProtocolException {
        return new Position(replication.text("master_replid"), replication.number("master_repl_offset"));
    }

    /** Reads what {@link #writeTo} has written. */
    public static Position of(Fields fields) {
        return new Position(fields.text("replicationId"), fields.number("replicationOffset"));
    }

    /** Adds its two fields to an object of a stored format, and returns that object. */
    public ObjectNode writeTo(ObjectNode object) {
        return object.put("replicationId", id).put("replicationOffset", offset);
    }
}
