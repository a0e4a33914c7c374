package com.gomomento.valkey.operator.core.plan.backup;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.Hibernation;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.time.Duration;
import java.util.Optional;

/** Says whether a backup may begin now. It must not get in the way of anything else that the cluster needs. */
final class BackupStart {
    /** How long a backup waits for the memory of a slow upload; a resize takes seconds. After that, the memory for a full sync is enough. */
    private static final Duration WAIT_FOR_MEMORY = Duration.ofSeconds(30);

    private BackupStart() {}

    /** Returns what a backup waits for. {@code busy} says that this step changes the cluster. */
    static Optional<WaitsUntil> obstacle(Backup backup, Situation situation, boolean busy) {
        return obstacle(situation, busy).or(() -> {
            MoverShards shards = MoverShards.of(SlotSet.ALL, situation).orElseThrow();
            return shards.sources().stream()
                    .flatMap(source -> lackOfMemory(source, backup, situation).stream())
                    .findFirst()
                    .or(() -> shards.withoutUser(situation)
                            .map(member -> new WaitsUntil("pod " + member.name() + " has the mover's user")));
        });
    }

    /** Returns what any backup would wait for, apart from what the operator prepares once the ValkeyBackup exists. */
    static Optional<WaitsUntil> obstacle(Situation situation, boolean busy) {
        if (situation.spec().backup().isEmpty()) {
            return waitsUntil("the ValkeyCluster has spec.backup.store");
        }
        if (Filling.of(situation).isPresent()) {
            return waitsUntil("the " + Filling.of(situation).get().user().purpose() + " is over");
        }
        if (Hibernation.holds(situation)) {
            return waitsUntil("spec.hibernate is false");
        }
        Optional<MoverShards> shards = MoverShards.of(SlotSet.ALL, situation);
        if (shards.isEmpty() || !situation.hasBeenActive()) {
            return waitsUntil(BackupWords.served(situation));
        }
        if (busy || QuotaRoom.isNeeded(situation)) {
            return waitsUntil("the change of the cluster is over");
        }
        return shards.get().sources().stream()
                .filter(source -> isNeededForSync(source, situation))
                .findFirst()
                .map(source ->
                        new WaitsUntil("the new pod of shard " + source.shard().index() + " is in sync"));
    }

    private static Optional<WaitsUntil> lackOfMemory(LiveMember source, Backup backup, Situation situation) {
        boolean mayGrow = backup.createdAt().plus(WAIT_FOR_MEMORY).isAfter(situation.now());
        long needed =
                mayGrow ? FullSyncMemory.neededForBackup(source, situation) : FullSyncMemory.needed(source, situation);
        return needed > FullSyncMemory.limit(source).orElse(Long.MAX_VALUE)
                ? waitsUntil("pod " + source.name() + " has the memory for a snapshot under the present load"
                        + (mayGrow ? "" : "; raise resources.memory, or lower maxmemory"))
                : Optional.empty();
    }

    /** True if another member waits for a full sync from this one. A server forks for only one reader at a time. */
    static boolean isNeededForSync(Member source, Situation situation) {
        return source.ownsSlots()
                && situation.shardOf(source).standing().stream()
                        .anyMatch(mate -> !mate.is(source)
                                && !mate.inSync()
                                && !mate.outlivesPod()
                                && (mate.live() || mate.loads()));
    }
}
