package com.gomomento.valkey.operator.core.plan.slots;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Decides which slots move if all weigh the same. Afterwards all holders that stay have the same number of slots, give or take one,
 * and the others have none. {@link WeighedMoves} decides if some slots weigh more.
 *
 * <p>No slot moves without need. A holder keeps what it has, up to its share, and the odd slots of an uneven division stay where
 * most slots are already. Large surpluses go to large shortages first. So a drain is spread over all that stay, and as many nodes
 * as possible work side by side.
 */
public final class SlotMoves {

    private SlotMoves() {}

    /**
     * A holder of slots.
     *
     * @param slots the slots that it has
     * @param stays whether it is to have a share
     */
    public record Holder(SlotSet slots, boolean stays) {}

    /**
     * Slots that go from one holder to another.
     *
     * @param from position of the source in the list of holders
     * @param to position of the target
     * @param slots 1 or more
     */
    public record Move(int from, int to, SlotSet slots) {}

    /**
     * Returns the moves, each pair of holders at most once. No two holders may have the same slot, and at least one must stay.
     */
    public static List<Move> plan(List<Holder> holders) {
        int[] balance = balance(holders);
        SlotSet[] rest = holders.stream().map(Holder::slots).toArray(SlotSet[]::new);
        List<Move> moves = new ArrayList<>();
        while (true) {
            int from = extreme(balance, true);
            int to = extreme(balance, false);
            if (balance[from] <= 0 || balance[to] >= 0) {
                return List.copyOf(moves);
            }
            int count = Math.min(balance[from], -balance[to]);
            SlotSet kept = rest[from].first(rest[from].size() - count);
            moves.add(new Move(from, to, rest[from].minus(kept)));
            rest[from] = kept;
            balance[from] -= count;
            balance[to] += count;
        }
    }

    /** Returns how many slots each holder has too many (above 0) or too few (below 0). The sum is 0. */
    private static int[] balance(List<Holder> holders) {
        List<Integer> stayers = new ArrayList<>();
        int total = 0;
        for (int i = 0; i < holders.size(); i++) {
            total += holders.get(i).slots().size();
            if (holders.get(i).stays()) {
                stayers.add(i);
            }
        }
        Check.that(!stayers.isEmpty(), "nobody stays to hold slots");
        stayers.sort(
                Comparator.comparingInt((Integer i) -> -holders.get(i).slots().size())
                        .thenComparing(i -> i));
        int share = total / stayers.size();
        int odd = total % stayers.size();
        int[] balance =
                holders.stream().mapToInt(holder -> holder.slots().size()).toArray();
        for (int rank = 0; rank < stayers.size(); rank++) {
            balance[stayers.get(rank)] -= share + (rank < odd ? 1 : 0);
        }
        return balance;
    }

    /** Returns the first position with the highest, or the lowest, balance. */
    private static int extreme(int[] balance, boolean highest) {
        int best = 0;
        for (int i = 1; i < balance.length; i++) {
            if (highest ? balance[i] > balance[best] : balance[i] < balance[best]) {
                best = i;
            }
        }
        return best;
    }
}
