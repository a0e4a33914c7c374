package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ConfigEpoch;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A command to one member. Just before the command, its guard is checked once more on the same connection. The node must still be
 * {@link #nodeId()}, and each action names what else must be true.
 */
public sealed interface ValkeyAction extends Action {

    /** Returns the member that gets the command. */
    NodeName node();

    /**
     * Returns the node id that the member must have. Another answer to {@code CLUSTER MYID} means that its address belongs to
     * another node now.
     */
    NodeId nodeId();

    /**
     * Introduce peers to a node ({@code CLUSTER MEET} for each). The engine takes only addresses. So each peer's identity is
     * checked at its address first (invariant S10).
     *
     * @param node the node that gets the command
     * @param nodeId its id
     * @param peers the nodes that it is to meet
     */
    record Meet(NodeName node, NodeId nodeId, List<Peer> peers) implements ValkeyAction {
        /** Refuses an empty list. */
        public Meet {
            peers = List.copyOf(peers);
            Check.that(!peers.isEmpty(), "a meeting of nobody");
        }

        @Override
        public String key() {
            return "meet from " + node;
        }
    }

    /** A node to be met: a member, its node id and the address of its own pod. */
    record Peer(NodeName name, NodeId nodeId, String ip) {
        /** Refuses a blank address. */
        public Peer {
            Check.notBlank("ip", ip);
        }
    }

    /**
     * Claim slots on a node ({@code CLUSTER ADDSLOTSRANGE}), after giving it a config epoch of its own (invariant S11): {@code
     * SET-CONFIG-EPOCH} while it knows no other node, {@code BUMPEPOCH} after. Guard: it is a primary, and in its view none of
     * the slots has an owner, except for the disowned ones.
     *
     * @param epoch distinct for every shard, 1 or more
     * @param disowned slots that the node's view may give to others, although these say that they don't have them. The node gives
     *     up that belief first ({@code CLUSTER DELSLOTSRANGE}).
     */
    record ClaimSlots(NodeName node, NodeId nodeId, SlotSet slots, ConfigEpoch epoch, SlotSet disowned)
            implements ValkeyAction {
        /** Refuses an empty claim, epoch 0 and disowned slots that it does not claim. */
        public ClaimSlots {
            Check.that(!slots.isEmpty(), "a claim of no slot");
            Check.atLeast("config epoch", 1, epoch.value());
            Check.that(slots.containsAll(disowned), "disowned slots that are not claimed");
        }

        /** Claims slots that have no owner in the node's view. */
        public ClaimSlots(NodeName node, NodeId nodeId, SlotSet slots, ConfigEpoch epoch) {
            this(node, nodeId, slots, epoch, SlotSet.EMPTY);
        }

        @Override
        public String key() {
            return "claim slots on " + node;
        }
    }

    /**
     * Make a node follow a primary ({@code CLUSTER REPLICATE}). Guard: the node owns no slot in its own view (invariant S3).
     *
     * @param primary node id of the primary
     */
    record Replicate(NodeName node, NodeId nodeId, NodeId primary) implements ValkeyAction {
        /** Refuses a node that would follow itself. */
        public Replicate {
            Check.that(!nodeId.equals(primary), "node " + nodeId + " can't follow itself");
        }

        @Override
        public String key() {
            return "replicate " + node;
        }
    }

    /**
     * Remove a dead member from a node's table ({@code CLUSTER FORGET}). Guard: in this node's view the member owns no slot, is
     * in no handshake, and is not the primary that the node follows (invariants S6, S7, S9).
     *
     * @param forgotten node id of the dead member
     * @param was the member's name, if it is known
     * @param withSlots whether its slots may go with it, because every copy of their data is known to be gone
     */
    record Forget(NodeName node, NodeId nodeId, NodeId forgotten, Optional<NodeName> was, boolean withSlots)
            implements ValkeyAction {
        /** Refuses a node that would forget itself. */
        public Forget {
            Check.that(!nodeId.equals(forgotten), "node " + nodeId + " can't forget itself");
        }

        @Override
        public String key() {
            return "forget " + forgotten + " on " + node;
        }
    }

    /**
     * Make a replica the primary of its shard ({@code CLUSTER FAILOVER}). Guard: it follows {@code primary}, and its link is up.
     * For a take-over its link is down, or it flags the primary as failed (invariant S5).
     *
     * @param node the replica
     * @param nodeId its id
     * @param primary node id of the primary that it replaces
     * @param mode how it takes over
     */
    record Failover(NodeName node, NodeId nodeId, NodeId primary, Mode mode) implements ValkeyAction {

        /** How a replica becomes a primary. */
        public enum Mode {
            /** The primary is alive. It pauses its clients until the replica has all its writes. */
            GRACEFUL,
            /** Like {@link #GRACEFUL}, done so that no Kubernetes node has most primaries. */
            SPREAD,
            /** The primary is dead and too few primaries are left to vote ({@code TAKEOVER}). */
            TAKEOVER
        }

        /** Refuses a node that would replace itself. */
        public Failover {
            Check.that(!nodeId.equals(primary), "node " + nodeId + " can't replace itself");
        }

        @Override
        public String key() {
            return key(node);
        }

        /** Returns the key of every failover to this node. */
        public static String key(NodeName node) {
            return "failover to " + node;
        }

        /** The engine gives up a graceful failover after 5 s. Asking again earlier would start it anew. */
        @Override
        public Duration settles() {
            return mode == Mode.TAKEOVER ? Duration.ofSeconds(1) : Duration.ofSeconds(5);
        }
    }

    /**
     * Move slots with their keys from a node to another shard's primary. Guard: the node owns all of them, knows the target as a
     * healthy primary, and takes part in no other migration (invariant S13).
     *
     * <p>{@link Method#ATOMIC} only starts a job, which the source's report shows from then on. {@link Method#KEY_BY_KEY} moves
     * as much as fits into the time of one command, and is repeated until no slot is left. If it stops half way, the report shows
     * open slots. It moves the keys of every database, and leaves a slot with the source if {@link MoveCheck} refuses one of them.
     *
     * @param node the node that owns the slots
     * @param nodeId its id
     * @param target the node that is to own them
     * @param slots the slots to move
     * @param method how they move
     * @param limits decide which keys are too large to move key by key
     */
    record MoveSlots(NodeName node, NodeId nodeId, Peer target, SlotSet slots, Method method, MoveLimits limits)
            implements ValkeyAction {

        /** How slots move. */
        public enum Method {
            /** {@code CLUSTER MIGRATESLOTS}, server 9.0 and later. */
            ATOMIC,
            /** {@code CLUSTER SETSLOT} and {@code MIGRATE}, which every server supports. */
            KEY_BY_KEY
        }

        /** Refuses an empty move and one to the node itself. */
        public MoveSlots {
            Check.that(!slots.isEmpty(), "a move of no slot");
            Check.that(!nodeId.equals(target.nodeId()), "node " + nodeId + " can't receive its own slots");
        }

        /** Moves slots between servers whose limits are not known. */
        public MoveSlots(NodeName node, NodeId nodeId, Peer target, SlotSet slots, Method method) {
            this(node, nodeId, target, slots, method, MoveLimits.NONE);
        }

        @Override
        public String key() {
            return keysFrom(node) + target.name();
        }

        /** Returns how the {@link #key()} of every move from this node begins. */
        public static String keysFrom(NodeName node) {
            return "move slots from " + node + " to ";
        }
    }

    /**
     * Set directives at run time ({@code CONFIG SET}), all of them or none. No report shows the result.
     *
     * @param node the member that gets them
     * @param nodeId its id
     * @param changes values by name, without quotes
     */
    record SetDirectives(NodeName node, NodeId nodeId, SortedMap<String, String> changes) implements ValkeyAction {

        /** Refuses to set nothing. */
        public SetDirectives {
            changes = Check.sortedCopy(changes);
            Check.that(!changes.isEmpty(), "no directive to set");
        }

        @Override
        public String key() {
            return "set directives " + changes + " on " + node;
        }
    }

    /**
     * Close open slots whose other end is dead, or that are open on replicas only ({@code CLUSTER SETSLOT STABLE}). Replicas hear
     * what their primary is told. Guard: the slots that are open in the node's own view are open towards {@code peer}, and the
     * view shows the peer as dead or does not list it.
     *
     * @param node a primary
     * @param nodeId its id
     * @param slots the slots to close
     * @param peer node id of the other end
     */
    record CloseSlots(NodeName node, NodeId nodeId, SlotSet slots, NodeId peer) implements ValkeyAction {

        /** Refuses to close nothing. */
        public CloseSlots {
            Check.that(!slots.isEmpty(), "no slot to close");
        }

        /** True if this open slot is to be closed. A slot that is open towards another node by now is not ours to close. */
        public boolean means(OpenSlot open) {
            return open.peer().equals(peer) && slots.contains(open.slot());
        }

        /**
         * Returns the slots to close on a node that has these open slots: all except those that are open towards another node.
         */
        public List<Integer> closable(List<OpenSlot> open) {
            Set<Integer> others = open.stream()
                    .filter(slot -> !slot.peer().equals(peer))
                    .map(OpenSlot::slot)
                    .collect(Collectors.toSet());
            return slots.ranges().stream()
                    .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()))
                    .boxed()
                    .filter(slot -> !others.contains(slot))
                    .toList();
        }

        @Override
        public String key() {
            return "close slots on " + node;
        }
    }

    /**
     * Give a primary the greatest config epoch ({@code CLUSTER BUMPEPOCH}). Otherwise peers may never believe that a node follows
     * this primary. If that node led before, with a greater epoch, they ignore the change. Guard: it is a primary, unless there is a floor.
     *
     * @param floor the epoch that a series of these commands is to reach; 0 for a single command. A server that has the greatest epoch
     *     keeps it, so servers take turns, and replicas take part.
     */
    record BumpEpoch(NodeName node, NodeId nodeId, long floor) implements ValkeyAction {
        /** Raises the epoch once. */
        public BumpEpoch(NodeName node, NodeId nodeId) {
            this(node, nodeId, 0);
        }

        @Override
        public String key() {
            return "bump config epoch of " + node + (floor > 0 ? " towards " + floor : "");
        }

        /** Gossip reaches all nodes in this time. A step of a series shows in the server's own epoch at once. */
        @Override
        public Duration settles() {
            return floor > 0 ? Duration.ZERO : Duration.ofSeconds(20);
        }
    }
}
