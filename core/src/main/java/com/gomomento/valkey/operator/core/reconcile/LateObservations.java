package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.reconcile.ReconcileLoop.Outcome;
import com.gomomento.valkey.operator.core.reconcile.step.Context;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Puts off the plan after an observation for which the operator itself was too slow, or in which it was interrupted. A plan would report healthy
 * servers as silent, and would use processor time that is already scarce (docs/adr/0048-a-late-operator.md).
 */
final class LateObservations {

    /** The key among the ledger's pending actions. Its time is when {@link #PATIENCE} runs out. */
    private static final String KEY = "hear the servers";

    /** After this time, a plan is made with what is known, so that the status does not stay out of date. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final long FIRST_PAUSE_MILLIS = 1_000;
    private static final long LAST_PAUSE_MILLIS = 10_000;

    private LateObservations() {}

    /** Returns the outcome of a step that ends here; empty if it goes on. */
    static Optional<Outcome> putOff(Context context, Present cluster, Observation seen, Ledger ledger) {
        if (seen.reports().containsValue(NodeReport.Unreachable.INTERRUPTED)) {
            return Optional.of(new Outcome(ledger, Duration.ofMillis(FIRST_PAUSE_MILLIS), false));
        }
        Instant now = context.now();
        Instant end = ledger.pending().getOrDefault(KEY, now.plus(PATIENCE));
        if (!tellsNothing(cluster, seen.reports().values()) || !now.isBefore(end)) {
            return Optional.empty();
        }
        SortedMap<String, Instant> pending = new TreeMap<>(ledger.pending());
        if (pending.put(KEY, end) == null) {
            context.tell(
                    Journal.Level.WARN,
                    "operator.controller",
                    "operator was too slow to read the answers of servers, will retry");
        }
        long waited = Duration.between(end.minus(PATIENCE), now).toMillis();
        return Optional.of(new Outcome(
                ledger.withPending(pending),
                Duration.ofMillis(Math.clamp(waited, FIRST_PAUSE_MILLIS, LAST_PAUSE_MILLIS)),
                false));
    }

    /** Returns the ledger for a step that goes on. */
    static Ledger forget(Ledger ledger) {
        if (!ledger.pending().containsKey(KEY)) {
            return ledger;
        }
        SortedMap<String, Instant> pending = new TreeMap<>(ledger.pending());
        pending.remove(KEY);
        return ledger.withPending(pending);
    }

    /** True if late answers leave nothing to plan: no server was heard, or the cluster looks healthy. A repair goes on if any server is heard. */
    private static boolean tellsNothing(Present cluster, Collection<NodeReport> reports) {
        int late = Collections.frequency(reports, NodeReport.Unreachable.OPERATOR_LATE);
        if (late == 0) {
            return false;
        }
        long heard =
                reports.stream().filter(NodeReport.Reachable.class::isInstance).count();
        boolean looksWell = cluster.published()
                .filter(status ->
                        status.looksWellWith(cluster.view().pods().values()) && heard + late >= status.desiredNodes())
                .isPresent();
        return heard == 0 || looksWell;
    }
}
