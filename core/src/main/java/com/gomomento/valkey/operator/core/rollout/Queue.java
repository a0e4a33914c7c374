package com.gomomento.valkey.operator.core.rollout;

import com.gomomento.valkey.operator.core.declare.RolloutLimits;
import com.gomomento.valkey.operator.core.declare.SharedConfig;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ClusterStatus.Condition;
import java.util.Optional;

/** The rollout of one changed ValkeyConfig or ValkeyImage. Add the clusters that have begun, and then those that wait, in their order. */
final class Queue {

    private final String object;
    private int users;
    private int failed;

    /** The number of clusters that are updating, or that come before the next waiting cluster. */
    private int ahead;

    private int firstOpenOrder = Integer.MAX_VALUE;

    /** {@code source} is a key of {@link SharedConfig#sources}. */
    Queue(String source) {
        this.object = source.replaceFirst("/", " '") + "'";
    }

    void addUser() {
        users++;
    }

    void addFailed() {
        failed++;
    }

    void addAhead(Participant cluster) {
        ahead++;
        firstOpenOrder = Math.min(firstOpenOrder, cluster.order());
    }

    /** Returns the condition for waiting clusters if too many clusters have failed with the change. */
    Optional<Condition> stop(RolloutLimits limits) {
        return failed > limits.maxFailed().orElse(0)
                ? pending(
                        Turn.STOPPED,
                        "the change of " + object + " has stopped, because other clusters have failed with it")
                : Optional.empty();
    }

    /** Returns what the next cluster waits for. The message names no other team's cluster, and does not change whenever a cluster is done. */
    Optional<Condition> delay(Participant next, RolloutLimits limits) {
        if (firstOpenOrder < next.order()) {
            return pending(
                    "EarlierClusters",
                    "the change of " + object + " first goes to the clusters with a lower rollout-order");
        }
        int most = limits.atATime(users);
        return ahead >= most
                ? pending(
                        "MaxClusters",
                        "the change of " + object + " waits for its turn, because rollout.maxClusters allows " + most
                                + " at a time")
                : Optional.empty();
    }

    static Optional<Condition> pending(String reason, String message) {
        return Optional.of(new Condition(ClusterStatus.ROLLOUT_PENDING, true, reason, message));
    }
}
