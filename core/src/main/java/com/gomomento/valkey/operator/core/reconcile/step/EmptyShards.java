package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Keeps the deletion of an empty shard apart from moves of slots to it. Two operators may have read different numbers of shards, and a
 * server takes slots until its kubelet ends it.
 */
record EmptyShards(Observation observation, SortedMap<NodeName, Target> targets, ValkeyPort valkey) {

    /** Runs the deletion of a pod. If slots could move to its server, it is locked against that first. */
    ActionResult guard(NodeName name, Supplier<ActionResult> deletion) {
        Target server = targets.get(name);
        if (server == null || !(observation.report(name) instanceof Reachable last) || last.role() != Role.PRIMARY) {
            return deletion.get();
        }
        List<Target> owners = owners();
        if (owners.isEmpty()
                || owners.stream()
                        .anyMatch(owner -> Observations.shareShard(observation.kubernetes(), owner.name(), name))) {
            return deletion.get();
        }
        // The source of an atomic migration knows of it before the target does.
        List<Target> ends = Stream.concat(owners.stream(), Stream.of(server)).toList();
        return valkey.withoutMoves(server, () -> refusal(last.id(), ends).orElseGet(deletion));
    }

    private Optional<ActionResult> refusal(NodeId leaving, List<Target> ends) {
        for (Map.Entry<NodeName, NodeReport> now : valkey.recheck(ends).entrySet()) {
            if (!(now.getValue() instanceof Reachable server)) {
                return Optional.of(
                        new ActionResult.Rejected(now.getKey() + " answered a moment ago and does not any more"));
            }
            if (showsMoveTo(leaving, server) && !isHeldBack(now.getKey(), server, leaving)) {
                return Optional.of(new ActionResult.Rejected("slots are moving to its server by now"));
            }
        }
        return Optional.empty();
    }

    /** The open slots of a server that has not joined come from its old volume, which stays. No rule would ever close them. */
    private boolean isHeldBack(NodeName name, Reachable server, NodeId leaving) {
        return server.id().equals(leaving) && Observations.isHeldBack(observation.kubernetes(), name, server);
    }

    /** True if a server has no slots and awaits none, so that another operator may have deleted its pod. */
    boolean isEmpty(NodeName name) {
        return observation.report(name) instanceof Reachable last
                && last.self().slots().isEmpty()
                && !showsMoveTo(last.id(), last);
    }

    private List<Target> owners() {
        return targets.values().stream()
                .filter(target -> observation.report(target.name()) instanceof Reachable last
                        && !last.self().slots().isEmpty())
                .toList();
    }

    private static boolean showsMoveTo(NodeId id, Reachable server) {
        return server.migrations().stream()
                        .anyMatch(move -> move.active() && move.target().equals(id))
                || server.self().openSlots().stream()
                        .anyMatch(open -> id.equals(open.outgoing() ? open.peer() : server.id()));
    }
}
