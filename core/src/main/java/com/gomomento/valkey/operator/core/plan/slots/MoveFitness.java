package com.gomomento.valkey.operator.core.plan.slots;

import static com.gomomento.valkey.operator.core.plan.situation.WaitsUntil.waitsUntil;

import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.FreeDiskSpace;
import com.gomomento.valkey.operator.core.plan.situation.MemoryFit;
import com.gomomento.valkey.operator.core.plan.situation.OutsideClients;
import com.gomomento.valkey.operator.core.plan.situation.Shard;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.SlotHolder;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the disks and ports of two shards can take a move of slots between them. */
final class MoveFitness {

    private MoveFitness() {}

    /**
     * True if a move waits for the rolling update that brings the first volumes. Keys belong to their source until the move has ended. If a
     * source without a volume died meanwhile, the only copy of its newer keys would be on a volume that has never owned them.
     *
     * <p>Two moves go on, because the rolling update waits for them. One takes the slots of a second primary. The other spreads data that
     * does not fit into the smaller pods of the spec.
     */
    static boolean awaitsFirstVolumes(SlotHolder from, Situation situation) {
        return situation.inputs().volumes().awaitsFirstVolumes()
                && !from.isSecondPrimary()
                && !(from.stays() && MemoryFit.lack(situation).isPresent());
    }

    static boolean bothSyncEachWrite(LiveMember source, LiveMember target) {
        return source.syncsEachWrite() && target.syncsEachWrite();
    }

    /** Returns why a power cut could lose the keys that move. After a full sync, a file counts only once it has been rewritten. */
    static Optional<WaitsUntil> fileObstacle(LiveMember source, LiveMember target) {
        if (!bothSyncEachWrite(source, target)) {
            return waitsUntil("both ends sync each write to their volumes");
        }
        if (target.hasVolume() && !target.isOnDisk()) {
            return waitsUntil(target.name() + " has written its append-only file");
        }
        return Optional.empty();
    }

    /** True if a disk lacks space; tells users so. During a move, all servers of both shards sync each write, and exit if a write fails. */
    static boolean lacksDisk(Shard from, Shard to, long arrivingBytes, Situation situation, Draft draft) {
        Optional<WaitsUntil> obstacle = Stream.concat(
                        from.live().stream().flatMap(member -> FreeDiskSpace.obstacle(member, 0, situation).stream()),
                        to.live().stream()
                                .flatMap(member -> FreeDiskSpace.obstacle(member, arrivingBytes, situation).stream()))
                .findFirst();
        if (obstacle.isPresent()) {
            // A larger volume may need a rolling update.
            draft.resharding().waitForPods();
            draft.because(
                    Reason.Kind.BLOCKED,
                    "slots move from shard " + from.id().index() + " to shard "
                            + to.id().index(),
                    obstacle);
        }
        return obstacle.isPresent();
    }

    /** Returns what the target lacks to be reached by the source's clients. */
    static Optional<WaitsUntil> portObstacle(LiveMember source, LiveMember target, Situation situation, Draft draft) {
        Optional<WaitsUntil> obstacle = OutsideClients.obstacle(target, source, situation);
        if (obstacle.isPresent() && situation.isStuck()) {
            // Meanwhile, no server has to sync each write, and no drain has to wait.
            draft.resharding().waitForPods();
        }
        return obstacle;
    }

    /** True if the target can't read the source's keys yet. The rolling update that is under way mends that. */
    static boolean isTooOld(LiveMember target, LiveMember source) {
        return !Guards.canRead(target.report(), source.report());
    }
}
