package com.gomomento.valkey.operator.core.reconcile.standalone;

import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Predicate;

/**
 * Ends a living primary once the chosen replica has every write. A primary is never demoted: its clients would stay connected and get errors, and
 * some workers exit on those.
 *
 * <p>No step relies on time. The pause only tests whether the replica keeps up, and ends by itself if the operator dies. The primary takes
 * writes again until it has begun to shut down, so the replica is compared with it once more after that.
 */
record PrimaryShutdown(StandalonePort.Session primary, StandalonePort.Session heir, InstantSource clock) {
    private static final Duration PAUSE = Duration.ofSeconds(3);

    /** The replica gets this long to receive what it lacks. */
    private static final Duration CATCHING_UP = Duration.ofSeconds(2);

    /** How often to check that the shutdown has begun. The command uses a connection of its own, so a check may overtake it. */
    private static final int LOOKS_FOR_SHUTDOWN = 10;

    /** Takes the latest answers of both. Returns {@code Applied} only if the primary will never take a write again. */
    ActionResult run(StandaloneReport.Answer leader, StandaloneReport.Answer replica) {
        if (!leader.stopping() && replica.offset().compareTo(leader.offset()) < 0) {
            // After a full sync, a primary sends nothing for up to a second. Clients need not wait during that time.
            var _ = catchesUp(leader);
        }
        ActionResult paused = primary.pause(PAUSE);
        if (!(paused instanceof ActionResult.Applied)) {
            return paused;
        }
        if (!(primary.look() instanceof StandaloneReport.Answer still && catchesUp(still))) {
            primary.resume();
            // This counts as a failed try, so that the next one waits: each stops the writes of all clients.
            return new ActionResult.Unknown(
                    "the replica did not receive the last writes within " + CATCHING_UP.toSeconds() + " s");
        }
        ActionResult begun = primary.beginShutdown();
        if (begun instanceof ActionResult.Rejected) {
            primary.resume();
            return begun;
        }
        for (int i = 0; i < LOOKS_FOR_SHUTDOWN && primary.look() instanceof StandaloneReport.Answer now; i++) {
            if (now.stopping() && catchesUp(now)) {
                primary.shutdownNow();
                return new ActionResult.Applied();
            }
            if (now.stopping()) {
                // A stopping primary also ends when only another replica has caught up. The link of the chosen replica
                // then goes down, just as if it had read everything. Without the comparison of the offsets, that
                // replica would be promoted although it lacks the last writes.
                return ended(primary.awaitEnd() && hasReadAll() && catchesUp(now));
            }
        }
        return ended(primary.awaitEnd() && hasReadAll());
    }

    private static ActionResult ended(boolean isProven) {
        return isProven
                ? new ActionResult.Applied()
                : new ActionResult.Unknown("the old primary was told to stop, and has not been seen to");
    }

    private boolean catchesUp(StandaloneReport.Answer leader) {
        return await(replica -> replica.offset().compareTo(leader.offset()) >= 0);
    }

    private boolean hasReadAll() {
        return await(replica -> !isLinked(replica));
    }

    /** Polls the replica until it meets the goal, or has lost its link and can't change any more. Each round trip is pause enough. */
    private boolean await(Predicate<StandaloneReport.Answer> goal) {
        Instant end = clock.instant().plus(CATCHING_UP);
        while (heir.look() instanceof StandaloneReport.Answer replica) {
            if (goal.test(replica)) {
                return true;
            }
            if (!isLinked(replica) || !clock.instant().isBefore(end)) {
                return false;
            }
        }
        return false;
    }

    private static boolean isLinked(StandaloneReport.Answer replica) {
        return replica.link().filter(NodeReport.ReplicaLink::up).isPresent();
    }
}
