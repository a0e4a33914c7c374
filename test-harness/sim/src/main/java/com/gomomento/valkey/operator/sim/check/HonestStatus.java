package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * S18: a status may turn Active only if the cluster matched its spec within the last 25 s. It need not match at this
 * very moment. Slow calls may lie between an observation and the status that results from it.
 *
 * <p>That is promised in tier 1, because a second fault can hide the first from an operator. In no tier is a status Active but not Available,
 * unless its cluster hibernates.
 */
public final class HonestStatus extends Invariant implements Goal.Witness {

    private static final long SHORTLY_MILLIS = 25_000;
    private static final long EVERY_MILLIS = 500;

    /** How long news of a fault may take. */
    private static final long UNHEARD_MILLIS = 1_000;

    private final Goal goal;
    private final Map<String, Long> lastGoodMillis = new TreeMap<>();

    /** When each server last had the right view: all members and no others. */
    private final Map<NodeId, Long> lastKnewMillis = new TreeMap<>();

    private long nextMillis;
    private long lastFaultMillis = Long.MIN_VALUE / 2;

    /** Checks the world that {@code truth} shows. */
    public HonestStatus(Truth truth) {
        super("S18 Honest status", truth);
        this.goal = new Goal(truth);
    }

    @Override
    public void moment() {
        if (truth().timeline().nowMillis() >= nextMillis) {
            nextMillis = truth().timeline().nowMillis() + EVERY_MILLIS;
            truth().clusters().forEach(this::note);
        }
    }

    /** Note the current state, because the fault may end what an operator has just seen. */
    @Override
    public void faultAhead() {
        lastFaultMillis = truth().timeline().nowMillis();
        truth().clusters().forEach(this::note);
    }

    /** Note the current state, because gossip about dead nodes may spoil it in the next moment. */
    @Override
    public void foundActive(String clusterUid) {
        truth().cluster(clusterUid).ifPresent(this::note);
    }

    private void note(Stored cluster) {
        if (members(cluster).isEmpty()) {
            lastGoodMillis.put(key(cluster), truth().timeline().nowMillis());
        }
    }

    /**
     * Returns the first problem that an operator could have seen. Ignores ValkeyNodes, because operators write them
     * themselves in the same step.
     */
    private Optional<String> members(Stored cluster) {
        return goal.gapOfServers(cluster, this);
    }

    /**
     * Ignores problems that are at most 500 ms old. An operator asks one server after the other, so each view has its
     * own moment. Gossip about a dead node may reach one server just before it leaves another.
     */
    @Override
    public Optional<String> judge(Roster.Instance process, Optional<String> gap) {
        long now = truth().timeline().nowMillis();
        NodeId id = process.server().id();
        if (gap.isEmpty()) {
            lastKnewMillis.put(id, now);
        }
        boolean knewLately = now - lastKnewMillis.getOrDefault(id, Long.MIN_VALUE / 2) <= EVERY_MILLIS;
        return knewLately ? Optional.empty() : gap;
    }

    /** Identifies a spec. Leaves out {@code paused}, because pausing doesn't change which members are wanted. */
    private static String key(Stored cluster) {
        Content.Spec spec = cluster.cluster().spec();
        return cluster.uid() + "/" + spec.config() + "/" + cluster.cluster().shards() + "/" + spec.replicasPerShard()
                + "/" + spec.podAnnotations();
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        if (after.key().kind() != Kind.CLUSTER) {
            // An operator that writes has just looked, perhaps for the first time since the spec changed.
            after.owner().flatMap(truth()::cluster).ifPresent(this::note);
            return;
        }
        Optional<ClusterStatus> status = after.cluster().status();
        check(
                status.filter(HonestStatus::active)
                        .filter(told -> !hibernates(told))
                        .flatMap(told -> told.condition(ClusterStatus.AVAILABLE))
                        .filter(available -> !available.holds())
                        .isEmpty(),
                "a status is Active, but not Available");
        Optional<ClusterStatus> earlier = before.cluster().status();
        boolean turned = status.filter(HonestStatus::active).isPresent()
                && (earlier.filter(HonestStatus::active).isEmpty()
                        || earlier.get().observedGeneration() != status.get().observedGeneration());
        if (!turned) {
            return;
        }
        ClusterStatus said = status.orElseThrow();
        check(
                said.observedGeneration() <= after.cluster().generation(),
                "a status reports generation " + said.observedGeneration() + ", which does not exist yet");
        boolean unheard = truth().timeline().nowMillis() - lastFaultMillis <= UNHEARD_MILLIS;
        if (said.observedGeneration() < after.cluster().generation() || unheard || truth().tier() != Tier.ONE) {
            return;
        }
        if (hibernates(said)) {
            check(
                    truth().hibernates(after.uid())
                            && truth().roster().existing(after.uid()).stream().noneMatch(truth()::podStays),
                    after.key() + " says that it hibernates, but it has a pod or was not asked to");
            return;
        }
        note(after);
        long lastGood = lastGoodMillis.getOrDefault(key(after), Long.MIN_VALUE / 2);
        check(
                truth().timeline().nowMillis() - lastGood <= SHORTLY_MILLIS,
                after.key() + " turned Active without matching its spec: "
                        + members(after).orElse("nothing is wrong"));
    }

    private static boolean hibernates(ClusterStatus status) {
        return status.condition(ClusterStatus.HIBERNATING).isPresent();
    }

    static boolean active(ClusterStatus status) {
        return status.state() == ClusterState.ACTIVE;
    }
}
