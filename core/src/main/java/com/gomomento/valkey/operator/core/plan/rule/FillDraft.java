package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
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
    private Optional<RestoreRequest> request = Optional.empty();

    /** ClaimRule notes that it is about to assign slots whose data is gone. RetireVolumesRule, FillRule, ClusterNoteRule and BackupHealth read it. */
    public void lose(SlotSet slots) {
        lost = lost.plus(slots);
    }

    public SlotSet lost() {
        return lost;
    }

    /** ClaimRule notes that a shard gets some of those slots once it is closed to clients. FillRule closes it. */
    public void close(ShardId shard) {
        claimants.add(shard);
    }

    public List<ShardId> claimants() {
        return claimants;
    }

    /** Sets what the status says of the last restore or import. Planner begins with the published value, and RestoreRequestRule and FillRule change it. ClusterNoteRule and the status read it. */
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

    /** True if the status will say that the whole cluster is closed, so that lost keys are no loss. */
    public boolean replacesAllKeys() {
        return next.filter(Fill::replacesAllKeys).isPresent();
    }

    /** Returns the highest number that the attempt of a mover has had. */
    public int attempts() {
        return Math.max(
                next.map(fill -> fill.attempt().number()).orElse(0),
                request.map(asked -> asked.attempt().number()).orElse(0));
    }

    /** Sets {@code status.restoreRequest}. Planner begins with the published value, and RestoreRequestRule changes it. */
    public void publishRequest(Optional<RestoreRequest> other) {
        request = other;
    }

    public Optional<RestoreRequest> request() {
        return request;
    }
}
