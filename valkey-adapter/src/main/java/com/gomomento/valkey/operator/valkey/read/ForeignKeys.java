package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.ReplicaLink;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A replica that begins to follow another shard keeps its old keys until the full sync. In {@code INFO}, it looks like one that has an
 * older copy of the right shard. Only the slots of its keys tell the two apart.
 */
final class ForeignKeys {

    /** A replica answers for the slots of its primary. */
    private static final List<List<String>> FULLEST_SLOT =
            List.of(List.of("CLUSTER", "SLOT-STATS", "ORDERBY", "key-count", "LIMIT", "1"));

    private ForeignKeys() {}

    /** Returns the link of a replica, which counts as emptied if none of its keys belongs to its primary. Most servers are asked nothing. */
    static Optional<ReplicaLink> discount(Reachable server, Connections connections, Target target) throws NoAnswer {
        ReplicaLink link = server.replication().orElse(null);
        if (link == null
                || link.up()
                || link.emptied()
                || server.offset().bytes() != ReportReader.NO_PLACE
                || !countsNoKey(connections.ask(target, FULLEST_SLOT).getFirst())) {
            return server.replication();
        }
        return Optional.of(new ReplicaLink(false, link.syncing(), link.downSeconds(), link.primaryHost(), true));
    }

    /** Without a clear answer, the keys count as a copy. They may be the last one. */
    private static boolean countsNoKey(Reply reply) {
        if (!(reply instanceof Reply.Items(List<Reply> slots)) || slots.size() != 1) {
            return false;
        }
        SortedMap<Integer, Long> keys = new TreeMap<>();
        try {
            SlotSizesReader.count(slots.getFirst(), keys);
        } catch (MalformedReply | NumberFormatException e) {
            return false;
        }
        return keys.containsValue(0L);
    }
}
