package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.MemberBelief.Health;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.NodeReport.ReplicaLink;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.volume.Start;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks what must still be true of a node just before it gets a command. A plan is made from what was seen a moment ago. So its
 * executor asks the node once more, on the connection that the command will take, and sends the command only if these checks
 * allow it.
 */
public final class Guards {

    /** A replica counts whole seconds, and the operator notices a silence up to 2 s after it has begun. */
    private static final long NOTICING_SECONDS = 3;

    private Guards() {}

    /** The result of a check. */
    public sealed interface Verdict {}

    /** The command may be sent. */
    public record Go() implements Verdict {}

    /** The goal of the command has been reached already. */
    public record Done() implements Verdict {}

    /** The command would be wrong now. {@code reason} is a sentence for people. */
    public record No(String reason) implements Verdict {}

    /** Checks whether {@code action} may be run on the node that has just reported {@code now}. */
    public static Verdict check(ValkeyAction action, Reachable now) {
        if (!now.id().equals(action.nodeId())) {
            return another(action.node(), now.id(), action.nodeId());
        }
        return switch (action) {
            case ValkeyAction.Meet meet -> meet(meet, now);
            case ValkeyAction.ClaimSlots claim -> claim(claim, now);
            case ValkeyAction.Replicate replicate -> replicate(replicate, now);
            case ValkeyAction.Forget forget -> forget(forget, now);
            case ValkeyAction.Failover failover -> failover(failover, now);
            case ValkeyAction.MoveSlots move -> move(move, now);
            case ValkeyAction.CloseSlots close -> close(close, now);
            case ValkeyAction.SetDirectives _ -> new Go();
            case ValkeyAction.BumpEpoch bump ->
                now.role() == Role.PRIMARY || bump.floor() > 0
                        ? new Go()
                        : new No(bump.node() + " is a replica and has no epoch of its own");
        };
    }

    /** True if a node knows a peer at its present address, and their handshake is over. */
    public static boolean met(Reachable now, ValkeyAction.Peer peer) {
        return now.view()
                .of(peer.nodeId())
                .filter(line -> !line.handshake() && line.ip().equals(Optional.of(peer.ip())))
                .isPresent();
    }

    private static Verdict meet(ValkeyAction.Meet action, Reachable now) {
        return action.peers().stream().allMatch(peer -> met(now, peer)) ? new Done() : new Go();
    }

    private static Verdict claim(ValkeyAction.ClaimSlots action, Reachable now) {
        MemberBelief own = now.self();
        if (own.role() != Role.PRIMARY) {
            return new No(action.node() + " is a replica and can't own slots");
        }
        if (own.slots().containsAll(action.slots())) {
            return new Done();
        }
        SlotSet unowned = action.slots().minus(action.disowned());
        for (MemberBelief line : now.view().all()) {
            if (!line.id().equals(own.id()) && line.slots().intersects(unowned)) {
                return new No("slots " + unowned.and(line.slots()) + " are owned by " + line.id());
            }
        }
        return new Go();
    }

    private static Verdict replicate(ValkeyAction.Replicate action, Reachable now) {
        MemberBelief own = now.self();
        if (!own.slots().isEmpty()) {
            return new No(action.node() + " owns slots " + own.slots() + " and can't become a replica");
        }
        if (own.primary().equals(Optional.of(action.primary()))) {
            return new Done();
        }
        return now.view().lists(action.primary())
                ? new Go()
                : new No(action.node() + " does not know node " + action.primary() + " yet");
    }

    private static Verdict forget(ValkeyAction.Forget action, Reachable now) {
        Optional<MemberBelief> line = now.view().of(action.forgotten());
        if (line.isEmpty()) {
            return new Done();
        }
        if (action.forgotten().equals(Start.PLACEHOLDER)) {
            return new Go();
        }
        MemberBelief member = line.get();
        if (!member.slots().isEmpty() && !action.withSlots()) {
            return new No("node " + member.id() + " owns slots " + member.slots() + " in the view of " + action.node());
        }
        if (!member.slots().isEmpty() && member.health() == Health.OK && member.linkUp()) {
            return new No(action.node() + " has a link to node " + member.id() + ", which owns slots");
        }
        if (!member.slots().isEmpty() && !keepsMajority(now, member.id())) {
            return new No(action.node() + " would be left in a minority without node " + member.id());
        }
        if (action.was().isEmpty() && member.health() == Health.OK) {
            return new No(action.node() + " holds that node " + member.id() + ", of which nothing is known, is alive");
        }
        if (member.handshake()) {
            return new No("node " + member.id() + " is being introduced to " + action.node());
        }
        if (now.self().primary().equals(Optional.of(member.id()))) {
            return new No(action.node() + " follows node " + member.id());
        }
        // A node with a replica may have become a primary a moment ago, behind a network cut that has healed. If it
        // were forgotten, no node would vote for its replica any more.
        Optional<MemberBelief> follower = follower(now, member.id());
        if (follower.isPresent()) {
            return new No("node " + follower.get().id() + " follows node " + member.id() + " in the view of "
                    + action.node());
        }
        return new Go();
    }

