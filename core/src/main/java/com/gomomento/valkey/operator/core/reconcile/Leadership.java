package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.LeasePort;
import com.gomomento.valkey.operator.core.port.LeasePort.Lease;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides whether this operator leads or stands by (docs/adr/0061-one-leads-and-both-fail-over.md). It leads unless it sees another
 * operator renew the Lease, so a single operator never waits. The Lease is no fence: two operators may both lead for a while. Thread-safe.
 */
public final class Leadership {

    /** A standby takes a Lease that has not changed for this long. */
    public static final Duration DURATION = Duration.ofSeconds(15);

    private static final Duration RENEW = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration HEARTBEAT = Duration.ofSeconds(30);

    /** A standby takes the Lease if it has reached more servers than the lead for this long. Both have asked them again by then. */
    private static final Duration REACHING_MORE = Duration.ofSeconds(8);

    private final LeasePort port;
    private final String name;
    private final Journal journal;
    private final InstantSource clock;
    private final Map<ClusterKey, Long> silentServers = Collections.synchronizedMap(new HashMap<>());
    private volatile Optional<Set<String>> others = Optional.empty();
    private volatile boolean standsBy;
    private volatile Instant knownUntil = Instant.MAX;
    private Optional<Lease> lease = Optional.empty();
    private Instant changedAt = Instant.EPOCH;
    private Instant noBetterAt;
    private Instant beatAt = Instant.EPOCH;
    private boolean holderLives;
    private boolean hasLed = true;
    private boolean released;

    /** Creates the leadership of the operator with this name, which must differ from those of the others. It leads at first. */
    public Leadership(LeasePort port, String name, Journal journal, InstantSource clock) {
        this.port = port;
        this.name = name;
        this.journal = journal;
        this.clock = clock;
        this.noBetterAt = clock.instant();
    }

    /** False while this operator only fails over. One of several also stands by while it is paused or cannot reach the API server. */
    public boolean leads() {
        return !standsBy && (!hasOthers() || clock.instant().isBefore(knownUntil));
    }

    /**
     * Renews, takes or reads the Lease. Returns when to call it again.
     *
     * @param ready false until the watches have listed everything. An operator that can't work yet must not take the Lease.
     * @param changed is called when {@link #leads} has changed. It must {@link Rest#end} every rest, and have each cluster take a step.
     */
    public synchronized Duration step(boolean ready, Runnable changed) {
        // The process may have been paused since the last step, and has stood by meanwhile.
        tellChange(changed);
        boolean beats = !isWithin(HEARTBEAT, beatAt);
        if (beats) {
            beatAt = clock.instant();
            findOthers();
        }
        Optional<Lease> seen = note(holds() ? claim() : port.read());
        boolean refused = ready && seen.filter(this::mayTake).isPresent() && take().equals(seen);
        boolean lacksRight = refused && seen.get().equals(Lease.NONE);
        Duration pause = lacksRight ? HEARTBEAT : holds() ? RENEW : POLL;
        if (seen.isPresent()) {
            knownUntil = clock.instant().plus(pause).plus(DURATION);
        }
        tellChange(changed);
        if (refused && hasOthers() && (beats || lacksRight)) {
            tell(Journal.Level.WARN, "Lease cannot be written, so all operators act");
        } else if (beats && !leads()) {
            tell(Journal.Level.INFO, "standby tick");
        }
        return pause;
    }

    /** Lets the standby take over at once. Call it when the operator has stopped its steps. */
    public synchronized void release() {
        if (holds()) {
            var _ = port.replace(lease.orElseThrow(), "", 0);
        }
        released = true;
    }

    /** True if it is known that no other operator runs. */
    boolean isAlone() {
        return others.filter(Set::isEmpty).isPresent();
    }

    /** True if the API server shows no operator that this one has known before. A successor that is new may never start. */
    boolean isLast() {
        return port.otherOperators()
                .map(now -> Collections.disjoint(now, others.orElse(Set.of())))
                // An uninstall takes the operator's rights away a moment before it ends the operator.
                .orElseGet(() -> clock.instant().isBefore(knownUntil));
    }

    /** Notes the Ready pods of a cluster that have not answered. A busy operator does not count, because a change of the lead makes both busier. */
    void count(ClusterKey key, Observation seen) {
        long silent = seen.kubernetes().pods().values().stream()
                .filter(pod -> pod.ready() && !pod.terminating())
                .map(pod -> seen.report(pod.name()))
                .filter(report -> report instanceof Unreachable && !report.equals(Unreachable.OPERATOR_LATE))
                .count();
        silentServers.put(key, silent);
    }

    void forget(ClusterKey key) {
        silentServers.remove(key);
    }

    private void findOthers() {
        others = port.otherOperators().or(() -> others);
    }

    private boolean hasOthers() {
        return others.isPresent() && !isAlone();
    }

    private boolean holds() {
        return !released && lease.filter(known -> known.holder().equals(name)).isPresent();
    }

    private boolean mayTake(Lease seen) {
        return !holds()
                && !released
                && (seen.holder().isEmpty() || !isWithin(DURATION, changedAt) || !isWithin(REACHING_MORE, noBetterAt));
    }

    private Optional<Lease> take() {
        boolean leadLives = standsBy;
        Optional<Lease> after = note(claim());
        if (holds()) {
            // A living lead acts until its next renewal. Wait for that, or the two undo each other's writes.
            standsBy = leadLives;
            // The former lead may have been the only other operator.
            findOthers();
        }
        return after;
    }

    private Optional<Lease> claim() {
        return port.replace(lease.orElseThrow(), name, silentServers());
    }

    private long silentServers() {
        synchronized (silentServers) {
            return silentServers.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    /** Without an answer, the role stays. A standby that cannot reach the API server sees no renewal, although the lead lives. */
    private Optional<Lease> note(Optional<Lease> answer) {
        answer.ifPresent(seen -> {
            if (lease.filter(known -> known.renewal().equals(seen.renewal())).isEmpty()) {
                // The first look shows no renewal. The holder may be this operator's predecessor, whose pod is gone.
                holderLives = lease.isPresent() || others.orElse(Set.of()).contains(seen.holder());
                changedAt = clock.instant();
            }
            lease = answer;
            standsBy = !holds() && !seen.holder().isEmpty() && holderLives && isWithin(DURATION, changedAt);
            if (!standsBy || seen.silentServers() <= silentServers()) {
                noBetterAt = clock.instant();
            }
        });
        return answer;
    }

    private boolean isWithin(Duration time, Instant since) {
        return Duration.between(since, clock.instant()).abs().compareTo(time) < 0;
    }

    private void tellChange(Runnable changed) {
        if (leads() != hasLed) {
            hasLed = !hasLed;
            tell(Journal.Level.INFO, hasLed ? "operator leads" : "operator stands by");
            changed.run();
        }
    }

    private void tell(Journal.Level level, String message) {
        Map<String, Object> fields =
                Map.of("pod", name, "lead", lease.orElse(Lease.NONE).holder());
        journal.record(new Journal.Entry(level, "operator.lease", message, new TreeMap<>(fields)));
    }
}
