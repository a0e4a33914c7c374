package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The part of a {@link Draft} that is about slots without data, and about filling them. */
public final class FillDraft {
    private final List<ShardId> claimants = new ArrayList<>();
    private SlotSet lost = SlotSet.EMPTY;
    private Optional<Fill> next = Optional.empty();

    /** Notes that these slots have no owner and no data, and are about to be claimed. */
    public void lose(SlotSet slots) {
        lost = lost.plus(slots);
    }

    public SlotSet lost() {
        return lost;
    }

    /** Notes that a shard gets some of those slots, as soon as it is closed to clients. */
    public void close(ShardId shard) {
        claimants.add(shard);
    }

    public List<ShardId> claimants() {
        return claimants;
    }

    /** Sets what the status says of the last restore or import. */
    public void publish(Optional<Fill> fill) {
        next = fill;
    }

    public Optional<Fill> next() {
        return next;
    }

    /** True if the status will say that the first data of a new cluster has not all arrived. */
    public boolean isBootstrapping() {
        return next.filter(Fill::isBootstrapping).isPresent();
    }
}