    /** Returns a replica of the node {@code id} that is healthy and connected in this view. */
    public static Optional<MemberBelief> follower(Reachable now, NodeId id) {
        return now.view().all().stream()
                .filter(other ->
                        other.primary().equals(Optional.of(id)) && other.health() == Health.OK && other.linkUp())
                .findFirst();
    }

    private static Verdict failover(ValkeyAction.Failover action, Reachable now) {
        if (now.role() == Role.PRIMARY) {
            return now.self().slots().isEmpty()
                    ? new No(action.node() + " follows nobody and owns no slot")
                    : new Done();
        }
        if (!now.self().primary().equals(Optional.of(action.primary()))) {
            return new No(action.node() + " does not follow node " + action.primary());
        }
        return switch (action.mode()) {
            case GRACEFUL, SPREAD ->
                now.replication().filter(ReplicaLink::up).isPresent()
                        ? new Go()
                        : new No(action.node() + " is not in sync with its primary");
            case TAKEOVER ->
                misses(now, action.primary()) ? new Go() : new No(action.node() + " is still connected to its primary");
        };
    }

    /** True if a replica has noticed that its primary is gone: replication has stopped, or the primary is {@link #dead} in its view. */
    public static boolean abandoned(Reachable replica, NodeId primary) {
        return dead(replica, primary)
                || replica.replication().filter(ReplicaLink::up).isEmpty();
    }

    /** Like {@link #abandoned}, but a ping that is overdue is enough. That is so after 2 s, and also if the primary only stalls. */
    public static boolean misses(Reachable replica, NodeId primary) {
        return abandoned(replica, primary) || replica.load().details().pingOverdueSeconds() > 0;
    }

    /** True if a replica was in sync until its primary's Kubernetes node fell silent, this long ago. */
    public static boolean wasInSync(Reachable replica, Duration silence) {
        return replica.replication()
                .filter(ReplicaLink::copied)
                .map(link -> link.downSeconds().orElse(replica.load().details().pingOverdueSeconds()))
                .filter(seconds -> seconds <= silence.toSeconds() + NOTICING_SECONDS)
                .isPresent();
    }

    /**
     * True if a node that serves would still reach a majority of the primaries with slots after it forgot one of them. A primary
     * counts as reached until the node suspects it, so the order of forgetting matters.
     */
    public static boolean keepsMajority(Reachable now, NodeId forgotten) {
        int voters = 0;
        int reached = 0;
        for (MemberBelief line : now.view().voters()) {
            if (!line.id().equals(forgotten)) {
                voters++;
                reached += line.health() == Health.OK ? 1 : 0;
            }
        }
        return !now.clusterOk() || voters == 0 || reached >= voters / 2 + 1;
    }

    /** True if a node flags another one as failing or failed, or has no link to it. */
    public static boolean dead(Reachable now, NodeId id) {
        return now.view()
                .of(id)
                .filter(line -> line.health() != Health.OK || !line.linkUp())
                .isPresent();
    }

    private static boolean isLivePrimary(Reachable now, NodeId id) {
        return now.view().of(id).filter(line -> line.role() == Role.PRIMARY).isPresent() && !dead(now, id);
    }

