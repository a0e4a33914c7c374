package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.plan.Ledger.Setback;
import com.gomomento.valkey.operator.core.plan.member.Member;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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

    private static final String BEHIND = "behind/";
    private static final String IN_SYNC = "in-sync/";

    private SlowSyncs() {}

    /** Returns since when a replica of this primary has tried to get in sync, if that is too long. */
    public static Optional<Instant> overdueSince(Member replica, Member primary, Situation situation) {
        return noted(BEHIND, replica, primary, situation)
                .filter(since -> !since.plus(patience(primary, situation)).isAfter(situation.now()));
    }

    /** Returns how many times the full syncs of a primary have used up their time. It is empty while a replica needs one that has not failed. */
    public static Optional<Integer> overruns(Member primary, Situation situation) {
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

    /** Returns since when each replica is not in sync, and since when it is again. */
    public static SortedMap<String, Setback> remember(Situation situation) {
        SortedMap<String, Setback> next = new TreeMap<>();
        for (Shard shard : situation.shards().values()) {
            shard.owner()
                    .ifPresent(primary -> replicas(primary, situation)
                            .forEach(replica -> remember(replica, primary, situation, next)));
        }
        return next;
    }

    private static void remember(Member replica, Member primary, Situation situation, SortedMap<String, Setback> next) {
        Optional<Instant> behind = noted(BEHIND, replica, primary, situation);
        if (replica.inSync() && behind.isPresent()) {
            Instant since = noted(IN_SYNC, replica, primary, situation).orElse(situation.now());
            if (!since.plus(PROVEN).isAfter(situation.now())) {
                return;
            }
            next.put(key(IN_SYNC, replica, primary, situation), new Setback(1, since));
        }
        behind.or(() -> Optional.of(situation.now())
                        .filter(_ -> !replica.inSync() && replica.follows().equals(primary.nodeId())))
                .ifPresent(since -> next.put(key(BEHIND, replica, primary, situation), new Setback(1, since)));
    }

    private static Stream<Member> replicas(Member primary, Situation situation) {
        return situation.shardOf(primary).standing().stream().filter(member -> !member.is(primary));
    }

    private static Duration patience(Member primary, Situation situation) {
        Duration estimate = Duration.ofSeconds(SLACK * (long) CopyRoom.seconds(primary, situation));
        return estimate.compareTo(LEAST_PATIENCE) > 0 ? estimate : LEAST_PATIENCE;
    }

    private static Optional<Instant> noted(String what, Member replica, Member primary, Situation situation) {
        return situation.ledger().setbacks().isEmpty()
                ? Optional.empty()
                : Optional.ofNullable(situation.ledger().setbacks().get(key(what, replica, primary, situation)))
                        .map(Setback::noticedAt);
    }

    /** New directives or resources may mend the cause, so they begin a new count. */
    private static String key(String what, Member replica, Member primary, Situation situation) {
        return what + replica.name() + "/" + primary.name() + "/"
                + situation.inputs().fingerprint().hex();
    }
}
