package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.declare.UserDeclaration;
import com.gomomento.valkey.operator.core.model.External;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.ServiceOptions;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Acl;
import com.gomomento.valkey.operator.sim.world.Scenario.ClusterPlan;
import com.gomomento.valkey.operator.sim.world.ServerInputs.Poison;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Users who change their specs. */
final class Users {

    private static final String NO_SUCH_CONFIG = "no-such-config";

    private final World world;
    private final List<Runnable> corrections = new ArrayList<>();
    private final Map<String, ServerInputs> servers = new TreeMap<>();

    private final Map<String, List<UserDeclaration>> users = new TreeMap<>();

    /** The version that each ValkeyConfig names now, by the version that it named at first. */
    private final Map<String, String> versions = new TreeMap<>();

    Users(World world) {
        this.world = world;
    }

    /** Corrects everything now: no cluster stays paused or invalid, and deleted clusters that were to come back do. */
    void settle() {
        corrections.forEach(Runnable::run);
        corrections.clear();
    }

    void change(Happening.Kind kind, Dice dice) {
        ClusterPlan plan = dice.pick(world.scenario().clusters());
        Optional<Stored> found = world.api().get(ObjectKey.cluster(plan.key()));
        if (found.isEmpty()) {
            return;
        }
        Stored cluster = found.get();
        switch (kind) {
            case WISH_ANNOTATION -> {
                SortedMap<String, String> annotations = new TreeMap<>();
                annotations.put("team", "team-" + dice.below(5));
                changeSpec(
                        cluster,
                        "annotations " + annotations,
                        spec -> new Content.Spec(
                                spec.config(), spec.shards(), spec.replicasPerShard(), annotations, spec.paused()));
            }
            case WISH_PAUSE -> {
                changeSpec(cluster, "pause", spec -> paused(spec, true));
                later(dice, cluster, "no pause", spec -> paused(spec, false));
            }
            case WISH_INVALID -> {
                changeSpec(cluster, "a ValkeyConfig that does not exist", spec -> config(spec, NO_SUCH_CONFIG));
                later(dice, cluster, "its ValkeyConfig again", spec -> config(spec, World.config(plan.version())));
            }
            case WISH_DELETE -> delete(plan, dice);
            case WISH_REPLICAS -> {
                int replicas = dice.below(3);
                changeSpec(
                        cluster,
                        replicas + " replicas a shard",
                        spec -> new Content.Spec(
                                spec.config(), spec.shards(), replicas, spec.podAnnotations(), spec.paused()));
            }
            case WISH_SHARDS -> {
                int shards = plan.reach().isStandalone() ? 1 : Math.max(shards(dice), leastShards(plan, cluster));
                changeSpec(
                        cluster,
                        shards + " shards",
                        spec -> new Content.Spec(
                                spec.config(), shards, spec.replicasPerShard(), spec.podAnnotations(), spec.paused()));
            }
            case WISH_POISON -> {
                Poison poison = dice.chance(500) ? Poison.NAME : Poison.VALUE;
                servers(plan, "poisons", inputs -> inputs.anotherAtStart().with(poison));
                correct(plan, dice);
            }
            case WISH_DIRECTIVE -> {
                boolean unusable = dice.chance(250);
                servers(
                        plan,
                        unusable ? "spoils" : "changes at run time",
                        inputs -> unusable ? inputs.with(Poison.VALUE) : inputs.anotherLive());
                if (unusable) {
                    correct(plan, dice);
                }
            }
            case WISH_USERS -> changeUsers(plan, dice);
            case WISH_OUTSIDE -> {
                world.trace().tell("user", "opens or closes " + plan.key().name());
                world.api().change(cluster.key(), cluster.uid(), content -> {
                    Content.Cluster now = (Content.Cluster) content;
                    return now.withSpec(now.spec().with(toggled(now.spec().reach())));
                });
            }
            case WISH_MEMORY -> {
                int steps = dice.below(4);
                servers(plan, "resizes", inputs -> inputs.withMemory(steps));
            }
            default -> servers(plan, "changes", ServerInputs::anotherAtStart);
        }
    }

    /** Opens a cluster to clients outside of Kubernetes if it is closed, and closes it if it is open. */
    static Reach toggled(Reach reach) {
        ServiceOptions balanced = new ServiceOptions(ServiceOptions.Type.LOAD_BALANCER, new TreeMap<>(), List.of());
        if (reach.isStandalone()) {
            return reach.service().isExposed() ? Reach.STANDALONE : new Reach(reach.mode(), balanced, Optional.empty());
        }
        return reach.external().isPresent()
                ? Reach.DEFAULT
                : new Reach(
                        reach.mode(),
                        reach.service(),
                        Optional.of(new External("example.com", External.DEFAULT_FIRST_PORT, true, balanced)));
    }

