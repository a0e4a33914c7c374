package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Notices replicas that don't get in sync. A replica begins its full sync anew by itself each time that it fails, and each try makes the
 * primary fork and send all its data. So the primary is told to let each further try wait longer.
 */
public final class SlowSyncs {

    private static final Duration LEAST_PATIENCE = Duration.ofMinutes(2);

    /** A full sync may take this many times as long as is estimated. */
    private static final int SLACK = 5;

    /** A replica that overflows its buffer is in sync for a moment after each try. */
    private static final Duration PROVEN = Duration.ofSeconds(30);

    public static final Memory<Link, Sync> SYNCS = Memory.preventingRest("replicas-that-are-not-in-sync");

    /** A replica and its primary. New directives or resources may mend the cause, so other {@code inputs} begin a new count. */
    public record Link(NodeName replica, NodeName primary, Fingerprint inputs) {

        static Link of(Member replica, Member primary, Situation situation) {
            return new Link(replica.name(), primary.name(), situation.inputs().fingerprint());
        }
    }

    /** Since when a replica has tried to get in sync, and since when it is in sync, if it is now. */
    public record Sync(Instant triedSince, Optional<Instant> inSyncSince) {}

    private SlowSyncs() {}

    /** Returns since when a replica of this primary has tried to get in sync, if that is too long. */
    public static Optional<Instant> overdueSince(Member replica, LiveMember primary, Situation situation) {
        return noted(replica, primary, situation)
                .filter(sync -> isOverdue(sync, primary, situation))
                .map(Sync::triedSince);
    }

    private static boolean isOverdue(Sync sync, LiveMember primary, Situation situation) {
        return !sync.triedSince().plus(patience(primary, situation)).isAfter(situation.now());
    }

    /** True if a replica loads a full sync whose start is known, and that is not overdue for its size. */
    public static boolean anyLoadsInTime(Situation situation) {
        return situation.shards().values().stream()
                .flatMap(shard -> shard.owner().stream())
                .anyMatch(primary -> replicas(primary, situation)
                        .filter(Member::loads)
                        .flatMap(replica -> noted(replica, primary, situation).stream())
                        .anyMatch(sync -> !isOverdue(sync, primary, situation)));
    }

    /** Returns by what factor a primary's full syncs are overdue. Empty while one of its replicas has a full sync that is not overdue yet. */
    public static Optional<Integer> overruns(LiveMember primary, Situation situation) {
        List<Member> replicas = replicas(primary, situation).toList();
        if (replicas.stream()
                .anyMatch(replica -> replica.live()
                        && !replica.inSync()
                        && overdueSince(replica, primary, situation).isEmpty())) {
            return Optional.empty();
        }
        return replicas.stream()
                .flatMap(replica -> overdueSince(replica, primary, situation).stream())
                .max(Comparator.naturalOrder())
                .map(since -> Duration.between(since, situation.now()).dividedBy(patience(primary, situation)))
                .map(times -> Math.clamp(times, 1, Integer.MAX_VALUE));
    }

    /** Returns the replicas that are not in sync, or have not been so for long. */
    public static Map<Link, Sync> syncs(Situation situation) {
        Map<Link, Sync> next = new LinkedHashMap<>();
        for (Shard shard : situation.shards().values()) {
            shard.owner()
                    .ifPresent(primary -> replicas(primary, situation)
                            .forEach(replica -> sync(replica, primary, situation)
                                    .ifPresent(sync -> next.put(Link.of(replica, primary, situation), sync))));
        }
        return next;
    }

    private static Optional<Sync> sync(Member replica, Member primary, Situation situation) {
        Optional<Sync> before = noted(replica, primary, situation);
        if (replica.inSync()) {
            Instant since = before.flatMap(Sync::inSyncSince).orElse(situation.now());
            if (!since.plus(PROVEN).isAfter(situation.now())) {
                return Optional.empty();
            }
            return before.map(sync -> new Sync(sync.triedSince(), Optional.of(since)));
        }
        if (before.isEmpty() && !replica.follows().equals(primary.nodeId())) {
            return Optional.empty();
        }
        return Optional.of(new Sync(before.map(Sync::triedSince).orElse(situation.now()), Optional.empty()));
    }

    private static Stream<Member> replicas(Member primary, Situation situation) {
        return situation.shardOf(primary).standing().stream().filter(member -> !member.is(primary));
    }

    private static Duration patience(LiveMember primary, Situation situation) {
        Duration estimate = Duration.ofSeconds(SLACK * (long) FullSyncMemory.seconds(primary, situation));
        return estimate.compareTo(LEAST_PATIENCE) > 0 ? estimate : LEAST_PATIENCE;
    }

    private static Optional<Sync> noted(Member replica, Member primary, Situation situation) {
        // Most clusters have no entry, and a fingerprint takes time.
        return situation.recall(SYNCS).isEmpty()
                ? Optional.empty()
                : situation.recall(SYNCS, Link.of(replica, primary, situation));
    }
}
