package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.plan.KeySize;
import com.gomomento.valkey.operator.core.plan.MoveCheck;
import com.gomomento.valkey.operator.core.plan.MoveHarm;
import com.gomomento.valkey.operator.core.plan.MoveLimits;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Seen;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Moves slots key by key, as many as one call has time for. The steps are those of the cluster specification, with checks between:
 *
 * <ol>
 *   <li>Source: weigh the keys of each slot, in every database. A slot with a key that can't move is not opened.
 *   <li>Target: {@code SETSLOT IMPORTING}. Source: {@code SETSLOT MIGRATING}. From now on the source creates no keys in
 *       the slot, and redirects clients that ask for missing ones.
 *   <li>Source: {@code MIGRATE} in every database until no key is left.
 *   <li>Count what the target has got, and what the source still has in any database.
 *   <li>Target: {@code SETSLOT NODE}, which makes it the owner. Then the same on the source.
 * </ol>
 *
 * <p>No state is kept between calls. Each call reads from both servers which steps are done, and skips them.
 */
final class SlotMove {

    private static final Duration LONGEST_CALL = Duration.ofMillis(1500);
    private static final int SLOTS_AT_A_TIME = 64;

    /**
     * How many keys are weighed before slots are opened. A server lists a slot only from its beginning, so the further keys of a
     * fuller slot are weighed when their turn comes.
     */
    private static final int WEIGHED_AHEAD = 10_000;

    private final ValkeyCommands executor;
    private final Lanes lanes;
    private final MoveLock lock;
    private final MoveEnds ends;
    private final MoveCheck check;
    private final Seen source;
    private final Seen target;
    private final SlotKeys onSource;
    private final SlotKeys onTarget;
    private final long end = System.nanoTime() + LONGEST_CALL.toNanos();

    private boolean begun;
    private boolean advanced;

    /** Why the first slot that stays with the source does so. */
    private Optional<String> held = Optional.empty();

    /** Whether an open slot can't be finished. Then no further one is opened, because it might fare the same. */
    private boolean stuck;

    /**
     * Creates a move; {@link #run} starts it.
     *
     * @param lock holds both ends since before the caller looked at them
     * @param source the slots' owner, which the caller has just looked at
     * @param target the new owner, which the caller has just looked at
     */
    SlotMove(ValkeyCommands executor, Lanes lanes, MoveLock lock, MoveCheck check, Seen source, Seen target) {
        this.executor = executor;
        this.lanes = lanes;
        this.lock = lock;
        this.ends = new MoveEnds(executor);
        this.check = check;
        this.source = source;
        this.target = target;
        this.onSource = lanes.keysOf(source);
        this.onTarget = lanes.keysOf(target);
    }

    /** Thrown if a server refuses a command, or if the move must not go on. */
    static final class Stopped extends Exception {

        private static final long serialVersionUID = 1L;

        private final transient Optional<MoveHarm> harm;

        Stopped(String sentence) {
            super(sentence);
            this.harm = Optional.empty();
        }

        Stopped(MoveHarm harm) {
            super(harm.sentence());
            this.harm = Optional.of(harm);
        }

        /** What the move has done to clients, if it was stopped for that. */
        Optional<MoveHarm> harm() {
            return harm;
        }

        /** The reason for people, without credentials. */
        String sentence() {
            return String.valueOf(getMessage());
        }
    }

    /** True if something was changed or may have been. */
    boolean begun() {
        return begun;
    }

    /** True if a slot was opened or given away, or a key has moved. */
    boolean advanced() {
        return advanced;
    }

    /** Returns why some slot stays with the source. */
    Optional<String> held() {
        return held;
    }

    /** Returns those of these slots that are open between two servers, on either side. */
    static SlotSet open(SlotSet slots, Seen source, Seen target) {
        return slots.and(open(source.now(), target.now().id(), true)
                .plus(open(target.now(), source.now().id(), false)));
    }

    private static SlotSet open(Reachable node, NodeId peer, boolean outgoing) {
        return SlotSet.union(node.self().openSlots().stream()
                .filter(slot -> slot.outgoing() == outgoing && slot.peer().equals(peer))
                .map(slot -> SlotSet.of(slot.slot()))
                .toList());
    }

    /** Moves as many of {@code slots} as the time allows, the open ones first. */
    void run(SlotSet slots) throws NoAnswer, Stopped {
        SlotSet rest = slots.and(
                source.now().self().slots().plus(open(source.now(), target.now().id(), true)));
        if (rest.isEmpty()) {
            return;
        }
        KeySender sender = new KeySender(executor, onSource, check, source, target, this::isTimeLeft);
        SlotSet open = open(rest, source, target);
        SlotSet closed = rest.minus(open);
        while (!open.isEmpty() && goesOn()) {
            SlotSet some = open.first(SLOTS_AT_A_TIME);
            move(some, sender);
            open = open.minus(some);
        }
        while (!closed.isEmpty() && !stuck && goesOn()) {
            SlotSet some = next(closed);
            SlotSet movable = movable(some);
            if (!movable.isEmpty()) {
                advanced = true;
                move(movable, sender);
            }
            closed = closed.minus(some);
        }
    }

    private boolean isTimeLeft() {
        return System.nanoTime() < end;
    }

    /** A call that has neither achieved nor found anything goes on, or a slow server would never get anywhere. */
    private boolean goesOn() {
        return isTimeLeft() || (!advanced && held.isEmpty());
    }

