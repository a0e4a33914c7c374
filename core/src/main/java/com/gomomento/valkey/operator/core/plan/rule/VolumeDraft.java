package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.volume.Volume;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the rules tell each other about volumes within one plan. */
public final class VolumeDraft {

    private final Set<ShardId> recovering = new HashSet<>();
    private final Map<String, SortedMap<String, String>> notes = new HashMap<>();
    private boolean inherits;
    private boolean moveWaits;
    private boolean roomKept;

    /** Notes that a shard's data is on its way back from a volume, or waits there. */
    public void recover(ShardId shard) {
        recovering.add(shard);
    }

    /** Notes that the cluster has yet to take over the volumes of a deleted one. */
    public void inherit() {
        inherits = true;
    }

    /** True if it is not known yet whether the cluster is a new one. */
    public boolean inherits() {
        return inherits;
    }

    /** True if a shard must get no empty member now. */
    public boolean recovers(ShardId shard) {
        return inherits || recovering.contains(shard);
    }

    /** True if some slots or keys are only on a volume. No rule may take them for lost. */
    public boolean recovers() {
        return inherits || !recovering.isEmpty();
    }

    /** RecoveryRule notes that a shard needs room to come back, so that MembershipRule and RollRule create no pod that would take it. */
    public void keepRoomFree() {
        roomKept = true;
    }

    /** Returns what a new empty pod waits for, as a clause. */
    public Optional<String> obstacleToNewPods() {
        return roomKept ? Optional.of("the shards that start from volumes have found room") : Optional.empty();
    }

    /** Notes that slots would move if both ends synced each write. */
    public void moveWaitsForFsync() {
        moveWaits = true;
    }

    public boolean doesMoveWaitForFsync() {
        return moveWaits;
    }

    /** Asks for an annotation on a volume. One rule writes them all, because each write needs the version that was seen. */
    public void note(Volume volume, String annotation, String value) {
        notes.computeIfAbsent(volume.name(), _ -> new TreeMap<>()).put(annotation, value);
    }

    /** Returns the annotations that were asked for. */
    public SortedMap<String, String> notes(Volume volume) {
        return new TreeMap<>(notes.getOrDefault(volume.name(), Collections.emptySortedMap()));
    }
}
