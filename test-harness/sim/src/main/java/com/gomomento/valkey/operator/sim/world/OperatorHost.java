package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.port.LeasePort;
import com.gomomento.valkey.operator.core.reconcile.Leadership;
import com.gomomento.valkey.operator.core.reconcile.LoadLoop;
import com.gomomento.valkey.operator.core.reconcile.ReconcileLoop;
import com.gomomento.valkey.operator.core.reconcile.RolloutLoop;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Life;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.check.FaultCount;
import com.gomomento.valkey.operator.sim.check.Truth;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.ApiWeather;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Mirror;
import com.gomomento.valkey.operator.sim.kubernetes.SimKubernetesPort;
import com.gomomento.valkey.operator.sim.kubernetes.SimLease;
import com.gomomento.valkey.operator.sim.kubernetes.WriteListener;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.ValkeyNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A place where an operator runs. When its process ends, a new one starts there. */
final class OperatorHost {

    private static final List<Integer> CLOCK_SPEEDS_PERCENT = List.of(50, 90, 100, 110, 200);

    private final World world;
    private final String name;
    private final Timeline timeline;
    private final Dice dice;
    private final ApiServer api;
    private final ValkeyNetwork network;
    private final FaultCount faults;
    private final Program program;
    private final Hooks hooks;
    private final long lateMillis;
    private final ApiWeather apiWeather = new ApiWeather();
    private final CommandWeather commandWeather = new CommandWeather();
    private final FaultInWrite comingCrash = new FaultInWrite();
    private final FaultInWrite comingPause = new FaultInWrite();
    private Life life = new Life();
    private Optional<Mirror> mirror = Optional.empty();
    private Optional<SimOperator> operator = Optional.empty();
    private long starts;
    private int pods = 1;
    private Optional<Leadership> leadership = Optional.empty();

    /** Everything that the world wants to hear from an operator. */
    record Hooks(WriteListener writes, CommandListener commands, Journal journal) {}

    /** A fault that strikes after some more writes, and lasts for {@code millis}. */
    private static final class FaultInWrite {
        private int writesLeft;
        private long millis;

        void schedule(int writes, long lastingMillis) {
            writesLeft = writes;
            millis = lastingMillis;
        }

        void cancel() {
            writesLeft = 0;
        }

        /** Counts a write. Returns true if the fault is due with it. */
        boolean countWrite() {
            return writesLeft > 0 && --writesLeft == 0;
        }
    }

    OperatorHost(World world, String name, Dice dice, Program program, Hooks hooks, long lateMillis) {
        Truth truth = world.truth();
        this.world = world;
        this.name = name;
        this.lateMillis = lateMillis;
        this.timeline = truth.timeline();
        this.dice = dice;
        this.api = truth.api();
        this.network = truth.network();
        this.faults = truth.faults();
        this.program = program;
        this.hooks = hooks;
    }

    /** Returns the name of its pod. A process that has crashed starts again in the same pod. */
    String pod() {
        return name + "-pod-" + pods;
    }

    ApiWeather apiWeather() {
        return apiWeather;
    }

    CommandWeather commandWeather() {
        return commandWeather;
    }

    /** Starts a process. */
    void start() {
        starts++;
        life = new Life();

        Mirror fresh = new Mirror(
                api,
                timeline,
                dice.split(),
                apiWeather,
                life,
                key -> operator.orElseThrow().wake(key));
        SimKubernetesPort kubernetes =
                new SimKubernetesPort(api, fresh, timeline, dice.split(), apiWeather, life, (verb, before, after) -> {
                    hooks.writes().wrote(verb, before, after);
                    countWrite();
                });
        SimValkeyPort valkey = new SimValkeyPort(
                network,
                timeline,
                dice.split(),
                life,
                commandWeather,
                program.guard(),
                world.loads(),
                counting(hooks.commands()));
        ReconcileLoop loop =
                new ReconcileLoop(kubernetes, valkey, hooks.journal(), api.zoneSpread(), program.planning());
        operator = Optional.of(new SimOperator(timeline, life, loop, lateMillis));
        loop.watchNodes(operator.orElseThrow()::wake);
        mirror = Optional.of(fresh);
        world.lease().ifPresent(lease -> share(lease, loop, fresh));
        if (api.sharedChanges().isPresent()) {
            follow(new RolloutLoop(kubernetes, hooks.journal(), operator.orElseThrow()::wake), life);
        }
        world.loads().ifPresent(loads -> {
            for (ClusterKey key : loads.clusters()) {
                sample(key, new LoadLoop(key, kubernetes.load(), valkey, hooks.journal()), life);
            }
        });
    }

    private void share(SimLease lease, ReconcileLoop loop, Mirror watched) {
        // A draw from the host's dice would turn the world into another one than it is without a Lease.
        Dice own = new Dice(world.scenario().seed() ^ (pod() + starts).hashCode());
        LeasePort port = lease.port(
                apiWeather,
                own,
                () -> world.operators().stream()
                        .filter(other -> !other.name.equals(name))
                        .map(OperatorHost::pod)
                        .collect(Collectors.toSet()));
        int speed = world.scenario().has(Trait.CLOCKS_DRIFT) ? own.pick(CLOCK_SPEEDS_PERCENT) : 100;
        LeaseThread thread = new LeaseThread(timeline, port, pod(), hooks.journal(), speed);
        leadership = Optional.of(thread.leadership());
        loop.follow(thread.leadership());
        thread.run(life, operator.orElseThrow(), watched::ready);
    }

