package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.store.Bucket;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Short histories, one for each great change in a cluster's life. A {@link Probe} can disturb each of their steps. */
public final class Journeys {

    private static final ClusterKey CACHE = new ClusterKey("shop", "cache");
    private static final long STANDS_MILLIS = 20_000;
    private static final String ATOMIC = "9.1.2";
    private static final String KEY_BY_KEY = "8.1.1";

    private Journeys() {}

    /** Returns all journeys, by name. */
    public static SortedMap<String, Scenario> all() {
        SortedMap<String, Scenario> all = new TreeMap<>();
        all.put("bootstrap", journey(ATOMIC, 3, 1, List.of()));
        // These salts turn 2 shards into 4, and 4 into 2.
        all.put("scale out", journey(ATOMIC, 2, 1, List.of(at(Happening.Kind.WISH_SHARDS, Users.saltFor(4)))));
        all.put("scale in", journey(KEY_BY_KEY, 4, 1, List.of(at(Happening.Kind.WISH_SHARDS, Users.saltFor(2)))));
        all.put("roll", journey(ATOMIC, 2, 1, List.of(at(Happening.Kind.WISH_TEMPLATE, 1))));
        all.put("replace", journey(KEY_BY_KEY, 3, 1, List.of(at(Happening.Kind.KILL_SERVER, 1))));
        all.put("quorum", journey(ATOMIC, 3, 1, List.of(at(Happening.Kind.KILL_MAJORITY, 1))));
        all.put("lost shard", journey(ATOMIC, 3, 0, List.of(at(Happening.Kind.KILL_SHARD, 1))));
        all.put("standalone roll", standalone(ATOMIC, 0, Happening.Kind.WISH_TEMPLATE));
        all.put("standalone failover", standalone(KEY_BY_KEY, 2, Happening.Kind.KILL_MAJORITY));
        all.put("restore", withData(BackupScenarios.fromBackup(CACHE), List.of()));
        all.put("import", withData(BackupScenarios.importing(false), List.of()));
        all.put(
                "refill",
                withData(
                        Optional.empty(),
                        List.of(
                                new Happening(STANDS_MILLIS / 4, Happening.Kind.WISH_BACKUP, 1),
                                new Happening(2 * STANDS_MILLIS, Happening.Kind.KILL_SHARD, 1))));
        return all;
    }

    /** The cluster keeps one backup, and refills lost slots from it. */
    private static Scenario withData(Optional<Bootstrap> bootstrap, List<Happening> happenings) {
        BackupSpec backup = new BackupSpec(
                Bucket.STORE,
                Optional.empty(),
                new BackupSpec.Retention(Optional.of(1), Optional.empty()),
                BackupSpec.OnShardLoss.RESTORE,
                Optional.empty(),
                false);
        return new Scenario(
                1,
                1,
                3,
                List.of(new Scenario.ClusterPlan(
                        CACHE, ATOMIC, 2, 0, Reach.DEFAULT, new DataSpec(Optional.of(backup), bootstrap, 0))),
                happenings,
                happenings.isEmpty() ? STANDS_MILLIS : 2 * STANDS_MILLIS + 1);
    }

    private static Scenario standalone(String version, int replicas, Happening.Kind kind) {
        return new Scenario(
                1,
                1,
                3,
                List.of(new Scenario.ClusterPlan(CACHE, version, 1, replicas, Reach.STANDALONE)),
                List.of(at(kind, 1)),
                STANDS_MILLIS + 1);
    }

    private static Scenario journey(String version, int shards, int replicas, List<Happening> happenings) {
        return new Scenario(
                1,
                1,
                3,
                List.of(new Scenario.ClusterPlan(CACHE, version, shards, replicas)),
                happenings,
                happenings.isEmpty() ? 1 : STANDS_MILLIS + 1);
    }

    private static Happening at(Happening.Kind kind, long salt) {
        return new Happening(STANDS_MILLIS, kind, salt);
    }
}
