package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Which members a backup reads. Each forks for its snapshot, and so needs memory like the source of a full sync. */
public final class Snapshots {
    private Snapshots() {}

    /** Returns the mover that takes snapshots just now. */
    public static Optional<Mover> running(Situation situation) {
        return mover(situation).filter(Mover::isAtWork);
    }

    private static Optional<Mover> mover(Situation situation) {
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
        boolean asked = situation.declaration().details().backup().isPresent()
                && Filling.of(situation).isEmpty()
                && situation.cluster().kubernetes().backups().current().isPresent();
        return asked
                ? situation.shards().values().stream()
                        .flatMap(shard -> source(shard).stream())
                        .map(Member::name)
                        .collect(Collectors.toUnmodifiableSet())
                : Set.of();
    }

    /** Returns the member to read of a shard. It is a replica if there is one, because clients would notice the fork of a primary. */
    public static Optional<Member> source(Shard shard) {
        return replicas(shard).stream()
                .filter(replica -> shard.replaced().stream().noneMatch(replica::is))
                .findFirst()
                .or(shard::owner);
    }

    /** Returns the members that are in sync with the shard's primary. */
    public static List<Member> replicas(Shard shard) {
        Optional<NodeId> primary = shard.owner().map(Member::liveId);
        return shard.live().stream()
                .filter(member -> member.inSync()
                        && !member.outlivesPod()
                        && primary.isPresent()
                        && member.follows().equals(primary))
                .toList();
    }
}
