package com.gomomento.valkey.operator.core.plan.primaries;

import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Reason;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.rule.Backoff;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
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

    /** An earlier failure belongs to another change. */
    private static final Duration RECENT = Duration.ofMinutes(10);

    private static final int MOST_TRIES = 5;

    /** With less than this, a replica has all data at once when its primary pauses. */
    private static final long QUIET_BYTES_PER_SECOND = 64 << 10;

    private FailedHandovers() {}

    /**
     * Reports that a primary could not hand over, if that is so.
     *
     * @return whether the next try is not due yet
     */
    static boolean mustWait(Member primary, Situation situation, Draft draft) {
        Optional<Ledger.Setback> last = last(primary, situation);
        if (last.isEmpty()) {
            return false;
        }
        int count = last.get().count();
        if (count >= MOST_TRIES
                && (hasJustFailed(primary, situation)
                        || situation.ledger().setbacks().containsKey(circumstances(primary, situation)))) {
            draft.because(
                    Reason.Kind.REFUSED,
                    "the planned failover from primary " + primary.name() + " has failed " + count
                            + " times in a row, and each try pauses its writes; the operator tries again when the load or the spec changes,"
                            + " or if you delete the pod of a replica");
            return true;
        }
        Duration first = ServerConfig.nodeTimeout(situation.spec()).multipliedBy(NODE_TIMEOUTS);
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
    public static SortedMap<String, Ledger.Setback> remember(Situation situation) {
        SortedMap<String, Ledger.Setback> setbacks = new TreeMap<>();
        situation.live().stream()
                .filter(member -> member.follows().isEmpty())
                .forEach(primary -> last(primary, situation).ifPresent(setback -> {
                    String key = key(primary.liveId());
                    setbacks.put(key, setback);
                    situation.ledger().setbacks().forEach((other, failed) -> {
                        if (other.startsWith(key + "/")) {
                            setbacks.put(other, failed);
                        }
                    });
                    if (hasJustFailed(primary, situation)) {
                        setbacks.put(circumstances(primary, situation), setback);
                    }
                }));
        return setbacks;
    }

    /** Returns the remembered failures, and one more if a try has just failed. Once tries have stopped, they are not forgotten. */
    private static Optional<Ledger.Setback> last(Member primary, Situation situation) {
        Optional<Ledger.Setback> before = Optional.ofNullable(
                        situation.ledger().setbacks().get(key(primary.liveId())))
                .filter(setback -> setback.count() >= MOST_TRIES
                        || setback.noticedAt().plus(RECENT).isAfter(situation.now()));
        return hasJustFailed(primary, situation)
                ? Optional.of(
                        new Ledger.Setback(1 + before.map(Ledger.Setback::count).orElse(0), situation.now()))
                : before;
    }

    /** True if a replica should have taken over by now and still follows. */
    private static boolean hasJustFailed(Member primary, Situation situation) {
        return replicas(primary, situation)
                .flatMap(member ->
                        Optional.ofNullable(situation.ledger().pending().get(ValkeyAction.Failover.key(member.name())))
                                .stream())
                .anyMatch(shows -> !shows.isAfter(situation.now()));
    }

    private static Stream<Member> replicas(Member primary, Situation situation) {
        return situation.cluster().followersOf(primary).stream();
    }

    /** Returns a key for what may decide whether a planned failover succeeds: the replicas, the spec, and whether clients write much. */
    private static String circumstances(Member primary, Situation situation) {
        boolean quiet = primary.answer().orElseThrow().load().bytesPerSecond() < QUIET_BYTES_PER_SECOND;
        return key(primary.liveId()) + "/"
                + Fingerprint.of(
                                replicas(primary, situation)
                                        .map(Member::name)
                                        .toList()
                                        .toString(),
                                situation.inputs().fingerprint().hex(),
                                situation.spec().generation() + "/" + quiet)
                        .hex();
    }

    private static String key(NodeId primary) {
        return "hand over " + primary;
    }
}
