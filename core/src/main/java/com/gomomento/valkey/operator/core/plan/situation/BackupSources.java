package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Which members a backup reads. Each forks for its snapshot, and so needs memory like the source of a full sync. */
public final class BackupSources {
    /** How long a rolling update waits for a scheduled backup. No user planned the update around it, and none may be there to delete it. */
    private static final Duration WAIT_FOR_SCHEDULED = Duration.ofMinutes(15);

    private BackupSources() {}

    /**
     * Returns the backup that a rolling update waits for. It may have been asked for as the way back from that very update.
     * A backup without a store, or behind a restore, holds nothing up, because the update may be what the restore needs.
     */
    public static Optional<WaitsUntil> awaited(Situation situation) {
        if (situation.spec().backup().isEmpty() || Filling.of(situation).isPresent()) {
            return Optional.empty();
        }
        return situation.cluster().kubernetes().backups().backups().stream()
                .filter(backup -> backup.isUnfinished() && (!backup.scheduled() || isPunctual(backup, situation)))
                .findFirst()
                .map(backup -> new WaitsUntil("ValkeyBackup " + backup.name() + " is over" + whyItWaits(backup)));
    }

    private static boolean isPunctual(Backup backup, Situation situation) {
        return backup.status().failures() == 0
                && backup.createdAt().plus(WAIT_FOR_SCHEDULED).isAfter(situation.now());
    }

    private static String whyItWaits(Backup backup) {
        String message = backup.status().message();
        return message.isEmpty() ? "" : " (" + message + "); to go on without that backup, delete it";
    }

    /** Returns the mover that takes snapshots just now. */
    public static Optional<Mover> running(Situation situation) {
        return mover(situation).filter(Mover::isAtWork);
    }

    /** Returns the mover that takes snapshots, or is about to. */
    public static Optional<Mover> mover(Situation situation) {
        return situation
                .cluster()
                .kubernetes()
                .backups()
                .mover(MoverUser.BACKUP)
                .filter(mover -> !mover.sources().isEmpty() && !mover.report().isFinal());
    }

    /** Returns the members that are read, or would be read by the backup that waits. */
    public static Set<NodeName> sources(Situation situation) {
        Optional<Mover> mover = mover(situation);
        if (mover.isPresent()) {
            return Set.copyOf(mover.get().sources());
        }
        boolean asked = situation.spec().backup().isPresent()
                && Filling.of(situation).isEmpty()
                && situation.cluster().kubernetes().backups().current().isPresent()
                && !isMoverRefused(situation);
        return asked
                ? situation.shards().values().stream()
                        .flatMap(shard -> source(shard).stream())
                        .map(Member::name)
                        .collect(Collectors.toUnmodifiableSet())
                : Set.of();
    }

    /**
     * The extra memory that servers get for their snapshots may use up the quota that the mover needs. One refusal proves nothing, because
     * a second operator may just have started the same mover.
     */
    private static boolean isMoverRefused(Situation situation) {
        Ledger.Refusal refusal = situation.ledger().refusals().get(BackupAction.Start.key(MoverUser.BACKUP));
        return refusal != null && refusal.times() > 1;
    }

    /** Returns the member to read of a shard. It is a replica if there is one, because clients would notice the fork of a primary. */
    public static Optional<LiveMember> source(Shard shard) {
        return replicas(shard).stream()
                .filter(replica -> shard.replaced().stream().noneMatch(replica::is))
                .findFirst()
                .or(shard::owner);
    }

    /** Returns the members that are in sync with the shard's primary. */
    public static List<LiveMember> replicas(Shard shard) {
        return shard.live().stream()
                .filter(member -> shard.owner().filter(member::inSyncWith).isPresent() && !member.outlivesPod())
                .toList();
    }
}
