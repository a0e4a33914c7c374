package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.FreeDiskSpace;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.Rewrites;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Gap: a server syncs or rewrites its append-only file at other times than it should.
 *
 * <p>Action: set its directives. While slots move or a mover fills its shard, it syncs each write: otherwise a power cut could lose a key
 * that the giver has deleted and the taker has not synced. A rewrite that the server has no memory for is put off, and ResizeRule makes room.
 *
 * <p>Evidence: what the server reports. It begins to sync each write only if its volume has room.
 *
 * <p>Guard: the node id.
 *
 * <p>Invariants: S20, S29.
 */
public final class AppendOnlyFileRule implements Rule.Repair {

    @Override
    public void apply(Situation situation, Draft draft) {
        boolean moves =
                situation.slotsMove() || draft.movesSlots() || draft.volumes().doesMoveWaitForFsync();
        for (Member member : situation.live()) {
            if (!member.hasVolume() || member.outlivesPod()) {
                continue;
            }
            SortedMap<String, String> told = member.answer().orElseThrow().directives();
            SortedMap<String, String> wanted = new TreeMap<>();
            wanted.put(
                    VolumeDirectives.FSYNC,
                    fsync(member, moves, situation, draft).directive());
            wanted.put(VolumeDirectives.REWRITE_FROM, Long.toString(rewriteFrom(member, told, situation)));
            wanted.entrySet()
                    .removeIf(entry -> entry.getValue().equals(told.getOrDefault(entry.getKey(), entry.getValue())));
            wanted.keySet().removeAll(situation.spec().server().directives().keySet());
            if (member.appendOnlyFile().isEmpty() && situation.spec().storage().isPresent() && isSettled(member)) {
                // Somebody has turned it off by hand, and the volume grows older without a sign.
                wanted.put("appendonly", "yes");
            }
            if (!wanted.isEmpty()) {
                draft.act(new ValkeyAction.SetDirectives(member.name(), member.liveId(), wanted));
            }
        }
    }

    /** A server that syncs each write exits on the first that fails, where another only refuses writes. So it needs room to begin with that. */
    private static Storage.Fsync fsync(Member member, boolean moves, Situation situation, Draft draft) {
        Optional<String> lack = FreeDiskSpace.obstacle(member, 0, situation);
        boolean begun = Filling.closes(member, situation)
                || situation.shardOf(member).live().stream()
                        .anyMatch(mate -> situation.cluster().moving().contains(mate.liveId()));
        if (!begun && fsync(situation) == Storage.Fsync.EVERY_SECOND) {
            // RebalanceRule says why it begins no move with this shard.
            return moves && lack.isEmpty() ? Storage.Fsync.ALWAYS : Storage.Fsync.EVERY_SECOND;
        }
        // Open slots keep a rolling update from bringing larger volumes, so only a disk that fails holds them up.
        if (lack.isEmpty() || member.syncsEachWrite() || (begun && !FreeDiskSpace.isFailing(member, situation))) {
            return Storage.Fsync.ALWAYS;
        }
        draft.because(Reason.Kind.BLOCKED, "pod " + member.name() + " begins to sync each write", lack);
        return Storage.Fsync.EVERY_SECOND;
    }

    /** A replica turns its append-only file off by itself during a full sync. */
    private static boolean isSettled(Member member) {
        return member.ownsSlots() || member.inSync();
    }

    /** Returns the setting of the spec. While volumes are being removed, the spec has none. */
    static Storage.Fsync fsync(Situation situation) {
        return situation.spec().storage().map(Storage::fsync).orElse(Storage.Fsync.EVERY_SECOND);
    }

    /** Returns from which size the file is rewritten. If no operator opens the gate, half of the volume is the limit, because a full one is worse. */
    private static long rewriteFrom(Member member, SortedMap<String, String> told, Situation situation) {
        long usual = VolumeDirectives.USUAL_REWRITE_FROM;
        boolean closed = !told.getOrDefault(VolumeDirectives.REWRITE_FROM, "").equals(Long.toString(usual));
        long needed = FullSyncMemory.neededForRewrite(member, situation);
        // Without a rewrite that waits, the gate opens only with memory to spare. Otherwise it would follow every
        // change of the load.
        boolean putOff = FullSyncMemory.lacks(
                closed && !Rewrites.isDue(member) ? FullSyncMemory.generous(needed, member) : needed,
                member,
                situation);
        return putOff
                ? Math.max(
                        usual,
                        situation
                                        .cluster()
                                        .volumes()
                                        .of(member)
                                        .map(Volume::capacityBytes)
                                        .orElse(0L)
                                / 2)
                : usual;
    }
}
