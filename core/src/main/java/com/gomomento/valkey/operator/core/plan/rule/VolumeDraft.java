package com.gomomento.valkey.operator.core.plan.rule;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import com.gomomento.valkey.operator.core.volume.UnusedVolume;
import com.gomomento.valkey.operator.core.volume.Volume;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the rules tell each other about volumes within one plan. */
public final class VolumeDraft {

    private final Set<ShardId> recovering = new HashSet<>();
    private final Map<String, SortedMap<String, String>> notes = new HashMap<>();
    private final List<UnusedVolume> kept = new ArrayList<>();
    private boolean inherits;
    private boolean moveWaits;
    private boolean roomKept;

    /** RecoveryRule notes that a shard's data is loading from a volume, or waits there. Rules that create members, promote, or assign slots read it. */
    public void recover(ShardId shard) {
        recovering.add(shard);
    }

    /** InheritanceRule notes that the cluster has yet to take over a deleted cluster's volumes. All shards then count as recovering, and FillRule waits. */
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

    /** Returns what a new empty pod waits for. */
    public Optional<WaitsUntil> obstacleToNewPods() {
        return roomKept ? waitsUntil("the shards that start from volumes have found room") : Optional.empty();
    }

    /** RebalanceRule notes that slots would move if both ends synced each write. AppendOnlyFileRule then sets that. */
    public void moveWaitsForFsync() {
        moveWaits = true;
    }

    public boolean doesMoveWaitForFsync() {
        return moveWaits;
    }

    /** RetireVolumesRule notes that an unused volume stays. NextStatus lists it. */
    public void keep(UnusedVolume volume) {
        kept.add(volume);
    }

    public List<UnusedVolume> kept() {
        return List.copyOf(kept);
    }

    /** Any rule before VolumeNotesRule may ask for an annotation. That rule writes them all, because each write needs the version that was seen. */
    public void note(Volume volume, String annotation, String value) {
        notes.computeIfAbsent(volume.name(), _ -> new TreeMap<>()).put(annotation, value);
    }

    /** Returns the annotations that were asked for. */
    public SortedMap<String, String> notes(Volume volume) {
        return new TreeMap<>(notes.getOrDefault(volume.name(), Collections.emptySortedMap()));
    }
}
