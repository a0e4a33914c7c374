package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.KeySize;
import com.gomomento.valkey.operator.core.plan.MoveCheck;
import com.gomomento.valkey.operator.core.plan.MoveHarm;
import com.gomomento.valkey.operator.core.plan.MoveLimits;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.sim.valkey.LargeKeys;
import com.gomomento.valkey.operator.sim.valkey.MoveLocks;
import com.gomomento.valkey.operator.sim.valkey.Reply;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.ValkeyNetwork;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/**
 * Checks both ends of a move as the real adapter does. Then it starts an atomic migration, or moves some slots at a time key by key:
 *
 * <ol>
 *   <li>Leave out the slots with a key that is too large.
 *   <li>Open the slots, first on the target.
 *   <li>Send the keys.
 *   <li>Assign the slots without keys to the target, first on the target.
 * </ol>
 *
 * <p>Time passes between the steps, and the call may be cut off between any two of them. Commands that were cut off may arrive seconds later.
 */
final class SlotMover {

    private static final int SLOTS_AT_A_TIME = 128;
    private static final int KEYS_AT_A_TIME = 16;
    private static final int BATCHES_A_CALL = 12;
    private static final long LATEST_MILLIS = 9_000;
    private static final String NO_ANSWER = "no answer within 2 s";

    private final ValkeyNetwork network;
    private final Server source;
    private final Server target;
    private final BooleanSupplier goesOn;
    private Optional<MoveLocks.Lock> lock = Optional.empty();
    private boolean begun;
    private boolean unanswered;

    /**
     * Prepares a move between two servers.
     *
     * @param goesOn lets the time of one round trip pass; returns false if the call is cut off there
     */
    SlotMover(ValkeyNetwork network, Server source, Server target, BooleanSupplier goesOn) {
        this.network = network;
        this.source = source;
        this.target = target;
        this.goesOn = goesOn;
    }

    ActionResult run(MoveSlots action) {
        if (!target.answers()) {
            return new ActionResult.Rejected(action.target().name() + " does not answer");
        }
        NodeReport.Reachable from = source.report();
        NodeReport.Reachable to = target.report();
        if (Guards.checkBothEnds(action, from, to) instanceof Guards.No(String reason)) {
            return new ActionResult.Rejected(reason);
        }

        lock = network.moveLocks().take(source, target);
        if (lock.isEmpty()) {
            return new ActionResult.Rejected("another move of slots on " + action.node() + " is not over yet");
        }
        try {
            return action.method() == MoveSlots.Method.ATOMIC
                    ? CommandRunner.result(
                            source.migrateSlots(action.slots(), action.target().nodeId()))
                    : keyByKey(action, from.self().slots(), to.self().slots());
        } finally {
            if (!unanswered) {
                lock.ifPresent(MoveLocks.Lock::release);
            }
        }
    }

    private ActionResult keyByKey(MoveSlots action, SlotSet own, SlotSet given) {
        SlotSet rest = action.slots().and(own.plus(open(source, target.id(), true)));
        MoveCheck check = new MoveCheck(
                LargeKeys.end(action.node(), source),
                LargeKeys.end(action.target().name(), target),
                action.limits());
        Optional<String> held = Optional.empty();
        for (KeySize key : LargeKeys.of(source)) {
            if (rest.contains(key.slot()) && check.refusal(key).isPresent()) {
                held = check.refusal(key);
                rest = rest.minus(SlotSet.of(key.slot()));
            }
        }
        for (int batch = 0; batch < BATCHES_A_CALL && !rest.isEmpty(); batch++) {
            SlotSet some = rest.first(SLOTS_AT_A_TIME);
            Optional<ActionResult.Unknown> trouble = move(some, given, action.node());
            if (trouble.isPresent()) {
                return trouble.get();
            }
            rest = rest.minus(some);
        }
        return begun
                ? new ActionResult.Applied()
                : held.<ActionResult>map(ActionResult.Rejected::new).orElseGet(ActionResult.AlreadyDone::new);
    }

