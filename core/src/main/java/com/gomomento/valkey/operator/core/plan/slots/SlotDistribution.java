package com.gomomento.valkey.operator.core.plan.slots;

import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.SlotHolder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * How slots are to be shared out. Each counts as much as its data takes up, and a little more, so that shards with little data get
 * equally many slots.
 *
 * @param moves what has to move, each pair of holders at most once
 * @param sizes data in each slot; unknown if all count the same
 */
record SlotDistribution(List<SlotMoves.Move> moves, SlotSizes sizes) {

    /** What a slot counts beside its data. All slots of a cluster together count 4 MiB, less than any data that is worth weighing. */
    private static final long SLOT_BYTES = 256;

    /** Data may differ by this part of an average shard's before slots move for that alone. */
    private static final int TOLERATED_PART = 5;

    static SlotDistribution of(List<SlotHolder> holders, Situation situation) {
        List<SlotMoves.Holder> shares = holders.stream()
                .map(holder -> new SlotMoves.Holder(holder.slots(), holder.stays()))
                .toList();
        Optional<Ledger.Moving> known = situation
                .ledger()
                .moving()
                .filter(moving -> moving.shards() == situation.spec().shards());
        SlotSizes sizes = known.map(Ledger.Moving::sizes).orElse(SlotSizes.UNKNOWN);
        // A server that evicts is full whatever slots it has, so its memory does not tell what they need.
        boolean evicts = MemoryFit.evicts(situation.spec().resolved())
                || MemoryFit.evictsWhatExpires(situation.spec().resolved());
        if (sizes.isEmpty() || evicts) {
            return new SlotDistribution(SlotMoves.plan(shares), SlotSizes.UNKNOWN);
        }
        boolean begun = known.filter(moving -> moving.slots() > 0).isPresent();
        boolean settled = !begun && isEven(shares, sizes);
        return new SlotDistribution(settled ? List.of() : WeighedMoves.plan(shares, weights(sizes)), sizes);
    }

    /**
     * Returns only the moves that leave each shard with one primary. A second primary gives its slots to its shard's owner. During a
     * restore all shards are closed to clients, so the shard with the fewest slots gets them instead, because it has the most room.
     */
    static SlotDistribution ofSecondPrimaries(List<SlotHolder> holders, boolean restoring) {
        List<ShardId> shards =
                holders.stream().map(holder -> holder.shard().id()).toList();
        Optional<Integer> emptiest = IntStream.range(0, holders.size())
                .boxed()
                .filter(at -> restoring && holders.get(at).stays())
                .min(Comparator.comparingInt(at -> holders.get(at).slots().size()));
        List<SlotMoves.Move> moves = new ArrayList<>();
        for (int from = 0; from < holders.size(); from++) {
            int owner = shards.indexOf(shards.get(from));
            SlotSet slots = holders.get(from).slots();
            if (from != owner && !slots.isEmpty()) {
                moves.add(new SlotMoves.Move(from, emptiest.orElse(owner), slots));
            }
        }
        return new SlotDistribution(moves, SlotSizes.UNKNOWN);
    }

    /**
     * True if the shards are even enough that no new resharding begins. Memory use drifts with each write, so shards with equally many slots
     * stay as they are. After a restart of the operator, this tells whether an earlier resharding was finished.
     */
    private static boolean isEven(List<SlotMoves.Holder> shares, SlotSizes sizes) {
        if (shares.stream().anyMatch(share -> share.stays() == share.slots().isEmpty())) {
            return false;
        }
        List<SlotSet> stayers = shares.stream()
                .filter(SlotMoves.Holder::stays)
                .map(SlotMoves.Holder::slots)
                .toList();
        // An owner that does not answer may have the heaviest slots.
        if (SlotMoves.plan(shares).isEmpty() || !stayers.stream().allMatch(sizes::knows)) {
            return true;
        }
        long data = stayers.stream().mapToLong(sizes::bytes).sum() / stayers.size();
        long share = data + SLOT_BYTES * SlotSet.COUNT / stayers.size();
        return stayers.stream()
                .allMatch(slots -> Math.abs(sizes.bytes(slots) + SLOT_BYTES * slots.size() - share)
                        <= Math.max(SLOT_BYTES, data / TOLERATED_PART));
    }

    /** Returns what each slot counts. One of unknown size counts as much as an average one. */
    private static IntToLongFunction weights(SlotSizes sizes) {
        long known = IntStream.range(0, SlotSet.COUNT).filter(sizes::knows).count();
        long average = sizes.bytes(SlotSet.ALL) / Math.max(1, known);
        return slot -> SLOT_BYTES + (sizes.knows(slot) ? sizes.bytes(slot) : average);
    }

    /** Returns how many bytes some slots of an owner take up there; 0 if it does not answer. */
    long bytes(SlotSet slots, SlotHolder owner) {
        Optional<Reachable> answer = owner.member().filter(Member::ownsSlots).flatMap(Member::answer);
        if (answer.isEmpty()) {
            return 0;
        }
        SlotSet all = answer.get().self().slots();
        long data = sizes.bytes(all);
        long used = answer.get().memory().usedBytes();
        // Keys take up more than their sizes say, but at most about twice as much. The rest tells nothing about single
        // slots.
        long ofKeys = Math.min(used, 2 * data);
        return (long) ((double) ofKeys * sizes.bytes(slots) / Math.max(1, data)
                + (double) (used - ofKeys) * slots.size() / all.size());
    }

    /** Returns the first of some slots, at least one, as long as they take up {@code most} bytes at most. */
    SlotSet first(SlotSet slots, SlotHolder owner, long most) {
        int fits = 1;
        int tooMany = slots.size() + 1;
        while (tooMany - fits > 1) {
            int count = (fits + tooMany) / 2;
            if (bytes(slots.first(count), owner) <= most) {
                fits = count;
            } else {
                tooMany = count;
            }
        }
        return slots.first(fits);
    }
}