    /** Returns the first of these slots, and as many more as can be weighed ahead. */
    private SlotSet next(SlotSet slots) throws NoAnswer, Stopped {
        SlotSet most = slots.first(SLOTS_AT_A_TIME);
        SortedMap<Integer, Long> totals = onSource.totals(most);
        long keys = 0;
        int count = 0;
        for (int slot : numbers(most)) {
            keys += totals.getOrDefault(slot, 0L);
            if (count > 0 && keys > WEIGHED_AHEAD) {
                break;
            }
            count++;
        }
        return most.first(count);
    }

    /** Returns those of these slots in which no key is seen that can't move. */
    private SlotSet movable(SlotSet slots) throws NoAnswer, Stopped {
        SlotSet movable = slots;
        for (int database : ends.databases(source)) {
            for (int slot : onSource.counts(database, numbers(slots)).keySet()) {
                List<SlotKeys.Weight> weights = onSource.weigh(onSource.list(slot, database, WEIGHED_AHEAD));
                Optional<String> refusal = check.lackOf(database)
                        .or(() -> weights.stream()
                                .flatMap(weight -> check.refusal(weight.size()).stream())
                                .findFirst());
                if (refusal.isPresent()) {
                    held = held.or(() -> refusal);
                    movable = movable.minus(SlotSet.of(slot));
                }
            }
        }
        return movable;
    }

    /**
     * Moves some slots.
     *
     * <p>As long as the source has a key, it serves that key. A copy of it at the target is left over from an
     * interrupted {@code MIGRATE} and is replaced.
     *
     * <p>A slot is only given away after the source has counted no keys in it, in any database. A source that learns of a new
     * owner would delete its remaining keys.
     */
    private void move(SlotSet slots, KeySender sender) throws NoAnswer, Stopped {
        SlotSet moving = slots.minus(target.now().self().slots());
        SlotSet importing = open(target.now(), source.now().id(), false);
        SlotSet migrating = open(source.now(), target.now().id(), true);
        MigratedKeys arrivals = new MigratedKeys(executor, source, target);
        begun = true;
        tell(target, setSlot(moving.minus(importing), "IMPORTING", source.now().id()));
        tell(source, setSlot(moving.minus(migrating), "MIGRATING", target.now().id()));
        // Until now, clients could still write the first key of a database.
        for (int database : ends.databases(source)) {
            for (int slot : onSource.counts(database, numbers(slots)).keySet()) {
                Optional<String> stays = check.lackOf(database);
                if (stays.isEmpty()) {
                    // After an interrupted call, the target may already own the slot. Then its copy of a key is the
                    // newer one.
                    stays = sender.drain(slot, database, moving.contains(slot), arrivals);
                }
                if (stays.isPresent() && !stuck) {
                    stuck = true;
                    held = stays;
                }
            }
        }
        Optional<MoveHarm> loss = arrivals.loss(onTarget);
        if (loss.isPresent()) {
            throw new Stopped(loss.get());
        }
        if (sender.sentAny() && !lock.isUsable()) {
            // A large key has taken long. The next call finds the slots empty, and assigns them.
            advanced = true;
            return;
        }
        SortedMap<Integer, Long> left = onSource.totals(slots);
        SlotSet empty = SlotSet.union(numbers(slots).stream()
                // The source does not count a slot that it knows to be the target's.
                .filter(slot -> left.containsKey(slot) ? left.get(slot) == 0 : !moving.contains(slot))
                .map(SlotSet::of)
                .toList());
        long stale = System.nanoTime() + MoveLimits.FRESH.toNanos();
        tell(target, setSlot(empty.and(moving), "NODE", target.now().id()));
        // An operator of an earlier release takes no lock, and may have moved the slots back while this one was held
        // up.
        // A source that is not told hears of the new owner through gossip, or from the next call.
        if (System.nanoTime() < stale) {
            tell(source, setSlot(empty, "NODE", target.now().id()));
        }
        advanced |= sender.sentAny() || !empty.isEmpty();
    }

    private static List<Integer> numbers(SlotSet slots) {
        List<Integer> numbers = new ArrayList<>();
        slots.ranges().forEach(range -> {
            for (int slot = range.first(); slot <= range.last(); slot++) {
                numbers.add(slot);
            }
        });
        return numbers;
    }

    private static List<List<String>> setSlot(SlotSet slots, String state, NodeId peer) {
        return numbers(slots).stream()
                .map(slot -> List.of("CLUSTER", "SETSLOT", Integer.toString(slot), state, peer.value()))
                .toList();
    }

    private void tell(Seen node, List<List<String>> commands) throws NoAnswer, Stopped {
        if (commands.isEmpty()) {
            return;
        }
        lock.check();
        try {
            for (Reply reply : lanes.ask(node, commands)) {
                texts(reply);
            }
        } catch (NoAnswer e) {
            lock.keep();
            throw e;
        }
    }

    /** Returns all values of a reply, also those of arrays within. */
    static List<String> texts(Reply reply) throws Stopped {
        return switch (reply) {
            case Reply.Text text -> List.of(text.value());
            case Reply.Items items -> {
                List<String> texts = new ArrayList<>();
                for (Reply item : items.items()) {
                    texts.addAll(texts(item));
                }
                yield texts;
            }
            case Reply.Refusal refusal -> throw new Stopped(refusal.words());
        };
    }

    /** Returns a reply that is a single value. */
    static String text(Reply reply) throws Stopped {
        return String.join(" ", texts(reply));
    }

    /** Returns a reply that is a number of 0 or more. */
    static long number(Reply reply) throws Stopped {
        String text = text(reply);
        try {
            return Math.max(0, Long.parseLong(text));
        } catch (NumberFormatException e) {
            throw new Stopped("a server answered \"" + KeySize.printable(text) + "\" instead of a number");
        }
    }
}