    private static SlotSet open(Server server, NodeId peer, boolean outgoing) {
        return SlotSet.union(server.report().self().openSlots().stream()
                .filter(slot -> slot.outgoing() == outgoing && slot.peer().equals(peer))
                .map(slot -> SlotSet.of(slot.slot()))
                .toList());
    }

    /** Moves some slots. Returns the problem that stopped the move, or empty. */
    private Optional<ActionResult.Unknown> move(SlotSet slots, SlotSet given, NodeName name) {
        SlotSet moving = slots.minus(given);
        SlotSet importing = moving.minus(open(target, source.id(), false));
        SlotSet migrating = moving.minus(open(source, target.id(), true));
        begun = true;
        return each(importing, slot -> target.setSlotImporting(slot, source.id()))
                .or(() -> each(migrating, slot -> source.setSlotMigrating(slot, target.id())))
                .map(ActionResult.Unknown::new)
                .or(() -> block(slots, name).map(ActionResult.Unknown::new))
                .or(() -> drain(slots).or(() -> give(slots, moving)).map(ActionResult.Unknown::new));
    }

    /** A large key that the check has let through blocks the source. Returns what the real adapter then says. */
    private Optional<MoveHarm> block(SlotSet slots, NodeName name) {
        Optional<KeySize> large = LargeKeys.of(source).stream()
                .filter(key -> slots.contains(key.slot()))
                .findFirst();
        large.ifPresent(_ -> LargeKeys.block(network, source));
        return large.map(key -> MoveHarm.blocked(key, name, LargeKeys.PAUSE, "no answer"));
    }

    private Optional<String> drain(SlotSet slots) {
        return goesOn.getAsBoolean() ? send(slots, this::drain) : Optional.of(NO_ANSWER);
    }

    private Reply drain(int slot) {
        Reply reply = source.moveKeys(slot, target.ip(), KEYS_AT_A_TIME);
        while (reply.done() && reply.version() > 0) {
            reply = source.moveKeys(slot, target.ip(), KEYS_AT_A_TIME);
        }
        return reply;
    }

    private Optional<String> give(SlotSet slots, SlotSet moving) {
        SlotSet empty = slots.minus(source.slotsWithKeys());
        long stale = network.now() + MoveLimits.FRESH.toMillis();
        return each(empty.and(moving), slot -> target.setSlotNode(slot, target.id()))
                .or(() -> each(empty, stale, slot -> source.setSlotNode(slot, target.id())));
    }

    /** Sends one command per slot, all in one round trip. Returns the first problem, or empty. */
    private Optional<String> each(SlotSet slots, IntFunction<Reply> command) {
        return each(slots, Long.MAX_VALUE, command);
    }

    /** The same, but an operator that was held up until after {@code staleMillis} sends nothing. */
    private Optional<String> each(SlotSet slots, long staleMillis, IntFunction<Reply> command) {
        if (slots.isEmpty()) {
            return Optional.empty();
        }
        if (!goesOn.getAsBoolean()) {
            unanswered = true;
            // The time stands in for chance, so that this draws nothing from the dice of the world.
            if (network.now() % 2 == 1) {
                network.after(network.now() * 7919 % LATEST_MILLIS, () -> send(slots, command));
            }
            return Optional.of(NO_ANSWER);
        }
        if (lock.filter(MoveLocks.Lock::isUsable).isEmpty()) {
            return Optional.of("the move has taken too long to go on without another look");
        }
        if (network.now() > staleMillis) {
            return Optional.empty();
        }
        return send(slots, command);
    }

    private static Optional<String> send(SlotSet slots, IntFunction<Reply> command) {
        for (SlotRange range : slots.ranges()) {
            for (int slot = range.first(); slot <= range.last(); slot++) {
                Reply reply = command.apply(slot);
                if (!reply.done()) {
                    return Optional.of(reply.kind() == Reply.Kind.SILENCE ? NO_ANSWER : reply.text());
                }
            }
        }
        return Optional.empty();
    }
}
