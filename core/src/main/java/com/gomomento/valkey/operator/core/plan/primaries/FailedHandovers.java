package com.gomomento.valkey.operator.core.plan.primaries;

import com.gomomento.valkey.operator.core.model.Backoff;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.note.Memory;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Graceful failovers that a replica agreed to and did not finish in time. Each try stops all writes for up to 5 s. A replica of
 * release 8.0 also holds no other election for four node time-outs. So the first pause takes that long, and each further one
 * twice as long. After five failures, a try is made only under circumstances under which none has failed yet.
 */
public final class FailedHandovers {

    private static final int NODE_TIMEOUTS = 4;

    /** The longest pause between two tries. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(5);

    /** Failures older than this are forgotten, because they belong to an earlier change. */
    private static final Duration RECENT = Duration.ofMinutes(10);

    private static final int MOST_TRIES = 5;

    /** Below this write rate, a replica catches up at once when its primary pauses writes. */
    private static final long QUIET_BYTES_PER_SECOND = 64 << 10;

    public static final Memory<NodeId, Failures> FAILURES = Memory.preventingRest("failed-planned-failovers");

    /**
     * The planned failovers of one primary that have failed in a row.
     *
     * @param circumstances under which they have failed
     */
    public record Failures(int count, Instant noticedAt, Set<Fingerprint> circumstances) {}

    private FailedHandovers() {}

    /**
     * Reports that a primary could not hand over, if that is so.
     *
     * @return whether the next try is not due yet
     */
    static boolean mustWait(LiveMember primary, Situation situation, Draft draft) {
        Optional<Failures> last = last(primary, situation);
        if (last.isEmpty()) {
            return false;
        }
        int count = last.get().count();
        if (count >= MOST_TRIES && last.get().circumstances().contains(circumstances(primary, situation))) {
            draft.because(
                    Reason.Kind.REFUSED,
                    "the planned failover from primary " + primary.name() + " has failed " + count
                            + " times in a row, and each try pauses its writes; the operator tries again when the load or the spec changes,"
                            + " or if you delete the pod of a replica");
            return true;
        }
        Duration first = ServerConfig.nodeTimeout(situation.spec().resolved()).multipliedBy(NODE_TIMEOUTS);
        Instant due = last.get().noticedAt().plus(Backoff.after(count, first, MAX_DELAY));
        draft.because(
                Reason.Kind.REFUSED,
                "the planned failover from primary " + primary.name() + " has failed " + count
                        + (count == 1 ? " time" : " times in a row") + "; each try pauses its writes for some seconds,"
                        + " so the next one is not before " + due.truncatedTo(ChronoUnit.SECONDS));
        if (due.isAfter(situation.now())) {
            draft.wakeBy(due);
            return true;
        }
        return false;
    }

    /** Returns how often each primary has failed to hand over in a row, if it has. */
    public static Map<NodeId, Failures> failures(Situation situation) {
        Map<NodeId, Failures> failures = new LinkedHashMap<>();
        situation.live().stream()
                .filter(member -> member.follows().isEmpty())
                .forEach(primary -> last(primary, situation).ifPresent(last -> failures.put(primary.id(), last)));
        return failures;
    }

    /** Returns the remembered failures, and one more if a try has just failed. Once tries have stopped, they are not forgotten. */
    private static Optional<Failures> last(LiveMember primary, Situation situation) {
        Optional<Failures> before = situation
                .recall(FAILURES, primary.id())
                .filter(known -> known.count() >= MOST_TRIES
                        || known.noticedAt().plus(RECENT).isAfter(situation.now()));
        if (!hasJustFailed(primary, situation)) {
            return before;
        }
        Set<Fingerprint> tried =
                new LinkedHashSet<>(before.map(Failures::circumstances).orElse(Set.of()));
        tried.add(circumstances(primary, situation));
        return Optional.of(new Failures(1 + before.map(Failures::count).orElse(0), situation.now(), tried));
    }

    /** True if a replica should have taken over by now and still follows. */
    private static boolean hasJustFailed(LiveMember primary, Situation situation) {
        return replicas(primary, situation)
                .flatMap(member ->
                        Stream.ofNullable(situation.ledger().pending().get(ValkeyAction.Failover.key(member.name()))))
                .anyMatch(shows -> !shows.isAfter(situation.now()));
    }

    private static Stream<LiveMember> replicas(LiveMember primary, Situation situation) {
        return situation.cluster().followersOf(primary).stream();
    }

    /** Returns what may decide whether a planned failover succeeds: the replicas, the spec, and whether clients write much. */
    private static Fingerprint circumstances(LiveMember primary, Situation situation) {
        boolean quiet = primary.report().load().bytesPerSecond() < QUIET_BYTES_PER_SECOND;
        return Fingerprint.of(
                replicas(primary, situation).map(Member::name).toList().toString(),
                situation.inputs().fingerprint().hex(),
                situation.spec().resolved().generation() + "/" + quiet);
    }
}