    private void changeUsers(ClusterPlan plan, Dice dice) {
        List<UserDeclaration> good = UserFaults.draw(dice, dice.pick(List.of("get", "set")));
        List<UserDeclaration> first = dice.chance(300) ? UserFaults.draw(dice, Acl.TYPO) : good;
        users.put(plan.version(), first);
        servers(plan, "asks for " + first + " in", UnaryOperator.identity());
        Runnable correction = () -> {
            if (!first.equals(good) && users.replace(plan.version(), first, good)) {
                servers(plan, "corrects the users of", UnaryOperator.identity());
            }
        };
        corrections.add(correction);
        world.timeline().after(dice.between(2_000, 25_000), correction);
    }

    /** Returns how many shards the data needs. A cache that evicts has filled all that there are. */
    int leastShards(ClusterPlan plan, Stored cluster) {
        MemoryPlan memory = world.scenario().memory();
        if (!memory.isFull()) {
            return 1;
        }
        return memory.evicts() ? cluster.cluster().shards() : plan.shards();
    }

    private static int shards(Dice dice) {
        return 1 + dice.below(5);
    }

    /** Returns the first salt with which a happening asks for this number of shards, if there is only one cluster. */
    static long saltFor(int shards) {
        for (long salt = 1; ; salt++) {
            Dice dice = new Dice(salt);
            dice.below(1);
            if (shards(dice) == shards) {
                return salt;
            }
        }
    }

    /** Lets the ValkeyConfig of the first cluster name the ValkeyImage of this version. */
    void useVersion(String version) {
        ClusterPlan plan = world.scenario().clusters().getFirst();
        versions.put(plan.version(), version);
        servers(plan, "names Valkey " + version + " in", UnaryOperator.identity());
    }

    private void correct(ClusterPlan plan, Dice dice) {
        correctLater(dice, () -> servers(plan, "corrects", inputs -> inputs.with(Poison.NONE)));
    }

    /** Corrects a mistake later, but only once. */
    void correctLater(Dice dice, Runnable how) {
        boolean[] corrected = new boolean[1];
        Runnable correction = () -> {
            if (!corrected[0]) {
                corrected[0] = true;
                how.run();
            }
        };
        corrections.add(correction);
        world.timeline().after(dice.between(2_000, 25_000), correction);
    }

    private void servers(ClusterPlan plan, String verb, UnaryOperator<ServerInputs> how) {
        ServerInputs inputs = how.apply(servers.getOrDefault(plan.version(), world.firstInputs()));
        servers.put(plan.version(), inputs);
        ObjectKey key = ObjectKey.catalog(
                com.gomomento.valkey.operator.sim.kubernetes.Kind.CONFIG, World.config(plan.version()));
        world.trace().tell("user", verb + " ValkeyConfig " + key.name());
        world.api()
                .get(key)
                .ifPresent(config -> world.api()
                        .change(
                                key,
                                config.uid(),
                                _ -> World.configOf(
                                        versions.getOrDefault(plan.version(), plan.version()),
                                        inputs,
                                        Optional.ofNullable(users.get(plan.version())))));
    }

    private void delete(ClusterPlan plan, Dice dice) {
        world.trace().tell("user", "deletes ValkeyCluster " + plan.key());
        world.api().delete(ObjectKey.cluster(plan.key()), 0);
        if (dice.chance(700)) {
            Runnable again = () -> {
                if (world.api().get(ObjectKey.cluster(plan.key())).isEmpty()) {
                    world.ask(plan);
                }
            };
            corrections.add(again);
            world.timeline().after(dice.between(0, 5_000), again);
        }
    }

    private void later(Dice dice, Stored cluster, String what, UnaryOperator<Content.Spec> how) {
        Runnable correction = () -> changeSpec(cluster, what, how);
        corrections.add(correction);
        world.timeline().after(dice.between(500, 20_000), correction);
    }

    private void changeSpec(Stored cluster, String what, UnaryOperator<Content.Spec> how) {
        world.trace().tell("user", "wishes for " + cluster.key().name() + ": " + what);
        world.api().change(cluster.key(), cluster.uid(), content -> {
            Content.Cluster now = (Content.Cluster) content;
            Content.Spec changed = how.apply(now.spec());
            return now.withSpec(changed.sized(changed.shards(), now.spec().autoscaling())
                    .with(now.spec().reach())
                    .with(now.spec().data()));
        });
    }

    private static Content.Spec paused(Content.Spec spec, boolean paused) {
        return new Content.Spec(spec.config(), spec.shards(), spec.replicasPerShard(), spec.podAnnotations(), paused);
    }

    private static Content.Spec config(Content.Spec spec, String config) {
        return new Content.Spec(config, spec.shards(), spec.replicasPerShard(), spec.podAnnotations(), spec.paused());
    }
}
