package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * S20: no server is killed for memory by a copy that an operator began, to a new replica or of slots. An order counts until the
 * replica has the data, also if it has to begin anew. Copies that servers begin by themselves don't count.
 */
final class RoomForCopies extends Invariant {

    /** The server that each node gets data from, because an operator said so. */
    private final Map<NodeId, NodeId> sources = new TreeMap<>();

    RoomForCopies(Truth truth) {
        super("S20 Room for copies", truth, Tier.TWO);
    }

    @Override
    public void afterCommand(ValkeyAction action, Server server) {
        if (action instanceof ValkeyAction.Replicate replicate) {
            sources.put(server.id(), replicate.primary());
            check(true, "");
        }
        if (action instanceof ValkeyAction.MoveSlots move) {
            sources.put(move.target().nodeId(), server.id());
            check(true, "");
        }
    }

    @Override
    public void moment() {
        sources.entrySet().removeIf(order -> hasData(order.getKey(), order.getValue()));
    }

    private boolean hasData(NodeId receiver, NodeId source) {
        Optional<Server> from = truth().roster().find(source).map(Roster.Instance::server);
        Optional<Server> to = truth().roster().find(receiver).map(Roster.Instance::server);
        return from.isEmpty() || to.isEmpty() || to.get().hasEnded() || to.get().inSyncWith(from.get());
    }

    @Override
    public void outOfMemory(Roster.Instance instance) {
        Server server = instance.server();
        check(
                server.copiesTo()
                        .flatMap(receiver -> Optional.ofNullable(sources.get(receiver)))
                        .filter(server.id()::equals)
                        .isEmpty(),
                () -> instance + " was killed for memory, because an operator had it copied to "
                        + server.copiesTo().flatMap(truth().roster()::find));
    }
}