    /** True if a process runs here that does not stand by. */
    boolean leads() {
        return !life.ended() && leadership.map(Leadership::leads).orElse(true);
    }

    private void follow(RolloutLoop rollouts, Life process) {
        timeline.after(RolloutLoop.EVERY.toMillis(), () -> {
            if (!process.ended()) {
                if (leads() && operator.orElseThrow().pausedForMillis() == 0) {
                    rollouts.step(timeline.now());
                }
                follow(rollouts, process);
            }
        });
    }

    private void sample(ClusterKey key, LoadLoop load, Life process) {
        timeline.after(Loads.ROUND_MILLIS, () -> {
            if (!process.ended()) {
                if (leads() && operator.orElseThrow().pausedForMillis() == 0) {
                    world.loads().orElseThrow().rules().roundBegins(name, key);
                    operator.orElseThrow().sample(load);
                }
                sample(key, load, process);
            }
        });
    }

    private CommandListener counting(CommandListener inner) {
        return new CommandListener() {
            @Override
            public void passed(ValkeyAction action, NodeReport.Reachable seen) {
                inner.passed(action, seen);
            }

            @Override
            public void before(ValkeyAction action, Server server) {
                inner.before(action, server);
            }

            @Override
            public void toldStandalone(String command, Server server) {
                inner.toldStandalone(command, server);
                countWrite();
            }

            @Override
            public void stops(Server server) {
                inner.stops(server);
            }

            @Override
            public void changedUsers(Server server) {
                inner.changedUsers(server);
                countWrite();
            }

            @Override
            public void after(ValkeyAction action, Server server) {
                inner.after(action, server);
                countWrite();
            }
        };
    }

    private void countWrite() {
        operator.ifPresent(SimOperator::wrote);
        if (comingCrash.countWrite() && faults.admits(1)) {
            faults.strike();
            crash(comingCrash.millis);
        }
        // Steps happen inside each other. Any other step that is under way would stand still, too.
        boolean isOnlyStep = steps() == 1
                && world.operators().stream().mapToLong(OperatorHost::steps).sum() == 1;
        if (isOnlyStep && comingPause.countWrite() && faults.admits(1)) {
            pause(comingPause.millis);
            timeline.pass(Duration.ofMillis(comingPause.millis));
        }
    }

    private long steps() {
        return operator.map(SimOperator::steps).orElse(0L);
    }

    /** Lets the process stand still, with its watches and its renewals of the Lease. That counts as a fault. */
    void pause(long millis) {
        faults.strike();
        world.trace().tell("fault", pod() + " stands still for " + millis + " ms");
        operator.orElseThrow().pause(millis);
        api.kinds().forEach(kind -> disturbWatch(kind, millis, false));
    }

    /** Lets the process stand still just after its {@code count}th write from now. The rest of that step rests on old news. */
    void pauseInWrite(int count, long millis) {
        comingPause.schedule(count, millis);
    }

    /** Ends the process with SIGTERM. The next one starts in a new pod. */
    void replace(long restartAfterMillis) {
        if (!life.ended()) {
            leadership.ifPresent(Leadership::release);
            operator.orElseThrow().finish();
            pods++;
            crash(restartAfterMillis);
        }
    }

    /** Ends the process now. A new one starts after {@code restartAfterMillis}. */
    void crash(long restartAfterMillis) {
        if (life.ended()) {
            return;
        }
        life.end();
        comingCrash.cancel();
        faults.lastsFor(restartAfterMillis);
        long mine = starts;
        timeline.after(restartAfterMillis, () -> {
            if (mine == starts) {
                start();
            }
        });
    }

    /** Ends the process just after its {@code count}th write from now took effect. */
    void crashInWrite(int count, long restartAfterMillis) {
        comingCrash.schedule(count, restartAfterMillis);
    }

    /**
     * Ends the process now and starts the next one at once. Its lists are from the time when Kubernetes was at
     * {@code version}. For {@code silentMillis}, its watches report nothing newer.
     */
    void rewind(long version, long silentMillis) {
        faults.lastsFor(silentMillis);
        life.end();
        comingCrash.cancel();
        timeline.after(0, () -> {
            start();
            mirror.ifPresent(present -> present.rewind(version, silentMillis));
        });
    }

    void disturbWatch(Kind kind, long millis, boolean anew) {
        if (!life.ended()) {
            faults.lastsFor(millis);
            mirror.ifPresent(present -> present.disturb(kind, millis, anew));
        }
    }

    /** Ends all faults of this place. */
    void heal() {
        apiWeather.clear();
        commandWeather.clear();
        comingCrash.cancel();
        comingPause.cancel();
        if (life.ended()) {
            start();
        } else {
            mirror.ifPresent(Mirror::mend);
        }
    }
}
