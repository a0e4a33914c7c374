package com.gomomento.valkey.operator.core.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * {@code spec.failover}: how soon a primary that has fallen silent, or is blocked by a script, is given up.
 *
 * @param silenceSeconds how long a Kubernetes node must be silent, from 2 to 30; empty for the defaults. Those of a cluster with
 *     volumes are in {@link #forVolumes}.
 * @param busySeconds how long a script may block a server; 0 for ever
 */
public record FailoverPolicy(OnNodeLoss onNodeLoss, Optional<Integer> silenceSeconds, int busySeconds) {
    private static final int USUAL_BUSY_SECONDS = 60;
    private static final int MOST_BUSY_SECONDS = 86_400;

    /** The policy of a cluster without {@code spec.failover}. */
    public static final FailoverPolicy DEFAULT = new FailoverPolicy(OnNodeLoss.FAST, Optional.empty());

    /** A replica counts whole seconds, so it can confirm no shorter silence. */
    private static final int LEAST_SECONDS = 2;

    /** Kubernetes itself notices a lost Kubernetes node soon after this time. */
    private static final int MOST_SECONDS = 30;

    /** A takeover costs the old primary its pod, and nobody votes on it. */
    private static final int TAKEOVER_SECONDS = 4;

    /** A short network partition, or the pause of a virtual machine for maintenance, is over by then. */
    private static final int SECONDS_WITH_VOLUMES = 15;

    /** Refuses a silence outside of the limits. */
    public FailoverPolicy {
        silenceSeconds.ifPresent(seconds -> Check.that(
                seconds >= LEAST_SECONDS && seconds <= MOST_SECONDS,
                "spec.failover.silenceSeconds is " + seconds + ", allowed is " + LEAST_SECONDS + " to "
                        + MOST_SECONDS));
        Check.that(
                busySeconds >= 0 && busySeconds <= MOST_BUSY_SECONDS,
                "spec.failover.busySeconds is " + busySeconds + ", allowed is 0 to " + MOST_BUSY_SECONDS);
    }

    /** Creates a policy with the default for scripts. */
    public FailoverPolicy(OnNodeLoss onNodeLoss, Optional<Integer> silenceSeconds) {
        this(onNodeLoss, silenceSeconds, USUAL_BUSY_SECONDS);
    }

    /** Returns when a script is ended that has blocked its server since this time; empty if it never is. */
    public Optional<Instant> endOfScript(Instant since) {
        return busySeconds == 0 ? Optional.empty() : Optional.of(since.plusSeconds(busySeconds));
    }

    /** Returns what this policy means in a cluster with {@code spec.storage}, where the data matters more than some seconds. */
    public FailoverPolicy forVolumes() {
        return new FailoverPolicy(onNodeLoss, Optional.of(silenceSeconds.orElse(SECONDS_WITH_VOLUMES)), busySeconds);
    }

    /** True if the operator acts on its own evidence. */
    public boolean isFast() {
        return onNodeLoss == OnNodeLoss.FAST;
    }

    /** Returns the silence after which the other primaries are asked to elect a replica. */
    public Duration beforeElection() {
        return Duration.ofSeconds(silenceSeconds.orElse(LEAST_SECONDS));
    }

    /** Returns the silence after which a replica takes over if no election is possible. */
    public Duration beforeTakeover() {
        return Duration.ofSeconds(silenceSeconds.orElse(TAKEOVER_SECONDS));
    }

    /** Who finds out that the Kubernetes node of a primary is lost. */
    public enum OnNodeLoss {
        /** The operator does, within seconds. */
        FAST,
        /** The other primaries do, or else Kubernetes. */
        WAIT_FOR_KUBERNETES
    }
}
