package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Meet;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.Peer;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ActionResult.AlreadyDone;
import com.gomomento.valkey.operator.core.port.ActionResult.Applied;
import com.gomomento.valkey.operator.core.port.ActionResult.Rejected;
import com.gomomento.valkey.operator.core.port.ActionResult.Told;
import com.gomomento.valkey.operator.core.port.ActionResult.Unknown;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Seen;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Unseen;
import com.gomomento.valkey.operator.valkey.wire.FanOut;
import com.gomomento.valkey.operator.valkey.wire.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Runs {@code CLUSTER MEET} after checking which node answers at each peer's address (invariant S10). The command takes
 * only an address. If that address now belongs to another cluster's pod, the two clusters would merge for good.
 *
 * <p>A peer that can't be checked is left out, and the others are still met. If only some were met, the result is
 * {@code Unknown}, so that the caller looks again.
 */
record ClusterMeet(ValkeyCommands executor, FanOut fanOut, Limits limits) {

    private sealed interface Check {}

    /** The expected node answers at the peer's address. */
    private record Verified(Target target) implements Check {}

    /** The peer can't be met now. */
    private record Doubtful(String reason) implements Check {}

    ActionResult run(Seen seen, SortedMap<NodeName, Target> targets, Meet action) {
        List<Peer> strangers = action.peers().stream()
                .filter(peer -> !Guards.met(seen.now(), peer))
                .toList();
        List<Check> checks = fanOut.all(
                strangers,
                limits.longestObservation(),
                peer -> check(targets, peer),
                (peer, failure) -> new Doubtful(peer.name() + ": " + failure));
        List<List<String>> commands = new ArrayList<>();
        List<String> unmet = new ArrayList<>();
        for (Check check : checks) {
            switch (check) {
                case Verified peer -> commands.add(meet(peer.target()));
                case Doubtful peer -> unmet.add(peer.reason());
            }
        }
        int met = 0;
        for (ActionResult result : commands.isEmpty() ? List.<ActionResult>of() : executor.tellAll(seen, commands)) {
            switch (result) {
                case Applied _, AlreadyDone _ -> met++;
                case Told told -> throw new IllegalStateException("a meeting returns no directives");
                case Rejected rejected -> unmet.add(rejected.reason());
                case Unknown unknown -> {
                    return unknown;
                }
            }
        }
        return summary(met, unmet);
    }

    private static ActionResult summary(int met, List<String> unmet) {
        if (unmet.isEmpty()) {
            return new Applied();
        }
        String reasons = String.join("; ", unmet);
        return met == 0
                ? new Rejected("nobody was met: " + reasons)
                : new Unknown(met + " peers were met, " + unmet.size() + " not: " + reasons);
    }

    private Check check(SortedMap<NodeName, Target> targets, Peer peer) {
        Target target = targets.get(peer.name());
        if (target == null || !target.ip().equals(peer.ip())) {
            return new Doubtful(peer.name() + " is no longer at " + peer.ip());
        }
        return switch (executor.look(target)) {
            case Seen seen when seen.now().id().equals(peer.nodeId()) -> new Verified(target);
            case Seen stranger ->
                new Doubtful("at the address of " + peer.name() + ", node "
                        + stranger.now().id() + " answers instead of " + peer.nodeId());
            case Unseen unseen -> new Doubtful(peer.name() + ": " + unseen.reason());
        };
    }

    /**
     * The command for one peer. It names no bus port, so the server uses the client port plus 10000, which is right for
     * our members.
     */
    private static List<String> meet(Target peer) {
        return List.of("CLUSTER", "MEET", peer.ip(), Integer.toString(peer.port()));
    }
}
