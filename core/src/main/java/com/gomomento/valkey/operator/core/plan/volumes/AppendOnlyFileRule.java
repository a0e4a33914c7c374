package com.gomomento.valkey.operator.core.plan.volumes;

import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.situation.Filling;
import com.gomomento.valkey.operator.core.plan.situation.FreeDiskSpace;
import com.gomomento.valkey.operator.core.plan.situation.FullSyncMemory;
import com.gomomento.valkey.operator.core.plan.situation.Rewrites;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.plan.situation.WaitsUntil;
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
 * that the source has deleted and the target has not synced. The mover of a restore may sync in batches instead, for as long as it
 * runs. A rewrite is put off during a restore, and until ResizeRule has raised a limit of memory that is too low for it.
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
        for (LiveMember member : situation.live()) {
            if (!member.hasVolume() || member.outlivesPod()) {
                continue;
            }
            SortedMap<String, String> told = member.report().directives();
            SortedMap<String, String> wanted = new TreeMap<>();
            if (!isSyncedByMover(member, situation)) {
                wanted.put(
                        VolumeDirectives.FSYNC,
                        fsync(member, moves, situation, draft).directive());
            }
            wanted.put(VolumeDirectives.REWRITE_FROM, Long.toString(rewriteFrom(member, told, situation)));
            wanted.entrySet()
                    .removeIf(entry -> entry.getValue().equals(told.getOrDefault(entry.getKey(), entry.getValue())));
            wanted.keySet().removeAll(situation.spec().server().directives().keySet());
            if (member.appendOnlyFile().isEmpty() && situation.spec().storage().isPresent() && isSettled(member)) {
                // Somebody has turned appendonly off by hand, so the data on the volume goes stale unnoticed.
                wanted.put("appendonly", "yes");
            }
            if (!wanted.isEmpty()) {
                draft.act(new ValkeyAction.SetDirectives(member.name(), member.id(), wanted));
            }
        }
    }

    private static boolean isSyncedByMover(LiveMember member, Situation situation) {
        return restore(member, situation).filter(Fill::needsMover).isPresent()
                && VolumeDirectives.FSYNC_BY_MOVER.equals(
                        member.report().directives().get(VolumeDirectives.FSYNC));
    }

    private static Optional<Fill> restore(Member member, Situation situation) {
        return Filling.of(situation).filter(fill -> fill.user() == MoverUser.RESTORE && fill.closes(member.shard()));
    }

    /** With {@code appendfsync always}, a failed write ends the server instead of only stopping writes. So that setting needs free disk space. */
    private static Storage.Fsync fsync(LiveMember member, boolean moves, Situation situation, Draft draft) {
        Optional<WaitsUntil> lack = FreeDiskSpace.obstacle(member, 0, situation);
        boolean begun = Filling.closes(member, situation)
                || situation.shardOf(member).live().stream()
                        .anyMatch(mate -> situation.cluster().moving().contains(mate.id()));
        if (!begun && fsync(situation) == Storage.Fsync.EVERY_SECOND) {
            // RebalanceRule says why it begins no move with this shard.
            return moves && lack.isEmpty() ? Storage.Fsync.ALWAYS : Storage.Fsync.EVERY_SECOND;
        }
        // No rolling update can bring larger volumes while slots are open, so only a failing disk delays their move.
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

    /** Returns the file size from which a rewrite starts. A rewrite that is put off starts at half the volume, because a full volume is worse. */
    private static long rewriteFrom(LiveMember member, SortedMap<String, String> told, Situation situation) {
        long usual = VolumeDirectives.USUAL_REWRITE_FROM;
        boolean closed = !told.getOrDefault(VolumeDirectives.REWRITE_FROM, "").equals(Long.toString(usual));
        long needed = FullSyncMemory.neededForRewrite(member, situation);
        // If no rewrite is due, the usual threshold comes back only when there is memory to spare. Otherwise the
        // threshold would follow every change of the load.
        boolean putOff =
                restore(member, situation).filter(fill -> !fill.isStandingBy()).isPresent()
                        || FullSyncMemory.lacks(
                                closed && !Rewrites.isDue(member) ? FullSyncMemory.generous(needed, member) : needed,
                                member,
                                situation);
        Optional<Volume> volume = situation.volumes().of(member);
        long half = volume.map(Volume::capacityBytes).orElse(0L) / 2;
        return putOff ? Math.max(usual, half) : usual;
    }
}
