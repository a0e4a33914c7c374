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
 * <p>Time passes between the steps, and the call may be cut off between any two of them.
 */
final class SlotMover {

    private static final int SLOTS_AT_A_TIME = 128;
    private static final int KEYS_AT_A_TIME = 16;
    private static final int BATCHES_A_CALL = 12;

    private final ValkeyNetwork network;
    private final Server source;
    private final Server target;
    private final BooleanSupplier goesOn;
    private boolean begun;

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
        if (action.method() == MoveSlots.Method.ATOMIC) {
            return CommandRunner.result(
                    source.migrateSlots(action.slots(), action.target().nodeId()));
        }
        SlotSet own = from.self().slots();
        SlotSet given = to.self().slots();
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
            Optional<String> trouble = move(some, given, action.node());
            if (trouble.isPresent()) {
                return begun ? new ActionResult.Unknown(trouble.get()) : new ActionResult.Rejected(trouble.get());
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
    private Optional<String> move(SlotSet slots, SlotSet given, NodeName name) {
        SlotSet moving = slots.minus(given);
        SlotSet importing = moving.minus(open(target, source.id(), false));
        SlotSet migrating = moving.minus(open(source, target.id(), true));
        begun = true;
        return each(importing, slot -> target.setSlotImporting(slot, source.id()))
                .or(() -> each(migrating, slot -> source.setSlotMigrating(slot, target.id())))
                .or(() -> block(slots, name))
                .or(() -> each(slots, this::drain))
                .or(() -> give(slots, moving));
    }

    /** A large key that the check has let through blocks the source. Returns what the real adapter then says. */
    private Optional<String> block(SlotSet slots, NodeName name) {
        Optional<KeySize> large = LargeKeys.of(source).stream()
                .filter(key -> slots.contains(key.slot()))
                .findFirst();
        large.ifPresent(_ -> LargeKeys.block(network, source));
        return large.map(key -> MoveHarm.blocked(key, name, LargeKeys.PAUSE, "no answer"));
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
            return Optional.of("no answer within 2 s");
        }
        if (network.now() > staleMillis) {
            return Optional.empty();
        }
        for (SlotRange range : slots.ranges()) {
            for (int slot = range.first(); slot <= range.last(); slot++) {
                Reply reply = command.apply(slot);
                if (!reply.done()) {
                    return Optional.of(reply.kind() == Reply.Kind.SILENCE ? "no answer within 2 s" : reply.text());
                }
            }
        }
        return Optional.empty();
    }
}