    private static Verdict move(ValkeyAction.MoveSlots action, Reachable now) {
        if (now.migrations().stream().anyMatch(SlotMigration::active)) {
            return new No(action.node() + " takes part in another migration");
        }
        Optional<MemberBelief> target = now.view().of(action.target().nodeId());
        if (target.filter(line -> line.slots().containsAll(action.slots())).isPresent()
                && now.self().openSlots().isEmpty()) {
            return new Done();
        }
        boolean fit = target.filter(line ->
                        line.role() == Role.PRIMARY && line.health() == Health.OK && line.linkUp() && !line.handshake())
                .isPresent();
        if (!fit) {
            return new No(action.node() + " does not know " + action.target().name() + " as a healthy primary");
        }
        Optional<OpenSlot> elsewhere = now.self().openSlots().stream()
                .filter(slot -> slot.outgoing()
                        && action.slots().contains(slot.slot())
                        && !slot.peer().equals(action.target().nodeId())
                        && isLivePrimary(now, slot.peer()))
                .findFirst();
        if (elsewhere.isPresent()) {
            return new No("keys of slot " + elsewhere.get().slot() + " are on their way from " + action.node()
                    + " to node " + elsewhere.get().peer());
        }
        if (action.method() == ValkeyAction.MoveSlots.Method.ATOMIC
                && !now.self().slots().containsAll(action.slots())) {
            return new No(action.node() + " does not own slots "
                    + action.slots().minus(now.self().slots()));
        }
        return new Go();
    }

    /**
     * Checks both ends before slots are moved key by key, because these commands go to both.
     *
     * @param source what the node that the action names has just reported
     * @param target what the node at the address of the action's target has just reported
     * @return {@link Go} or {@link No}
     */
    public static Verdict checkBothEnds(ValkeyAction.MoveSlots action, Reachable source, Reachable target) {
        NodeName name = action.target().name();
        if (!target.id().equals(action.target().nodeId())) {
            return another(name, target.id(), action.target().nodeId());
        }
        if (target.role() != Role.PRIMARY) {
            return new No(name + " is a replica and can't own slots");
        }
        if (!canRead(target, source)) {
            return new No(name + " has server " + target.version() + ", which can't read the keys of "
                    + source.version() + " on " + action.node());
        }
        SlotSet nobodys =
                action.slots().minus(source.self().slots()).minus(target.self().slots());
        if (!nobodys.isEmpty()) {
            return new No("slots " + nobodys + " are owned by neither end");
        }
        if (!target.clusterOk()) {
            return new No(name + " refuses its clients now");
        }
        if (!knowsEpoch(target, source)) {
            return new No(name + " has not heard yet of the latest config epoch of " + action.node());
        }
        // While a move ends, both ends own its slots for a moment. If the slots were moved back just then, both ends
        // would give them away.
        boolean onTheirWayHere = target.self().openSlots().stream()
                .anyMatch(open -> open.outgoing()
                        && open.peer().equals(source.id())
                        && action.slots().contains(open.slot()));
        return onTheirWayHere
                ? new No(
                        name + " still sends slots to " + action.node() + ", which can't go back before they are there")
                : new Go();
    }

    /**
     * True if a server has heard of another one's latest config epoch. A server takes slots with an epoch greater than all that
     * it knows. If that is smaller than the former owner's epoch, the former owner's next message takes the slots back, and then
     * no node has them.
     */
    public static boolean knowsEpoch(Reachable server, Reachable other) {
        return server.view()
                .of(other.id())
                .filter(line -> line.epoch().compareTo(other.self().epoch()) >= 0)
                .isPresent();
    }

    private static No another(NodeName name, NodeId found, NodeId expected) {
        return new No("at the address of " + name + " answers node " + found + " instead of " + expected);
    }

    /**
     * True if a server can take keys that another one sends key by key. Keys travel in the format of the sender's data files.
     * An older release can't read the format of a newer one.
     */
    public static boolean canRead(Reachable receiver, Reachable sender) {
        return canRead(ServerVersion.parse(receiver.version()), ServerVersion.parse(sender.version()));
    }

    /** Like {@link #canRead(Reachable, Reachable)}, by the releases that they run. */
    public static boolean canRead(ServerVersion receiver, ServerVersion sender) {
        return receiver.compareTo(sender.oldestReader()) >= 0;
    }

    private static Verdict close(ValkeyAction.CloseSlots action, Reachable now) {
        List<OpenSlot> open =
                now.self().openSlots().stream().filter(action::means).toList();
        if (action.closable(now.self().openSlots()).isEmpty()) {
            return new Done();
        }
        boolean alive = now.view().lists(action.peer()) && !dead(now, action.peer());
        SlotSet ofPeer = now.view().of(action.peer()).map(MemberBelief::slots).orElse(SlotSet.EMPTY);
        // Keys may be on both sides. If both are alive, the move must be finished, not dropped.
        return alive && open.stream().anyMatch(slot -> slot.outgoing() || ofPeer.contains(slot.slot()))
                ? new No("node " + action.peer() + ", to which slots are open, is alive")
                : new Go();
    }
}
