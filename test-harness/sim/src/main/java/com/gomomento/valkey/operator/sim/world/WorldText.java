package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Resizing;
import com.gomomento.valkey.operator.sim.kubernetes.StorageClass;
import com.gomomento.valkey.operator.sim.store.Bucket;
import com.gomomento.valkey.operator.sim.valkey.Workload;
import com.gomomento.valkey.operator.sim.world.Scenario.ClusterPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A drawn scenario as one line of words, which says the same whatever later builds draw from its seed.
 *
 * <pre>seed=7 heal=60000 NOTES cluster=cache shards=3 replicas=1 volumes WISH_TEMPLATE@14000/12 KILL_PRIMARY@15200/-5</pre>
 *
 * <p>A word in capitals is a {@link Trait}, or a {@link Happening} with its time in ms and its salt. The words after {@code cluster=NAME}
 * describe that cluster. A word that is left out means the simplest choice, so a world with fewer words is a smaller one.
 */
final class WorldText {
    private static final String NAMESPACE = "shop";
    private static final int MACHINES = 3;
    private static final Set<String> OF_WORLD = Set.of("seed", "heal", "operators", "machines", "full");
    private static final Set<String> OF_CLUSTER = Set.of(
            "cluster",
            "version",
            "shards",
            "replicas",
            "standalone",
            "outside",
            "volumes",
            "network",
            "fsync-always",
            "delete-volumes",
            "keep-unused",
            "backups",
            "every",
            "keep",
            "max-age",
            "bootstrap");

    private WorldText() {}

    /** Refuses a scenario that has more than words can say, such as a probe. */
    static String write(Scenario scenario) {
        List<String> words = new ArrayList<>(List.of("seed=" + scenario.seed(), "heal=" + scenario.healMillis()));
        addUnless(words, "operators", scenario.operators(), 1);
        addUnless(words, "machines", scenario.machines(), MACHINES);
        MemoryPlan memory = scenario.memory();
        if (!memory.equals(MemoryPlan.EMPTY)) {
            Workload load = memory.perShard();
            words.add("full=" + load.bytes() + "," + load.writesPerSecond() + "," + load.bytesPerWrite() + ","
                    + (memory.evicts() ? "evicts," : "keeps,") + memory.resizing());
        }
        scenario.traits().forEach(trait -> words.add(trait.name()));
        scenario.clusters().forEach(plan -> write(plan, words));
        scenario.happenings().forEach(next -> words.add(next.kind() + "@" + next.atMillis() + "/" + next.salt()));
        String text = String.join(" ", words);
        Check.that(read(text).equals(scenario), "only a drawn scenario can be written as words, but not " + scenario);
        return text;
    }

    private static void write(ClusterPlan plan, List<String> words) {
        words.add("cluster=" + plan.key().name());
        addUnless(words, "version", plan.version(), Scenarios.VERSIONS.getLast());
        addUnless(words, "shards", plan.shards(), 1);
        addUnless(words, "replicas", plan.replicas(), 0);
        addIf(words, "standalone", plan.reach().isStandalone());
        addIf(
                words,
                "outside",
                !plan.reach().equals(Reach.DEFAULT) && !plan.reach().equals(Reach.STANDALONE));
        plan.data().storage().ifPresent(storage -> {
            words.add("volumes");
            addIf(words, "network", storage.className().isPresent());
            addIf(words, "fsync-always", storage.fsync() == Storage.Fsync.ALWAYS);
            addIf(words, "delete-volumes", storage.whenDeleted() == Storage.WhenDeleted.DELETE);
            addIf(
                    words,
                    "keep-unused=" + storage.keepUnused().toSeconds(),
                    !storage.keepUnused().equals(Storage.KEEP_UNUSED));
        });
        plan.data().backup().ifPresent(backup -> {
            words.add("backups=" + backup.onShardLoss().name());
            if (backup.schedule().orElse(null) instanceof BackupScenarios.EveryMinute(int second)) {
                words.add("every=" + second);
            }
            backup.retention().count().ifPresent(count -> words.add("keep=" + count));
            backup.retention().maxAge().ifPresent(age -> words.add("max-age=" + age.toSeconds()));
        });
        bootstraps(plan.key())
                .forEach((name, bootstrap) -> addIf(
                        words, "bootstrap=" + name, plan.data().bootstrap().equals(bootstrap)));
    }

    private static Map<String, Optional<Bootstrap>> bootstraps(ClusterKey key) {
        Map<String, Optional<Bootstrap>> all = new LinkedHashMap<>();
        all.put("backup", BackupScenarios.fromBackup(key));
        all.put("store", Optional.of(new Bootstrap.FromStore(Bucket.STORE, BackupScenarios.earlierBackup(key))));
        all.put("newest", Optional.of(new Bootstrap.FromStore(Bucket.STORE, Bootstrap.FromStore.NEWEST)));
        all.put("import", BackupScenarios.importing(false));
        all.put("cut-over", BackupScenarios.importing(true));
        return all;
    }

    private static void addUnless(List<String> words, String name, Object value, Object simplest) {
        addIf(words, name + "=" + value, !value.equals(simplest));
    }

    private static void addIf(List<String> words, String word, boolean holds) {
        if (holds) {
            words.add(word);
        }
    }

