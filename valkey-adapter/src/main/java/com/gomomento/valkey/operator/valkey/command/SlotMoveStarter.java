package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.MoveCheck;
import com.gomomento.valkey.operator.core.plan.ValkeyAction.MoveSlots;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.ActionResult.AlreadyDone;
import com.gomomento.valkey.operator.core.port.ActionResult.Applied;
import com.gomomento.valkey.operator.core.port.ActionResult.Rejected;
import com.gomomento.valkey.operator.core.port.ActionResult.Unknown;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Seen;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Unseen;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Begins a move by either method, after it has made sure that the target can take all data: it has the source's databases,
 * modules and functions. It first checks which node answers at the target's address, because another pod may have that address by
 * now.
 */
final class SlotMoveStarter {

    private final ValkeyCommands executor;
    private final Lanes lanes;
    private final FunctionCopy functions;
    private final MoveEnds ends;
    private final Supplier<MoveLock> locks;

    SlotMoveStarter(ValkeyCommands executor, Lanes lanes, FunctionCopy functions, Supplier<MoveLock> locks) {
        this.locks = locks;
        this.executor = executor;
        this.lanes = lanes;
        this.functions = functions;
        this.ends = new MoveEnds(executor);
    }

    /** Runs a move. */
    ActionResult run(Seen source, SortedMap<NodeName, Target> targets, MoveSlots action) {
        Target target = targets.get(action.target().name());
        if (target == null || !target.ip().equals(action.target().ip())) {
            return new Rejected(action.target().name() + " is no longer at "
                    + action.target().ip());
        }
        return checked(source, target, action, seen -> locked(source, seen, action));
    }

    /** Reads the target's state, and runs {@code move} if the guards of source and target allow it. */
    private ActionResult checked(Seen source, Target target, MoveSlots action, Function<Seen, ActionResult> move) {
        return switch (executor.look(target)) {
            case Unseen unseen -> new Rejected(action.target().name() + ": " + unseen.reason());
            case Seen seen ->
                switch (Guards.checkBothEnds(action, source.now(), seen.now())) {
                    case Guards.No no -> new Rejected(no.reason());
                    case Guards.Done done -> new AlreadyDone();
                    case Guards.Go go -> move.apply(seen);
                };
        };
    }

    /** Locks source and target, and reads their state again, because another operator may have moved slots before the lock. */
    private ActionResult locked(Seen sourceBefore, Seen targetBefore, MoveSlots action) {
        try (MoveLock lock = locks.get()) {
            lock.take(sourceBefore, targetBefore);
            return executor.guarded(
                    sourceBefore.target(),
                    action,
                    source -> checked(
                            source, targetBefore.target(), action, target -> move(source, target, action, lock)));
        } catch (NoAnswer e) {
            return new Rejected("the check before the move failed: " + e.sentence());
        } catch (SlotMove.Stopped e) {
            return new Rejected("the check before the move failed: " + e.sentence());
        }
    }

    private ActionResult move(Seen source, Seen target, MoveSlots action, MoveLock lock) {
        return prepared(source, target, action, (check, obstacle) -> {
            if (action.method() == MoveSlots.Method.ATOMIC) {
                return obstacle.isPresent() ? new Rejected(obstacle.get()) : start(source, action, lock);
            }
            // An open slot has keys on both sides, so it is finished as far as that is possible.
            SlotSet slots = obstacle.isPresent() ? SlotMove.open(action.slots(), source, target) : action.slots();
            return run(new SlotMove(executor, lanes, lock, check, source, target), slots, obstacle);
        });
    }

    private ActionResult start(Seen source, MoveSlots action, MoveLock lock) {
        if (!lock.isUsable()) {
            return new Rejected(MoveLock.TOO_LATE);
        }
        ActionResult result = executor.migrate(source, action);
        if (result instanceof Unknown) {
            lock.keep();
        }
        return result;
    }

    /** Copies the functions. If the target can't take all data, {@code move} gets the reason. */
    private ActionResult prepared(
            Seen source, Seen target, MoveSlots action, BiFunction<MoveCheck, Optional<String>, ActionResult> move) {
        MoveCheck check;
        Optional<String> obstacle;
        try {
            check = new MoveCheck(ends.read(source), ends.read(target), action.limits());
            obstacle = check.obstacle(ends.databases(source)).or(() -> functions.copy(source, target));
        } catch (NoAnswer e) {
            return new Rejected("the check before the move failed: " + e.sentence());
        } catch (SlotMove.Stopped e) {
            return new Rejected("the check before the move failed: " + e.sentence());
        }
        return move.apply(check, obstacle);
    }

    private static ActionResult run(SlotMove move, SlotSet slots, Optional<String> obstacle) {
        try {
            move.run(slots);
        } catch (NoAnswer e) {
            return new Unknown(e.sentence());
        } catch (SlotMove.Stopped e) {
            return move.begun() ? new Unknown(e.sentence(), e.harm()) : new Rejected(e.sentence());
        }
        if (move.advanced()) {
            return new Applied();
        }
        return move.held()
                .or(() -> obstacle)
                .<ActionResult>map(Rejected::new)
                .orElseGet(() -> move.begun()
                        ? new Rejected("no key has moved, and the source does not count its open slots as empty")
                        : new AlreadyDone());
    }
}
