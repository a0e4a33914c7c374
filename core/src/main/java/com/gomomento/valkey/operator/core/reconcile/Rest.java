package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.access.PasswordHistory;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.Restrictions;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.port.KubernetesPort.Present;
import com.gomomento.valkey.operator.core.reconcile.step.SteadyReports;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Spares a cluster the plans that would find nothing to do. After such a plan, steps only ask the servers and check the users, until
 * something has changed or the next heartbeat is due (docs/adr/0046-no-plan-at-rest.md). Each cluster needs its own. Not shared between
 * threads.
 */
public final class Rest {

    /** What the last plan has seen when it found nothing to do, and when the next plan is due in any case. */
    record Settled(Present cluster, Resolution resolution, Observation observation, Instant since, Instant until) {}

    private Optional<Settled> settled = Optional.empty();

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

    /** Begins after a step that {@link #mayFollow}. */
    void begin(Present cluster, Resolution resolution, Observation observation, Ledger ledger, Instant now) {
        Instant until = cluster.published()
                .flatMap(status -> status.details().backup())
                .flatMap(BackupSummary::next)
                .filter(backup -> backup.isBefore(ledger.nextHeartbeat()))
                .orElse(ledger.nextHeartbeat());
        settled = Optional.of(new Settled(cluster, resolution, observation, now, until));
    }

    /** Returns what the last plan has seen, if this step needs nothing new but the servers' answers. */
    Optional<Settled> known(Ledger ledger, Instant now) {
        return lasting(now)
                .filter(_ -> checks(ledger.access()).allMatch(now::isBefore))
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

    /** Returns the outcome of a step without a plan. */
    ReconcileLoop.Outcome goOn(Ledger ledger, Instant now) {
        Duration left = Duration.between(now, settled.orElseThrow().until());
        return new ReconcileLoop.Outcome(ledger, Collections.min(List.of(RestPace.USUAL, left)), false);
    }

    /** Returns the last plan's observation while the rest lasts. A clock that was set back ends the rest, too. */
    private Optional<Settled> lasting(Instant now) {
        return settled.filter(last -> !now.isBefore(last.since()) && now.isBefore(last.until()));
    }
}
