package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.reconcile.rescue.UrgentFailovers;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Decides how much less often a cluster at rest is polled, where the usual pace would cost too much: in a large cluster, whose n servers
 * each list all n, and in a large fleet.
 *
 * <p>That holds only for clusters whose servers elect a primary by themselves. A crash is noticed by the held connections, and all that
 * Kubernetes knows by its watches, so no failover waits for a poll.
 */
public final class RestPace {

    /** What the planner asks for while it waits for nothing. */
    static final Duration USUAL = Duration.ofSeconds(5);

    private static final int MEMBERS_A_LOOK = 50;
    private static final int CLUSTERS_A_LOOK = 250;

    /** A large fleet lengthens the interval by at most this factor, so that users changed by hand are still set back within a heartbeat. */
    private static final int MOST_FOR_A_FLEET = 3;

    private RestPace() {}

    /**
     * Returns when to step again at the latest. That is never after the next heartbeat.
     *
     * @param clusters how many the operator looks after
     */
    public static Duration requeueAfter(ReconcileLoop.Outcome outcome, int clusters, Instant now) {
        Ledger ledger = outcome.ledger();
        if (!outcome.requeueAfter().equals(USUAL) || ledger.unsettledSince().isPresent()) {
            return outcome.requeueAfter();
        }
        Optional<ClusterSpec> resting = ledger.lastGood()
                .filter(spec -> spec.shards() >= UrgentFailovers.LEAST_VOTERS
                        && spec.replicasPerShard() > 0
                        && !ServerConfig.forbidsElections(spec));
        if (resting.isEmpty()) {
            return outcome.requeueAfter();
        }
        int times = Math.max(
                Math.ceilDiv(resting.get().members(), MEMBERS_A_LOOK),
                Math.min(MOST_FOR_A_FLEET, Math.ceilDiv(clusters, CLUSTERS_A_LOOK)));
        Duration heartbeat = Duration.between(now, ledger.nextHeartbeat());
        return Collections.max(List.of(USUAL, Collections.min(List.of(USUAL.multipliedBy(times), heartbeat))));
    }
}
