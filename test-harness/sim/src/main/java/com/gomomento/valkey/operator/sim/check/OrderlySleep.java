package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import java.time.Instant;

/**
 * S44: a hibernation ends a primary only after its replicas, and only if it writes to a volume. S29 checks that the shard has those
 * writes when it wakes up.
 */
final class OrderlySleep extends Invariant {

    /** A cluster that is to hibernate may still lose a primary to a repair. */
    private boolean endsAllPods;

    OrderlySleep(Truth truth) {
        super("S44 Orderly sleep", truth, Tier.ONE);
    }

    @Override
    public void planned(ClusterStatus status, Instant since) {
        endsAllPods = status.message().contains("ending all pods");
    }

    @Override
    public void wrote(WriteListener.Verb verb, Stored before, Stored after) {
        ended(verb, before)
                .filter(process -> endsAllPods
                        && isPutToSleep(process)
                        && !process.server().serves().isEmpty()
                        && process.server().answers()
                        && !truth().cutOff(process))
                .ifPresent(primary -> {
                    check(
                            truth().roster().existing(primary.clusterUid()).stream()
                                    .noneMatch(other -> truth().podStays(other)
                                            && other.server().inSyncWith(primary.server())),
                            "an operator ends " + primary + " before its replica, which may take over");
                    check(
                            primary.server()
                                    .report()
                                    .load()
                                    .details()
                                    .appendOnlyFile()
                                    .isPresent(),
                            "an operator ends " + primary + ", which writes no append-only file");
                });
    }
}
