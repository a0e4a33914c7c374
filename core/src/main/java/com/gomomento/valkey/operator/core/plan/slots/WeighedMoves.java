package com.gomomento.valkey.operator.core.plan.slots;

import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.slots.SlotMoves.Holder;
import com.gomomento.valkey.operator.core.plan.slots.SlotMoves.Move;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Decides which slots move if some weigh more than others. Afterwards all holders that stay have the same weight, as far as whole
 * slots allow, and one slot at least. The others have none.
 *
 * <p>Works on a copy of the holders. Again and again the heaviest gives to the lightest, until no slot would make the two more
 * equal. It gives neighbouring slots where it can: clients keep a list of ranges, and each gap makes it longer. Of all that fit it
 * gives the fewest.
 *
 * <p>Each step lessens the sum of the squared weights, so the steps come to an end, and so does a plan that is made anew after each
 * move.
 */
public final class WeighedMoves {

    /** A slot that weighs more than a share divided by this is placed before all others, because later it would fit nowhere. */
    private static final int HOT = 8;

    private final List<Holder> holders;
    private final IntToLongFunction weights;
    private final List<List<Integer>> slots = new ArrayList<>();
    private final long[] loads;
    private final List<Integer> stayers;
    private final long share;

    /** The weight of an average slot. Smaller differences are not worth a move. */
    private final long average;

    private WeighedMoves(List<Holder> holders, IntToLongFunction weights) {
        this.holders = holders;
        this.weights = weights;
        this.loads = new long[holders.size()];
        this.stayers = IntStream.range(0, holders.size())
                .filter(i -> holders.get(i).stays())
                .boxed()
                .toList();
        long total = 0;
        int count = 0;
        for (int i = 0; i < loads.length; i++) {
            slots.add(slots(holders.get(i).slots()));
            loads[i] = weigh(slots.get(i));
            total += loads[i];
            count += slots.get(i).size();
        }
        this.share = total / stayers.size();
        this.average = total / Math.max(1, count);
    }

    /**
     * Returns the moves, the heaviest first, each pair of holders at most once. No two holders may have the same slot, and at least
     * one must stay.
     *
     * @param weights weight of each slot, 1 or more
     */
    public static List<Move> plan(List<Holder> holders, IntToLongFunction weights) {
        WeighedMoves plan = new WeighedMoves(holders, weights);
        plan.placeHotSlots();
        boolean more = true;
        while (more) {
            more = plan.step();
        }
        return plan.moves();
    }

    private static List<Integer> slots(SlotSet set) {
        List<Integer> slots = new ArrayList<>(set.size());
        for (SlotRange range : set.ranges()) {
            for (int slot = range.first(); slot <= range.last(); slot++) {
                slots.add(slot);
            }
        }
        return slots;
    }

    private long weigh(List<Integer> some) {
        return some.stream().mapToLong(weights::applyAsLong).sum();
    }

    private void placeHotSlots() {
        record Hot(int slot, int holder) {}
        List<Hot> hot = new ArrayList<>();
        for (int i = 0; i < loads.length; i++) {
            if (!holders.get(i).stays()) {
                for (int slot : slots.get(i)) {
                    if (weights.applyAsLong(slot) > share / HOT) {
                        hot.add(new Hot(slot, i));
                    }
                }
            }
        }
        hot.sort(Comparator.comparingLong((Hot each) -> -weights.applyAsLong(each.slot())));
        hot.forEach(each -> give(each.holder(), lightest(), List.of(each.slot())));
    }

    /** Moves slots from one holder to the lightest. Returns false if no move improves the balance. */
    private boolean step() {
        int to = lightest();
        List<Integer> givers = IntStream.range(0, loads.length)
                .filter(i -> i != to && !slots.get(i).isEmpty())
                .boxed()
                .sorted(Comparator.comparing((Integer i) -> holders.get(i).stays())
                        .thenComparingLong(i -> -loads[i]))
                .toList();
        for (int from : givers) {
            List<Integer> piece = piece(from, to);
            if (!piece.isEmpty()) {
                give(from, to, piece);
                return true;
            }
        }
        return false;
    }

    private int lightest() {
        return stayers.stream().min(Comparator.comparingLong(i -> loads[i])).orElseThrow();
    }

    private void give(int from, int to, List<Integer> piece) {
        long weight = weigh(piece);
        slots.get(from).removeAll(new HashSet<>(piece));
        slots.get(to).addAll(piece);
        slots.get(to).sort(Comparator.naturalOrder());
        loads[from] -= weight;
        loads[to] += weight;
    }

    /** Returns the slots that one holder gives to the lightest. Empty if that would not make the two more equal. */
    private List<Integer> piece(int from, int to) {
        boolean stays = holders.get(from).stays();
        long difference = loads[from] - loads[to];
        if (stays && difference <= average && !slots.get(to).isEmpty()) {
            return List.of();
        }
        long surplus = stays ? loads[from] - share : loads[from];
        long amount = Math.min(surplus, share - loads[to]);
        // If one slot outweighs a share, the other holders get less than a share. They should still be equal.
        List<Integer> run = run(slots.get(from), amount > 0 || !stays ? amount : difference / 2, stays);
        if (!run.isEmpty()) {
            return run;
        }
        Comparator<Integer> byWeight = Comparator.comparingLong(weights::applyAsLong);
        return stays
                ? slots.get(from).stream()
                        .min(byWeight)
                        .filter(slot -> weights.applyAsLong(slot) < difference
                                && slots.get(from).size() > 1)
                        .stream()
                        .toList()
                : slots.get(from).stream().max(byWeight).stream().toList();
    }

    /**
     * Returns neighbours among {@code some} that weigh {@code most} at most: the fewest of those that come as close to it as an
     * average slot, else the heaviest.
     *
     * @param leaveOne whether one slot has to stay
     */
    private List<Integer> run(List<Integer> some, long most, boolean leaveOne) {
        int longest = some.size() - (leaveOne ? 1 : 0);
        int bestFirst = 0;
        int bestEnd = 0;
        long bestWeight = 0;
        int first = some.size();
        long weight = 0;
        for (int end = some.size(); end > 0; end--) {
            while (first > 0 && end - first < longest && weight + weights.applyAsLong(some.get(first - 1)) <= most) {
                first--;
                weight += weights.applyAsLong(some.get(first));
            }
            boolean bothAreClose = Math.min(weight, bestWeight) >= most - average;
            boolean better = bothAreClose ? end - first < bestEnd - bestFirst : weight > bestWeight;
            if (better && end > first) {
                bestFirst = first;
                bestEnd = end;
                bestWeight = weight;
            }
            if (first < end) {
                weight -= weights.applyAsLong(some.get(end - 1));
            } else {
                first = end - 1;
            }
        }
        return List.copyOf(some.subList(bestFirst, bestEnd));
    }

    private List<Move> moves() {
        List<Move> moves = new ArrayList<>();
        for (int to : stayers) {
            SlotSet gained = set(slots.get(to)).minus(holders.get(to).slots());
            for (int from = 0; from < loads.length && !gained.isEmpty(); from++) {
                SlotSet given = gained.and(holders.get(from).slots());
                if (!given.isEmpty()) {
                    moves.add(new Move(from, to, given));
                }
            }
        }
        moves.sort(Comparator.comparingLong((Move move) -> -weigh(slots(move.slots()))));
        return List.copyOf(moves);
    }

    private static SlotSet set(List<Integer> slots) {
        return SlotSet.of(slots.stream().map(slot -> new SlotRange(slot, slot)).toList());
    }
}
