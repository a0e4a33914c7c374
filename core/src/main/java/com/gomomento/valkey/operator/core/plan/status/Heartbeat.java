package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The signs of life that each cluster logs by the clock. Users alert when they stop. While something differs from the spec, they
 * come with the reason: people who have nothing but the log must find there what the status says.
 *
 * @param due whether this step gives them
 * @param next when the next ones are due
 */
public record Heartbeat(boolean due, Instant next) {

    private static final String TARGET = "operator.controller";

    /**
     * Logs the signs of life if they are due. This must come before the rules. With a heartbeat, everything that is still true is
     * logged once more, and what the rules log must not be forgotten with the rest.
     */
    public static Heartbeat of(Optional<ClusterStatus> published, Draft draft, Ledger ledger, Instant now) {
        Instant due = ledger.nextHeartbeat();
        if (due.isAfter(now)) {
            draft.wakeBy(due);
            return new Heartbeat(false, due);
        }
        draft.forgetWhatWasSaid();
        draft.tell(Journal.Level.INFO, TARGET + ".acl", "ACL reconcile tick");
        draft.tell(Journal.Level.INFO, TARGET + ".tls", "TLS reconcile tick");
        published
                .filter(status -> status.state() == ClusterState.ACTIVE || status.state() == ClusterState.UPDATING)
                .ifPresent(status -> draft.tell(
                        Journal.Level.INFO,
                        TARGET,
                        "active tick",
                        "shards",
                        status.shards(),
                        "nodes",
                        status.nodes().size()));
        Instant next = ledger.afterHeartbeat(now).nextHeartbeat();
        draft.wakeBy(next);
        return new Heartbeat(true, next);
    }

    /** Logs why the cluster differs from its spec, if signs of life are due and the last step saw it as well. */
    public void explain(ClusterStatus status, Draft draft, Ledger ledger) {
        boolean stuck = status.state() == ClusterState.INVALID || status.state() == ClusterState.FAILED;
        if (!due || status.message().isEmpty() || (ledger.unsettledSince().isEmpty() && !stuck)) {
            return;
        }
        boolean trouble = stuck
                || draft.reasons().stream().anyMatch(reason -> reason.kind().isTrouble());
        List<Object> fields = new ArrayList<>(List.of("state", status.state().word(), "reason", status.message()));
        ledger.unsettledSince()
                .map(since -> since.truncatedTo(ChronoUnit.SECONDS).toString())
                .ifPresent(since -> fields.addAll(List.of("since", since)));
        draft.tell(
                trouble ? Journal.Level.WARN : Journal.Level.INFO,
                TARGET,
                "cluster is not as wished",
                fields.toArray());
    }
}
