package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.Planner;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import java.util.Optional;

/**
 * The decisions of an operator: the plan of each step, and the guard of each command. Tests can replace production's
 * own by a known bug, to see whether the world notices.
 *
 * @param planning plans each step
 * @param guard decides just before each command
 */
public record Program(Planning planning, Guard guard) {

    /** The operator as it is shipped. */
    public static final Program PRODUCTION = new Program(Planner::plan, new Guard() {});

    /** Decides just before a command. */
    public interface Guard {

        /** Returns whether the command may be sent to the node that has just answered {@code now}. */
        default Guards.Verdict check(ValkeyAction action, NodeReport.Reachable now) {
            return Guards.check(action, now);
        }

        /** False for an operator that leaves dead primaries to Valkey's own election. */
        default boolean promotesAtOnce() {
            return true;
        }

        /** Returns what the operator believes about a server's answer just before it deletes the server's pod. */
        default NodeReport recheck(NodeReport answer) {
            return answer;
        }

        /**
         * True if {@code answer} comes from the peer itself and not from another server at its address (invariant S10).
         *
         * @param pod address of the pod with the peer's name, if it runs
         */
        default boolean identified(ValkeyAction.Peer peer, Optional<ValkeyPort.Target> pod, NodeReport answer) {
            return pod.filter(there -> there.ip().equals(peer.ip())).isPresent()
                    && answer instanceof NodeReport.Reachable reachable
                    && reachable.id().equals(peer.nodeId());
        }
    }
}
