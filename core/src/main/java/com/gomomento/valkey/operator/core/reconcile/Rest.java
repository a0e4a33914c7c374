package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.PasswordHistory;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.Restrictions;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.reconcile.step.SteadyReports;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Spares a cluster the plans that would find nothing to do. After such a plan, steps only ask the servers and check the users, until
 * something has changed or the time for the next plan has come (docs/adr/0046-no-plan-at-rest.md). Each cluster needs its own. Not shared between
 * threads.
 */
public final class Rest {
    /** Faults come in groups, so the servers are asked at the usual pace until they have said the same for this long. */
    private static final Duration CALMING = Duration.ofMinutes(1);

    /** A check of users may be this late. They are then checked every 30 s, and mostly together with a heartbeat. */
    private static final Duration LATE_CHECK = Duration.ofMillis(15_500);

    /** A calm cluster gets a plan with every fourth heartbeat. */
    private static final Duration THREE_HEARTBEATS = Duration.ofSeconds(90);

    /** What the last plan has seen when it found nothing to do, what it has logged, and when the next plan is due in any case. */
    record Settled(
            Present cluster,
            Resolution resolution,
            Observation observation,
            List<Journal.Entry> said,
            Instant since,
            Instant until) {}

    private Optional<Settled> settled = Optional.empty();

    /** What the servers of a watched cluster said for the last plan, and since when each plan has heard the same. */
    private record Calm(SortedMap<NodeName, NodeReport> reports, Instant since) {}

    private Optional<Calm> calm = Optional.empty();

    /** Creates the rest of a cluster whose next step makes a plan. */
    public Rest() {}

    /** Lets the next step read Kubernetes and make a plan. Call it whenever something has changed. */
    public void end() {
        settled = Optional.empty();
    }

    /** True if a step has changed nothing, and nothing that it has seen depends on the next few seconds. */
    static boolean mayFollow(Present cluster, Observation observation, Plan plan, ReconcileLoop.Outcome outcome) {
        return plan.actions().isEmpty()
                && plan.reasons().isEmpty()
                && cluster.published().equals(Optional.of(plan.status()))
                && outcome.requeueAfter().equals(RestPace.USUAL)
                && !outcome.ledger().preventsRest()
                && SteadyReports.isCalm(observation.reports())
                && !cluster.view().backups().hasWork()
                && cluster.view()
                        .aclFile()
                        .filter(file -> !PasswordHistory.of(file).overwritten().isEmpty())
                        .isEmpty();
    }

    /** Notes a plan after which the cluster does not rest. */
    void disturb() {
        calm = Optional.empty();
    }

    /** Begins after a step that {@link #mayFollow}. */
    void begin(ClusterStep step, Observation observation, Plan plan) {
        Present cluster = step.cluster();
        Instant now = step.now();
        Instant since = calm.filter(last -> SteadyReports.holds(last.reports(), observation.reports()))
                .map(Calm::since)
                .orElse(now);
        calm = step.isWatched() ? Optional.of(new Calm(observation.reports(), since)) : Optional.empty();
        // Only a plan with a heartbeat logs all that the next heartbeats must repeat. A rollout depends on other
        // clusters.
        boolean repeatable = isCalm(now)
                && !step.ledger().nextHeartbeat().isAfter(now)
                && cluster.catalog().tenant().awaited().isEmpty();
        Instant nextPlan = plan.ledger().nextHeartbeat().plus(repeatable ? THREE_HEARTBEATS : Duration.ZERO);
        Instant until = ClusterStatus.backupIn(cluster.published())
                .next()
                .filter(backup -> backup.isBefore(nextPlan))
                .orElse(nextPlan);
        settled = Optional.of(new Settled(cluster, step.resolution(), observation, plan.events(), now, until));
    }

    private boolean isCalm(Instant now) {
        return calm.filter(known -> !known.since().plus(CALMING).isAfter(now)).isPresent();
    }

    /** Repeats the last plan's heartbeat if one is due, after a step that {@link #hasSeen} nothing new. Returns the ledger to go on with. */
    Ledger beat(Ledger ledger, Journal journal, Instant now) {
        if (ledger.nextHeartbeat().isAfter(now)) {
            return ledger;
        }
        settled.orElseThrow().said().forEach(journal::record);
        return ledger.afterHeartbeat(now);
    }

    /** Returns what the last plan has seen, if this step needs nothing new but the servers' answers. */
    Optional<Settled> known(Ledger ledger, Instant now) {
        if (!now.isBefore(ledger.nextHeartbeat()) || !checks(ledger.access()).allMatch(now::isBefore)) {
            return Optional.empty();
        }
        return lasting(now)
                // No watch reports the labels of a namespace.
                .filter(last -> !Restrictions.needLabels(
                        last.cluster().declaration(), last.cluster().catalog()));
    }

    private static Stream<Instant> checks(AccessLedger access) {
        return Stream.concat(
                access.users().values().stream().map(AccessLedger.UsersCheck::due),
                access.certificates().values().stream().map(AccessLedger.TlsCheck::due));
    }

    /** True if the servers say what they said for the last plan. */
    boolean hasHeard(Observation seen, Instant now) {
        return lasting(now)
                .filter(last -> SteadyReports.holds(last.observation().reports(), seen.reports()))
                .isPresent();
    }

    /** True if the last plan has seen all this. */
    boolean hasSeen(Present cluster, Observation observation, Instant now) {
        return hasHeard(observation, now)
                && settled.filter(last -> last.cluster().equals(cluster)
                                && last.observation().access().equals(observation.access()))
                        .isPresent();
    }

    /** Returns the outcome of a step after which the cluster rests. */
    ReconcileLoop.Outcome goOn(Ledger ledger, Instant now) {
        Instant until = Collections.min(List.of(settled.orElseThrow().until(), ledger.nextHeartbeat()));
        Duration pace = RestPace.USUAL;
        if (isCalm(now)) {
            Instant look = Stream.concat(
                            checks(ledger.access()).map(due -> due.plus(LATE_CHECK)), checksOutOfStep(ledger))
                    .min(Comparator.naturalOrder())
                    .orElse(until);
            pace = Collections.max(List.of(pace, Duration.between(now, look)));
        }
        return new ReconcileLoop.Outcome(ledger, Collections.min(List.of(pace, Duration.between(now, until))), false);
    }

    /**
     * Returns the checks of users that can't wait for the next heartbeat. They are made on time, so that they are due again with that
     * heartbeat. A late check would come 30 s after the last one, and so would stay between two heartbeats for good.
     */
    private static Stream<Instant> checksOutOfStep(Ledger ledger) {
        return ledger.access().users().values().stream()
                .map(AccessLedger.UsersCheck::due)
                .filter(due -> due.plus(LATE_CHECK).isBefore(ledger.nextHeartbeat()));
    }

    /** Returns the last plan's observation while the rest lasts. A clock that was set back ends the rest, too. */
    private Optional<Settled> lasting(Instant now) {
        return settled.filter(last -> !now.isBefore(last.since()) && now.isBefore(last.until()));
    }
}
