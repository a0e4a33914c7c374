package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells whether a server's volume can take more. A failed write ends a replica, and any server that syncs each write. */
public final class FreeDiskSpace {

    /** File systems keep some room for themselves. */
    private static final int USABLE_PERCENT = 90;

    /** A server whose rewrites keep failing tries again after this time at the latest. */
    private static final Duration NEXT_REWRITE = Duration.ofHours(1);

    private FreeDiskSpace() {}

    /** Returns what a live member waits for before it syncs each write and gets this many more bytes. */
    public static Optional<WaitsUntil> obstacle(LiveMember member, long moreBytes, Situation situation) {
        boolean lacksRoom = isFailing(member, situation) || rewriteMayNotFit(member, moreBytes, situation);
        return lacksRoom ? awaitedRoom(member, situation) : Optional.empty();
    }

    /** Returns what a live replica waits for before it becomes the primary as planned. It must not be worse off than the primary. */
    public static Optional<WaitsUntil> obstacleToLead(LiveMember heir, LiveMember owner, Situation situation) {
        boolean worseOff = isUnfitToLead(heir, situation) && !isUnfitToLead(owner, situation);
        return worseOff ? awaitedRoom(heir, situation) : Optional.empty();
    }

    /** Returns what a new pod of a shard waits for, if {@code spec.storage.size} was lowered below the size of the data. */
    public static Optional<WaitsUntil> obstacleToCopy(Shard shard, Situation situation) {
        Optional<Storage> storage = situation.spec().storage();
        return shard.owner()
                .flatMap(owner -> owner.appendOnlyFile()
                        // Keys may have been deleted since the last rewrite.
                        .map(file -> Math.min(
                                file.baseBytes(), owner.report().memory().usedBytes()))
                        .flatMap(data -> storage.filter(
                                wanted -> wanted.bytes() < capacity(owner, situation) && exceeds(data, wanted.bytes())))
                        .map(wanted -> new WaitsUntil("a new volume has room for the data of shard "
                                + shard.id().index() + ", for which " + wanted.size()
                                + " is too small; raise spec.storage.size")));
    }

    /**
     * Returns what is missing until a member may join or leave. The servers that stay then write their {@code nodes.conf}, and one that can't
     * do so exits. Nothing waits once the user has asked for larger volumes, because only a rolling update may be able to bring them.
     */
    public static Optional<WaitsUntil> obstacleToChangeMembers(Predicate<Member> stays, Situation situation) {
        long wanted = situation.spec().storage().map(Storage::bytes).orElse(0L);
        return situation.live().stream()
                .filter(member -> stays.test(member) && !situation.spec().isStandalone())
                .filter(member -> member.appendOnlyFile()
                        .filter(AppendOnlyFile::writeFailed)
                        .isPresent())
                .filter(member -> wanted <= capacity(member, situation))
                .findFirst()
                .flatMap(member -> awaitedRoom(member, situation));
    }

    /** True if a member's last write or rewrite has failed, and its volume has not been expanded for that. */
    public static boolean isFailing(Member member, Situation situation) {
        return member.appendOnlyFile()
                .filter(file -> file.writeFailed() || (file.rewriteFailed() && !wasExpanded(member, situation)))
                .isPresent();
    }

    /** True if the next rewrite may not fit on a member's volume, once the server has got this many more bytes. */
    public static boolean rewriteMayNotFit(LiveMember member, long moreBytes, Situation situation) {
        return member.appendOnlyFile()
                .filter(file -> exceeds(Rewrites.peakBytes(member, file) + moreBytes, capacity(member, situation)))
                .isPresent();
    }

    private static boolean isUnfitToLead(LiveMember member, Situation situation) {
        return isFailing(member, situation)
                || (Rewrites.isDue(member) && rewriteMayNotFit(member, 0, situation))
                || member.appendOnlyFile()
                        .filter(file -> exceeds(file.bytes(), capacity(member, situation)))
                        .isPresent();
    }

    private static boolean wasExpanded(Member member, Situation situation) {
        return volume(member, situation)
                .filter(volume -> volume.capacityBytes() >= volume.requestedBytes())
                .flatMap(volume -> VolumeNotes.number(volume, VolumeNotes.RESIZED_AT))
                .filter(at -> at + NEXT_REWRITE.toSeconds() > situation.now().getEpochSecond())
                .isPresent();
    }

    private static boolean exceeds(long bytes, long capacity) {
        return capacity > 0 && bytes > capacity / 100 * USABLE_PERCENT;
    }

    /** Returns the capacity of a member's volume in bytes; 0 if it is unknown. */
    private static long capacity(Member member, Situation situation) {
        return volume(member, situation).map(Volume::capacityBytes).orElse(0L);
    }

    private static Optional<WaitsUntil> awaitedRoom(Member member, Situation situation) {
        return volume(member, situation)
                .map(volume -> new WaitsUntil(
                        "volume " + volume.name() + " of pod " + member.name() + " has room; raise spec.storage.size"));
    }

    private static Optional<Volume> volume(Member member, Situation situation) {
        return situation.volumes().of(member);
    }
}