    /** Throws {@link IllegalArgumentException} for a word that it does not know. */
    static Scenario read(String text) {
        Map<String, String> world = new HashMap<>();
        List<Map<String, String>> clusters = new ArrayList<>();
        List<Happening> happenings = new ArrayList<>();
        Set<Trait> traits = EnumSet.noneOf(Trait.class);
        for (String word : text.strip().split("\\s+", -1)) {
            String[] parts = word.split("[=@/]", -1);
            String name = parts[0];
            String value = parts.length > 1 ? parts[1] : "";
            if (name.equals("cluster")) {
                clusters.add(new HashMap<>());
            }
            if (OF_WORLD.contains(name)) {
                world.put(name, value);
            } else if (OF_CLUSTER.contains(name)) {
                Check.that(!clusters.isEmpty(), "'" + word + "' must come after cluster=NAME");
                clusters.getLast().put(name, value);
            } else if (parts.length == 3) {
                Happening.Kind kind = named(Happening.Kind.values(), name);
                happenings.add(new Happening(number(word, value), kind, number(word, parts[2])));
            } else {
                traits.add(named(Trait.values(), word));
            }
        }
        Check.that(
                world.containsKey("seed") && world.containsKey("heal") && !clusters.isEmpty(),
                "a world needs seed=NUMBER, heal=MILLISECONDS and cluster=NAME");
        happenings.sort(Comparator.comparingLong(Happening::atMillis));
        long heal = number(world, "heal", 0);
        happenings.forEach(next -> Check.that(next.atMillis() <= heal, next + " comes after heal=" + heal));
        return new Scenario(
                number(world, "seed", 0),
                (int) number(world, "operators", 1),
                (int) number(world, "machines", MACHINES),
                clusters.stream().map(WorldText::cluster).toList(),
                happenings,
                heal,
                Optional.empty(),
                Optional.ofNullable(world.get("full")).map(WorldText::memory).orElse(MemoryPlan.EMPTY),
                traits);
    }

    private static MemoryPlan memory(String value) {
        String[] parts = value.split(",", -1);
        Check.that(parts.length == 5, "full is '" + value + "', allowed is BYTES,WRITES,BYTES,evicts|keeps,RESIZING");
        return new MemoryPlan(
                new Workload(number("full", parts[0]), number("full", parts[1]), number("full", parts[2])),
                parts[3].equals("evicts"),
                named(Resizing.values(), parts[4]));
    }

    private static ClusterPlan cluster(Map<String, String> words) {
        ClusterKey key = new ClusterKey(NAMESPACE, words.getOrDefault("cluster", ""));
        String version = words.getOrDefault("version", Scenarios.VERSIONS.getLast());
        Check.that(
                Scenarios.VERSIONS.contains(version),
                "version is '" + version + "', allowed are " + Scenarios.VERSIONS);
        Reach reach = words.containsKey("standalone") ? Reach.STANDALONE : Reach.DEFAULT;
        DataSpec data = words.containsKey("backups")
                ? new DataSpec(Optional.of(backups(words)), bootstrap(key, words), 0)
                : DataSpec.NONE;
        return new ClusterPlan(
                key,
                version,
                (int) number(words, "shards", 1),
                (int) number(words, "replicas", 0),
                words.containsKey("outside") ? Users.toggled(reach) : reach,
                words.containsKey("volumes") ? data.withStorage(Optional.of(storage(words))) : data);
    }

    private static Optional<Bootstrap> bootstrap(ClusterKey key, Map<String, String> words) {
        Map<String, Optional<Bootstrap>> all = bootstraps(key);
        String name = words.get("bootstrap");
        Check.that(name == null || all.containsKey(name), "bootstrap is '" + name + "', allowed are " + all.keySet());
        return all.getOrDefault(name, Optional.empty());
    }

    private static Storage storage(Map<String, String> words) {
        return new Storage(
                "1Gi",
                words.containsKey("network") ? Optional.of(StorageClass.NETWORK.objectName()) : Optional.empty(),
                words.containsKey("fsync-always") ? Storage.Fsync.ALWAYS : Storage.Fsync.EVERY_SECOND,
                words.containsKey("delete-volumes") ? Storage.WhenDeleted.DELETE : Storage.WhenDeleted.RETAIN,
                number(words, "keep-unused").map(Duration::ofSeconds).orElse(Storage.KEEP_UNUSED));
    }

    private static BackupSpec backups(Map<String, String> words) {
        return new BackupSpec(
                Bucket.STORE,
                number(words, "every").map(second -> new BackupScenarios.EveryMinute(second.intValue())),
                new BackupSpec.Retention(
                        number(words, "keep").map(Long::intValue),
                        number(words, "max-age").map(Duration::ofSeconds)),
                named(BackupSpec.OnShardLoss.values(), words.getOrDefault("backups", "")),
                Optional.empty(),
                false);
    }

    private static long number(Map<String, String> words, String name, long simplest) {
        return number(words, name).orElse(simplest);
    }

    private static Optional<Long> number(Map<String, String> words, String name) {
        return Optional.ofNullable(words.get(name)).map(value -> number(name, value));
    }

    private static long number(String name, String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " has '" + value + "', allowed is a number", e);
        }
    }

    private static <T extends Enum<T>> T named(T[] all, String name) {
        for (T one : all) {
            if (one.name().equals(name)) {
                return one;
            }
        }
        throw new IllegalArgumentException("'" + name + "' is not known here, allowed are " + List.of(all));
    }
}
