package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Counts the faults of a world, and finds its tier. A fault is over when its cause has ended and all clusters have recovered. So two
 * faults with a recovery between them are still tier 1.
 */
public final class FaultCount {

    /** A command that is on its way when a cut ends can still replace a primary. So clusters must stay well for this long. */
    private static final long RECOVERED_MILLIS = 1_000;

    private final Timeline timeline;
    private final List<BooleanSupplier> causes = new ArrayList<>();
    private Tier tier = Tier.ONE;
    private Tier highest = Tier.THREE;
    private int total;
    private Runnable onStrike = () -> {};
    private int open;
    private long troubledAtMillis;

    FaultCount(Timeline timeline) {
        this.timeline = timeline;
    }

    /** Returns the highest tier that the world has reached so far. */
    public Tier tier() {
        return tier;
    }

    /** Returns the number of all faults so far. */
    public int total() {
        return total;
    }

    /** True if no fault lasts, and the clusters have recovered from the last one. */
    public boolean areOver() {
        return open == 0;
    }

    /** Lets {@link #admits} keep the world from rising above a tier. */
    public void limitTo(Tier limit) {
        highest = limit;
    }

    /** True if so many more faults may strike now. */
    public boolean admits(int more) {
        return highest == Tier.THREE || open + more <= highest.number();
    }

    /** True if a cluster may be deleted now. */
    public boolean admitsADeletion() {
        return highest == Tier.THREE || areOver();
    }

    /** Calls {@code listener} just before each fault is counted. */
    public void onStrike(Runnable listener) {
        onStrike = listener;
    }

    /** A fault strikes now. It is one fault, however many pods it hits. */
    public void strike() {
        onStrike.run();
        total++;
        open++;
        troubledAtMillis = timeline.nowMillis();
        if (open > tier.number()) {
            tier = open == 2 ? Tier.TWO : Tier.THREE;
        }
    }

    /** The cause of the fault that has just struck lasts for {@code millis} from now. */
    public void lastsFor(long millis) {
        long until = timeline.nowMillis() + millis;
        lastsWhile(() -> timeline.nowMillis() < until);
    }

    /** The cause of the fault that has just struck lasts until {@code cause} is false for the first time. */
    public void lastsWhile(BooleanSupplier cause) {
        causes.add(cause);
    }

    /** Somebody changes roles or rights by hand. */
    public void byHand() {
        strike();
        tier = Tier.THREE;
    }

    /** Notices a cluster that is deleted during a fault. */
    public void heard(ApiServer.Change change) {
        if (open > 0 && change.deleted() && change.object().key().kind() == Kind.CLUSTER) {
            tier = Tier.THREE;
        }
    }

    /** Some time has passed. */
    public void moment(Truth truth) {
        causes.removeIf(cause -> !cause.getAsBoolean());
        if (open == 0) {
            return;
        }
        if (!causes.isEmpty() || !truth.clusters().stream().allMatch(cluster -> hasRecovered(cluster, truth))) {
            troubledAtMillis = timeline.nowMillis();
        } else if (timeline.nowMillis() - troubledAtMillis >= RECOVERED_MILLIS) {
            open = 0;
        }
    }

    /** The status may be older than the fault, so the servers are asked, too. A paused or invalid cluster can't become Active. */
    private static boolean hasRecovered(Stored cluster, Truth truth) {
        boolean settled = cluster.cluster().spec().paused()
                || cluster.cluster()
                        .status()
                        .filter(status ->
                                status.state() == ClusterState.ACTIVE || status.state() == ClusterState.INVALID)
                        .isPresent();
        return settled && new Goal(truth).gapOfServers(cluster, (_, gap) -> gap).isEmpty();
    }
}
