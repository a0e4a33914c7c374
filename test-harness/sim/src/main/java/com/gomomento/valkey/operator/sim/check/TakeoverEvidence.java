package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.Optional;

/**
 * S5: an operator requests a planned failover only from a replica in sync. It may also be too late: if the primary has
 * just ended or been replaced, the engine refuses.
 *
 * <p>A takeover without the primary's consent is allowed only if the primary has ended, is frozen or has lost its pod.
 * A majority may also elect a replica if a partition has reset all its connections to the primary, which then looks dead to each voter,
 * or if {@link NodeLosses} calls the primary lost.
 * In tier 1, no other replica of this primary may have more data.
 */
public final class TakeoverEvidence extends Invariant {
    private final NodeLosses nodeLosses;

    /** Checks the world that {@code truth} shows. */
    public TakeoverEvidence(Truth truth) {
        super("S5 Failover", truth);
        this.nodeLosses = new NodeLosses(truth);
    }

    @Override
    public void moment() {
        nodeLosses.look();
    }

    @Override
    public void beforeCommand(ValkeyAction action, Server server) {
        // A server that has become primary since the operator looked will refuse.
        if (!(action instanceof ValkeyAction.Failover failover)
                || server.report().role() == Role.PRIMARY) {
            return;
        }
        Optional<Roster.Instance> primary = truth().roster().find(failover.primary());
        switch (failover.mode()) {
            case GRACEFUL, SPREAD ->
                check(
                        primary.isPresent()
                                && (server.inSyncWith(primary.get().server())
                                        || isReplica(primary.get())
                                        || followsSuccessorOf(primary.get(), server)
                                        || primary.get().server().hasEnded()),
                        failover.node() + " is told to take over, but is not in sync with its primary");
            case TAKEOVER -> {
                boolean dead =
                        primary.isEmpty() || !primary.get().server().answers() || !truth().podStays(primary.get());
                check(
                        dead || isOutvoted(primary.get(), server) || isLostWithNode(primary.get(), server),
                        failover.node() + " is told to take over from a primary that is alive");
                if (truth().tier() == Tier.ONE) {
                    truth().roster().find(server.id()).ifPresent(taker -> checkBest(taker, failover));
                }
            }
        }
    }

    private boolean isOutvoted(Roster.Instance primary, Server taker) {
        return truth().network().resets(primary.server().ip(), taker.ip())
                && truth().cutOff(primary)
                && truth().roster()
                        .find(taker.id())
                        .filter(process -> !truth().cutOff(process))
                        .isPresent();
    }

    /** A standalone server is promoted only after the pod's deletion. */
    private boolean isLostWithNode(Roster.Instance primary, Server taker) {
        return taker.standalone().isEmpty()
                && truth().api()
                        .get(primary.pod())
                        .filter(pod -> nodeLosses.isLost(primary, pod, taker))
                        .isPresent();
    }

    private static boolean isReplica(Roster.Instance process) {
        return process.server().report().role() == Role.REPLICA;
    }

    private void checkBest(Roster.Instance taker, ValkeyAction.Failover failover) {
        for (Roster.Instance other : truth().roster().existing(taker.clusterUid())) {
            // A sibling may be cut off together with the primary. The operator does not wait for it for ever.
            boolean sibling = truth().network().reaches(taker.server(), other.server())
                    && truth().podStays(other)
                    && other.server().report().self().primary().equals(Optional.of(failover.primary()));
            // The offset of a former primary that has never been in sync may be of another history.
            sibling &= other.server().hasCopy() || !taker.server().hasCopy();
            // A primary's pings raise the offset, too.
            check(
                    !sibling
                            || other.server().offset() <= taker.server().offset()
                            || other.server().keys().equals(taker.server().keys()),
                    taker + " is told to take over, but " + other + " has more data");
        }
    }

    private boolean followsSuccessorOf(Roster.Instance primary, Server replica) {
        return replica.report()
                .self()
                .primary()
                .flatMap(truth().roster()::find)
                .filter(next -> next.shard().equals(primary.shard())
                        && next.server().configEpoch() > primary.server().configEpoch())
                .isPresent();
    }
}
