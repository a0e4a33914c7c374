package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.load.Autoscaling;
import com.gomomento.valkey.operator.core.load.Measure;
import com.gomomento.valkey.operator.core.load.Policy;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Outcomes;
import com.gomomento.valkey.operator.core.observe.Work;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.check.ScalesByTheRules;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.world.Scenario.ClusterPlan;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The load of sharded clusters, and users who scale by it, in worlds with {@link Trait#AUTOSCALING}. They have dice of their own. */
final class Loads {

    /** With the 30 s of the real program, the faults would be over before the first decision. */
    static final long ROUND_MILLIS = 2_000;

    /** Under a steady load, an autoscaler has decided by then. A trend needs ten rounds, and a window or a cooldown is shorter. */
    static final long DECIDED_MILLIS = 12 * ROUND_MILLIS;

    private static final int MOST_SHARDS = 5;

    /** So 10,000 commands a second use all the CPU of a pod. */
    private static final double CPU_SECONDS_OF_A_COMMAND = 50e-6;

    private static final int HOT_SLOT = 0;

    private static final Map<Measure, Integer> OUT =
            Map.of(Measure.CPU, 80, Measure.MEMORY, 80, Measure.BANDWIDTH, 100);
    private static final Map<Measure, Integer> IN = Map.of(Measure.CPU, 30, Measure.MEMORY, 30, Measure.BANDWIDTH, 30);
    private static final List<Policy> POLICIES = List.of(
            Policy.Targets.of(Map.of(Measure.CPU, 70)),
            Policy.Targets.of(Map.of(Measure.CPU, 70, Measure.MEMORY, 70)),
            Policy.Thresholds.of(OUT, IN),
            Policy.Thresholds.of(OUT, IN),
            Policy.Thresholds.of(OUT, Map.of()));

    /** What clients send to a cluster in a second: commands on all slots, and on one key. */
    private enum Load {
        QUIET(1_000, 0, 100),
        BUSY(22_000, 0, 100),
        LARGE_VALUES(3_000, 0, 10_000),
        HOT_KEY(2_000, 8_000, 100);

        private final int even;
        private final int hot;
        private final int bytesOfACommand;

        Load(int even, int hot, int bytesOfACommand) {
            this.even = even;
            this.hot = hot;
            this.bytesOfACommand = bytesOfACommand;
        }
    }

    /** What a server had served when it was last asked. */
    private record Counters(long atMillis, long commands, long bytes) {}

    private final World world;
    private final ScalesByTheRules rules;
    private final List<ClusterPlan> plans;
    private final Map<String, Load> loads = new HashMap<>();
    private final Map<Server, Counters> counters = new HashMap<>();

    Loads(World world) {
        this.world = world;
        this.rules = new ScalesByTheRules(world.truth(), world::count);
        this.plans = world.scenario().clusters().stream()
                .filter(plan -> !plan.reach().isStandalone())
                .toList();
        world.invariants().add(rules);
    }

    ScalesByTheRules rules() {
        return rules;
    }

    List<ClusterKey> clusters() {
        return plans.stream().map(ClusterPlan::key).toList();
    }

    /** Plans all changes of loads and specs. The last of them come before the faults end. */
    void begin() {
        long end = Math.max(1, world.scenario().healMillis() - 1);
        for (ClusterPlan plan : plans) {
            Dice dice = new Dice(
                            world.scenario().seed() ^ 0x10ad ^ plan.key().name().hashCode())
                    .split();
            send(plan, dice.pick(List.of(Load.values())));
            world.timeline().after(dice.between(0, end / 4), () -> edit(plan, true, dice));
            for (int i = 1 + dice.below(2); i > 0; i--) {
                Load load = dice.chance(400) ? Load.QUIET : dice.pick(List.of(Load.values()));
                world.timeline().after(dice.between(end / 3, end), () -> send(plan, load));
            }
            for (int i = dice.below(3); i > 0; i--) {
                world.timeline().after(dice.between(end / 3, end), () -> edit(plan, dice.chance(600), dice));
            }
        }
    }

    private void send(ClusterPlan plan, Load load) {
        world.trace().tell("clients", "the load of " + plan.key().name() + " is " + load);
        loads.put(plan.key().name(), load);
    }

    private void edit(ClusterPlan plan, boolean on, Dice dice) {
        Optional<Stored> found = world.api().get(ObjectKey.cluster(plan.key()));
        if (found.isEmpty()) {
            return;
        }
        Stored cluster = found.get();
        Content.Cluster content = cluster.cluster();
        int least = new Users(world).leastShards(plan, cluster);
        Optional<Autoscaling> autoscaling = on ? Optional.of(draw(least, dice)) : Optional.empty();
        // Without autoscaling, a cluster goes back to spec.shards. Some users write the present size there.
        int shards = Math.max(
                least,
                !on && dice.chance(500) ? content.shards() : content.spec().shards());
        world.invariants().faultAhead();
        world.trace().tell("user", "wishes for " + plan.key().name() + ": " + shards + " shards and " + autoscaling);
        world.api()
                .change(
                        cluster.key(),
                        cluster.uid(),
                        _ -> content.withSpec(content.spec().sized(shards, autoscaling)));
    }

    private static Autoscaling draw(int least, Dice dice) {
        int min = Math.max(least, dice.pick(List.of(1, 1, 2)));
        int max = Math.max(min, (int) dice.between(3, MOST_SHARDS));
        Policy policy = dice.pick(POLICIES);
        boolean targets = policy instanceof Policy.Targets;
        return new Autoscaling(
                min, max, policy, timing(targets ? 2 : 0, dice), timing(4, dice), targets && dice.chance(150));
    }

    private static Autoscaling.Timing timing(int windowSeconds, Dice dice) {
        return new Autoscaling.Timing(Duration.ofSeconds(windowSeconds), Duration.ofSeconds(dice.between(0, 24)));
    }

    /** Returns the counters of a server. The time since the last sample counts with the present load and the present slots. */
    LoadSample sample(Server server) {
        long now = world.timeline().nowMillis();
        Load load = world.roster()
                .find(server.id())
                .flatMap(process -> world.truth().cluster(process.clusterUid()))
                .map(cluster -> loads.get(cluster.key().name()))
                .orElse(Load.QUIET);
        SlotSet slots = server.ownSlots();
        long perSecond = (long) load.even * slots.size() / SlotSet.COUNT + (slots.contains(HOT_SLOT) ? load.hot : 0);
        Counters last = counters.getOrDefault(server, new Counters(now, 0, 0));
        long commands = perSecond * (now - last.atMillis()) / 1000;
        Counters next = new Counters(now, last.commands() + commands, last.bytes() + commands * load.bytesOfACommand);
        counters.put(server, next);
        NodeReport.Reachable report = server.report();
        return new LoadSample(
                server.id() + "/" + server.startedAtMillis(),
                world.timeline().now(),
                now * 1000,
                next.commands() * CPU_SECONDS_OF_A_COMMAND,
                report.memory().usedBytes(),
                report.memory().maxBytes(),
                next.commands(),
                1,
                next.bytes() / 2,
                next.bytes() / 2,
                report.role(),
                slots.size(),
                server.offset(),
                new Work((double) next.commands(), 0, world.scenario().memory().evicts()),
                0,
                Outcomes.NONE);
    }
}
