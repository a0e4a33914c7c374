package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.wire.Info;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.time.Instant;

/**
 * What one server has answered in a round.
 *
 * @param replication its {@code INFO replication}
 * @param slots those of which it holds all keys; none unless it is a primary
 * @param epoch of two primaries that claim a slot, the one with the higher epoch has it
 * @param askedAt when the round began
 */
record Server(Cluster.Node node, Info replication, Position position, SlotSet slots, long epoch, Instant askedAt) {

    boolean isPrimary() {
        return replication.is("role", "master");
    }

    /** True if this server has taken over from one with that replication id. */
    boolean succeeds(String id) {
        return replication.is("master_replid2", id);
    }

    static boolean isReplicaInSync(Info replication) {
        return replication.is("role", "slave") && replication.is("master_link_status", "up");
    }
}
