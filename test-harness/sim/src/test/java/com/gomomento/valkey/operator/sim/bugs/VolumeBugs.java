package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.primaries.RequireReplicaRule;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.volumes.AppendOnlyFileRule;
import com.gomomento.valkey.operator.core.plan.volumes.RecoveryRule;
import com.gomomento.valkey.operator.core.plan.volumes.RetireVolumesRule;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.world.Happening;
import com.gomomento.valkey.operator.sim.world.Program;
import com.gomomento.valkey.operator.sim.world.Scenario;
import com.gomomento.valkey.operator.sim.world.Scenarios;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/** The bugs of operators with volumes, and the histories in which they show. */
final class VolumeBugs {

    private static final long STANDS_MILLIS = 20_000;

    private VolumeBugs() {}

    static List<HistoricalBug> all() {
        return List.of(
                bug(
                        "RestartBesideTheReplica",
                        "S29",
                        HistoricalBug.with(Map.of(RecoveryRule.class, new RestartBesideTheReplica())),
                        history(1, 1, Happening.Kind.KILL_MAJORITY),
                        1),
                bug(
                        "AnyPrimaryWillDo",
                        "S36",
                        new AnyPrimaryWillDo(),
                        history(1, 1, Happening.Kind.CUT_IN_FAILOVER),
                        1),
                bug(
                        "DeleteUnread",
                        "S36",
                        new DeleteUnread(),
                        seed -> Scenarios.read("seed=" + seed
                                + " heal=70000 cluster=cache replicas=1 standalone volumes CUT_PRIMARY_OFF@20000/"
                                + seed),
                        2),
                bug(
                        "DeleteAfterACrash",
                        "S36",
                        new DeleteUnread(),
                        seed -> Scenarios.read("seed=" + seed
                                + " heal=40000 REPLICAS_LAG cluster=cache replicas=1 standalone volumes fsync-always KILL_PRIMARY@20000/"
                                + seed),
                        1),
                bug(
                        "MoveWithoutFsync",
                        "S29",
                        new MoveWithoutFsync(),
                        history(2, 0, Happening.Kind.CUT_IN_RESHARDING),
                        1),
                bug(
                        "DeleteWithTheMember",
                        "S30",
                        HistoricalBug.with(Map.of(RetireVolumesRule.class, new DeleteWithTheMember())),
                        VolumeBugs::deathDuringFirstFile,
                        23),
                bug(
                        "WritesBehindAPartition",
                        "S39",
                        HistoricalBug.with(Map.of(RequireReplicaRule.class, (Rule.Repair) (_, _) -> {})),
                        seed -> Scenarios.read("seed=" + seed
                                + " heal=70000 cluster=cache replicas=1 standalone volumes CUT_PRIMARY_OFF@20000/"
                                + seed),
                        2),
                bug(
                        "FsyncOnAFullDisk",
                        "S33",
                        HistoricalBug.with(Map.of(AppendOnlyFileRule.class, new FsyncOnAFullDisk())),
                        VolumeBugs::growthOnAFullDisk,
                        1));
    }

    private static HistoricalBug bug(
            String name, String invariant, Planning planning, LongFunction<Scenario> histories, long from) {
        return new HistoricalBug(name, invariant, new Program(planning, Program.PRODUCTION.guard()), histories, from);
    }

    /** A replica is replaced, and its primary ends a few seconds later. */
    private static Scenario deathDuringFirstFile(long seed) {
        return history(1, 1, Happening.Kind.KILL_MAJORITY)
                .apply(seed)
                .with(List.of(
                        new Happening(STANDS_MILLIS, Happening.Kind.KILL_SERVER, seed),
                        new Happening(
                                STANDS_MILLIS + new Dice(seed).between(3_000, 6_000),
                                Happening.Kind.KILL_MAJORITY,
                                seed)));
    }

    private static Scenario growthOnAFullDisk(long seed) {
        return history(1, 0, Happening.Kind.FULL_DISK)
                .apply(seed)
                .with(List.of(
                        new Happening(STANDS_MILLIS, Happening.Kind.FULL_DISK, seed),
                        new Happening(STANDS_MILLIS + 12_000, Happening.Kind.WISH_SHARDS, seed)));
    }

    private static LongFunction<Scenario> history(int shards, int replicas, Happening.Kind kind) {
        Scenario.ClusterPlan plan = new Scenario.ClusterPlan(
                new ClusterKey("shop", "cache"),
                "9.1.2",
                shards,
                replicas,
                Reach.DEFAULT,
                DataSpec.NONE.withStorage(Optional.of(Storage.of("1Gi"))));
        return seed -> new Scenario(
                seed, 1, 3, List.of(plan), List.of(new Happening(STANDS_MILLIS, kind, seed)), STANDS_MILLIS + 15_000);
    }
}
