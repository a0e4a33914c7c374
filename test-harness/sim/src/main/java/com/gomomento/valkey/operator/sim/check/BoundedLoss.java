package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.sim.valkey.Server;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * S39: a failover of a primary with a volume loses at most 12 s of writes. The promise is for one or two shards, and begins when a replica has
 * been in sync for as long as an operator needs to see that. A planned failover and {@code spec.paused} let it begin anew.
 */
public final class BoundedLoss extends Invariant {

    private static final long MOST_MILLIS = 12_000;

    /** An operator looks at least every 5 s. */
    private static final long NOTICED_MILLIS = 6_000;

    private static final int MOST_SHARDS = 2;

    /** What is known of a primary that has taken writes. */
    private static final class Writes {
        private long replicatedSince;
        private long replicatedAt;
        private long lastAt;
        private boolean alone;

        /** Returns for how long it has taken writes that no replica has, if the promise held before. */
        long unreplicatedMillis() {
            return replicatedAt - replicatedSince >= NOTICED_MILLIS ? lastAt - replicatedAt : 0;
        }
    }

    private final Map<NodeId, Writes> primaries = new HashMap<>();

    /** Checks the world that {@code truth} shows. */
    public BoundedLoss(Truth truth) {
        super("S39 Bounded loss", truth, Tier.ONE);
    }

    @Override
    public void served(Roster.Instance instance, int slot) {
        List<Roster.Instance> others = truth().roster().existing(instance.clusterUid());
        Server server = instance.server();
        boolean paused = truth().cluster(instance.clusterUid())
                .filter(cluster -> cluster.cluster().spec().paused())
                .isPresent();
        if (paused || server.persistence().isEmpty() || server.view().voters().size() > MOST_SHARDS) {
            primaries.remove(server.id());
            return;
        }
        long now = truth().timeline().nowMillis();
        boolean replicated = others.stream()
                .anyMatch(other ->
                        other.server().inSyncWith(server) && truth().network().reaches(server, other.server()));
        Writes writes = primaries.get(server.id());
        if (replicated && (writes == null || writes.alone)) {
            writes = new Writes();
            writes.replicatedSince = now;
            primaries.put(server.id(), writes);
        }
        if (writes == null) {
            return;
        }
        writes.alone = !replicated;
        writes.replicatedAt = replicated ? now : writes.replicatedAt;
        writes.lastAt = now;
        // A former primary may go on after its successor has begun.
        if (others.stream().anyMatch(other -> isSuccessor(other, instance, slot))) {
            judge(server.id());
        }
    }

    private static boolean isSuccessor(Roster.Instance other, Roster.Instance primary, int slot) {
        return other.sharesShardWith(primary)
                && other.server().ownSlots().contains(slot)
                && other.server().configEpoch() > primary.server().configEpoch();
    }

    @Override
    public void afterCommand(ValkeyAction action, Server server) {
        if (action instanceof ValkeyAction.Failover failover) {
            if (failover.mode() == ValkeyAction.Failover.Mode.TAKEOVER) {
                judge(failover.primary());
            } else {
                primaries.remove(failover.primary());
            }
        }
    }

    private void judge(NodeId primary) {
        Writes writes = primaries.get(primary);
        if (writes != null) {
            check(
                    writes.unreplicatedMillis() <= MOST_MILLIS,
                    () -> truth().roster().find(primary).orElseThrow() + " is replaced, and has taken writes for "
                            + writes.unreplicatedMillis() + " ms after it has lost touch with its replicas");
        }
    }
}
