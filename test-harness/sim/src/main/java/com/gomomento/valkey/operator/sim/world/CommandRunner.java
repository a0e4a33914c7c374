package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.sim.valkey.Reply;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.ValkeyNetwork;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Turns an action into the commands that the real adapter would send, and runs them on the server at once. */
final class CommandRunner {

    private final ValkeyNetwork network;
    private final CommandListener listener;
    private final BooleanSupplier goesOn;
    private final Server.Failover takeover;

    /**
     * {@code goesOn} lets the time of one round trip pass. It returns false if a call of several round trips is cut off
     * there. {@code takeover} is how a replica takes the place of a dead primary.
     */
    CommandRunner(ValkeyNetwork network, CommandListener listener, BooleanSupplier goesOn, Server.Failover takeover) {
        this.takeover = takeover;
        this.network = network;
        this.listener = listener;
        this.goesOn = goesOn;
    }

    /**
     * Runs an action on the server that has the target's address now.
     *
     * @param seen the node's answer when its guards were checked
     * @param peers the nodes to meet
     */
    ActionResult run(
            ValkeyPort.Target target, ValkeyAction action, NodeReport.Reachable seen, List<ValkeyAction.Peer> peers) {
        Optional<Server> found =
                network.at(target.ip()).filter(server -> server.answers() && server.admits(target.password()));
        if (found.isEmpty()) {
            return new ActionResult.Unknown("no answer within 2 s");
        }
        Server server = found.get();
        listener.passed(action, seen);
        listener.before(action, server);
        ActionResult result = tell(server, action, seen, peers);
        if (result instanceof ActionResult.Applied || result instanceof ActionResult.Told) {
            listener.after(action, server);
        }
        boolean another = !server.id().equals(action.nodeId());
        return another ? new ActionResult.Unknown("another node answered in place of " + action.nodeId()) : result;
    }

    private ActionResult tell(
            Server server, ValkeyAction action, NodeReport.Reachable seen, List<ValkeyAction.Peer> peers) {
        return switch (action) {
            case ValkeyAction.Meet _ -> {
                peers.forEach(peer -> server.meet(peer.ip()));
                yield new ActionResult.Applied();
            }
            case ValkeyAction.ClaimSlots claim -> claim(server, claim, seen);
            case ValkeyAction.Replicate replicate -> result(server.replicate(replicate.primary()));
            case ValkeyAction.Forget forget -> forget(server, forget);
            case ValkeyAction.Failover failover -> result(server.failover(mode(failover.mode())));
            case ValkeyAction.MoveSlots move -> moveSlots(server, move);
            case ValkeyAction.SetDirectives set -> setDirectives(server, set);
            case ValkeyAction.BumpEpoch _ -> result(server.bumpEpoch());
            case ValkeyAction.CloseSlots close -> close(server, close, seen);
        };
    }

    private static ActionResult claim(Server server, ValkeyAction.ClaimSlots claim, NodeReport.Reachable seen) {
        if (seen.view().size() > 1) {
            server.bumpEpoch();
        } else if (seen.self().epoch().value() == 0) {
            Reply epoch = server.setConfigEpoch(claim.epoch().value());
            if (!epoch.done()) {
                return result(epoch);
            }
        }
        SlotSet slots = claim.slots().minus(seen.self().slots());
        SlotSet disowned = slots.and(claim.disowned()).and(seen.view().slots());
        if (!disowned.isEmpty()) {
            server.deleteSlots(disowned);
        }
        return result(server.addSlots(slots));
    }

    private ActionResult moveSlots(Server server, ValkeyAction.MoveSlots move) {
        return network.at(move.target().ip())
                .map(target -> new SlotMover(network, server, target, goesOn).run(move))
                .orElse(new ActionResult.Rejected(move.target().name() + " does not answer"));
    }

    static ActionResult setDirectives(Server server, ValkeyAction.SetDirectives set) {
        ActionResult result = result(server.configSet(set.changes()));
        return result instanceof ActionResult.Applied
                ? new ActionResult.Told(server.report(set.changes().keySet()).directives())
                : result;
    }

    private static ActionResult close(Server server, ValkeyAction.CloseSlots close, NodeReport.Reachable seen) {
        return close.closable(seen.self().openSlots()).stream()
                .map(server::setSlotStable)
                .filter(reply -> !reply.done())
                .findFirst()
                .map(CommandRunner::result)
                .orElse(new ActionResult.Applied());
    }

    private static ActionResult forget(Server server, ValkeyAction.Forget forget) {
        Reply reply = server.forget(forget.forgotten());
        return reply.text().contains("Unknown node") ? new ActionResult.AlreadyDone() : result(reply);
    }

    private Server.Failover mode(ValkeyAction.Failover.Mode mode) {
        return switch (mode) {
            case GRACEFUL, SPREAD -> Server.Failover.GRACEFUL;
            case TAKEOVER -> takeover;
        };
    }

    static ActionResult result(Reply reply) {
        return switch (reply.kind()) {
            case OK -> new ActionResult.Applied();
            case SILENCE, PAUSED -> new ActionResult.Unknown("no answer within 2 s");
            case MOVED, ASK, CLUSTERDOWN, ERROR -> new ActionResult.Rejected(reply.text());
        };
    }
}
