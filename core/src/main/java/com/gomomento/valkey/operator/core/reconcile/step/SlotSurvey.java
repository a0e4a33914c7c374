package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Asks servers how much data their slots hold. The answer has a line for each slot, so it is asked for once, when slots are uneven
 * by number. That is so when shards come or go, and after an earlier resharding by memory.
 */
public final class SlotSurvey {

    /**
     * Slot sizes are asked for only if a server uses this much memory. An empty server uses 3 MiB, and 10 MiB more if it has replicas.
     */
    private static final long WORTH_ASKING = 16 << 20;

    private SlotSurvey() {}

    /** Returns the ledger with the sizes of all slots whose owners were asked just now. */
    public static Ledger ask(
            ValkeyPort valkey,
            SortedMap<NodeName, ValkeyPort.Target> targets,
            SortedMap<NodeName, NodeReport> reports,
            Optional<ClusterSpec> spec,
            Ledger ledger) {
        SortedMap<NodeName, Reachable> owners = Observations.answering(reports);
        owners.keySet().retainAll(targets.keySet());
        owners.values().removeIf(server -> server.self().slots().isEmpty());
        boolean worthAsking =
                owners.values().stream().anyMatch(owner -> owner.memory().usedBytes() >= WORTH_ASKING);
        if (spec.isEmpty()
                || !worthAsking
                || isEven(owners.firstEntry().getValue(), spec.get().shards())) {
            return ledger;
        }
        int shards = spec.get().shards();
        SlotSizes known = ledger.moving()
                .filter(moving -> moving.shards() == shards)
                .map(Ledger.Moving::sizes)
                .orElse(SlotSizes.UNKNOWN);
        owners.values().removeIf(owner -> known.knows(owner.self().slots()));
        if (owners.isEmpty()) {
            return ledger;
        }
        List<ValkeyPort.Target> asked = targets.values().stream()
                .filter(target -> owners.containsKey(target.name()))
                .toList();
        SlotSizes told = valkey.slotSizes(asked).values().stream().reduce(SlotSizes.UNKNOWN, SlotSizes::or);
        return told.isEmpty() ? ledger : ledger.withSlotSizes(shards, told);
    }

    /**
     * Returns the ledger of a step without its sizes, if the step's plan would begin a resharding with sizes from an earlier step. Somebody
     * else has then moved slots. If that is an operator with other sizes, the two would undo each other's moves for ever.
     */
    public static Optional<Ledger> withoutOldSizes(Ledger before, Ledger planned) {
        return before.moving()
                .filter(old -> old.slots() == 0 && !old.sizes().isEmpty())
                .flatMap(old -> planned.moving().filter(next -> next.shards() == old.shards() && next.slots() > 0))
                // Sizes count only for the number of shards for which they were asked.
                .map(_ -> before.withSlotSizes(0, SlotSizes.UNKNOWN));
    }

    /** True if in the view of {@code owner} as many nodes as there are to be shards have equally many slots. */
    private static boolean isEven(Reachable owner, int shards) {
        List<Integer> sizes = owner.view().all().stream()
                .map(MemberBelief::slots)
                .filter(slots -> !slots.isEmpty())
                .map(SlotSet::size)
                .sorted()
                .toList();
        return sizes.size() == shards && sizes.getLast() - sizes.getFirst() <= 1;
    }
}
