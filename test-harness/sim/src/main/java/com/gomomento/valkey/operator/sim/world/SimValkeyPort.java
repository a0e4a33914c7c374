package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Unreachable;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.sim.Dice;
import com.gomomento.valkey.operator.sim.Life;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.valkey.MoveLocks;
import com.gomomento.valkey.operator.sim.valkey.Partition;
import com.gomomento.valkey.operator.sim.valkey.RudeClient;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.ValkeyNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The servers as the loop of one operator sees them. Each question and each command takes time and may get lost.
 *
 * <p>Before a command, the node is asked again and the core's guards are checked, as in the real adapter. The world may
 * still change between that check and the command.
 */
final class SimValkeyPort implements ValkeyPort {

    private static final Duration QUESTION_PATIENCE = Duration.ofSeconds(1);
    private static final Duration COMMAND_PATIENCE = Duration.ofSeconds(2);

    private final ValkeyNetwork network;
    private final Timeline timeline;
    private final Dice dice;
    private final Life life;
    private final CommandWeather weather;
    private final Program.Guard guard;
    private final Optional<Loads> loads;
    private final CommandRunner commands;
    private final CommandRunner elections;
    private final SimFailoverPort failovers;
    private final SimUsersPort users;
    private final SimStandalonePort standalone;

    SimValkeyPort(
            ValkeyNetwork network,
            Timeline timeline,
            Dice dice,
            Life life,
            CommandWeather weather,
            Program.Guard guard,
            Optional<Loads> loads,
            CommandListener listener) {
        this.network = network;
        this.timeline = timeline;
        this.dice = dice;
        this.life = life;
        this.weather = weather;
        this.guard = guard;
        this.loads = loads;
        this.commands = new CommandRunner(network, listener, this::exchange, Server.Failover.TAKEOVER);
        this.elections = new CommandRunner(network, listener, this::exchange, Server.Failover.FORCE);
        this.users = new SimUsersPort(this, listener);
        this.standalone = new SimStandalonePort(this, network, listener);
        this.failovers = new SimFailoverPort(this, network, timeline, life, weather);
    }

    @Override
    public Optional<FailoverPort> failovers() {
        return guard.promotesAtOnce() ? Optional.of(failovers) : Optional.empty();
    }

    @Override
    public Optional<UsersPort> users() {
        return Optional.of(users);
    }

    @Override
    public Optional<StandalonePort> standalone() {
        return Optional.of(standalone);
    }

    @Override
    public ActionResult killScript(Target target) {
        Optional<RudeClient> client = network.at(target.ip())
                .filter(server -> exchange() && weather.reaches(target.ip()) && server.answers())
                .map(Server::rudeClient);
        if (client.isEmpty()) {
            return new ActionResult.Unknown("no answer within 1 s");
        }
        if (!client.get().runsScript()) {
            return new ActionResult.AlreadyDone();
        }
        return client.get().killScript() ? new ActionResult.Applied() : new ActionResult.Rejected("UNKILLABLE");
    }

    /** Takes no time, because a step that is under way would stand still meanwhile. The real sampler has its own thread. */
    @Override
    public SortedMap<NodeName, LoadSample> sample(List<Target> targets) {
        SortedMap<NodeName, LoadSample> samples = new TreeMap<>();
        for (Target target : targets) {
            Optional<Server> server = reach(target);
            if (server.isPresent() && !weather.loses(dice)) {
                samples.put(target.name(), loads.orElseThrow().sample(server.get()));
            }
        }
        return samples;
    }

    ActionResult elect(Target replica, ValkeyAction.Failover takeover) {
        return run(new TreeMap<>(Map.of(replica.name(), replica)), takeover, elections);
    }

    /** Returns the server at a target's address, if it answers this operator now. */
    Optional<Server> reach(Target target) {
        return network.at(target.ip())
                .filter(server -> weather.reaches(target.ip())
                        && server.answers()
                        && !server.rudeClient().runsScript()
                        && isMeant(target, server)
                        && server.admits(target.password()));
    }

    @Override
    public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
        return observe(targets, (_, report) -> report);
    }

    /** Asks the targets. {@code read} is called at the moment at which each answers. */
    <R> SortedMap<NodeName, R> observe(List<Target> targets, BiFunction<Target, NodeReport, R> read) {
        pass(weather.latencyMillis(dice));
        SortedMap<NodeName, R> reports = new TreeMap<>();
        boolean silence = false;
        for (Target target : targets) {
            if (dice.chance(20)) {
                // The targets are not all asked at the very same moment.
                pass(weather.latencyMillis(dice));
            }
            NodeReport report = look(target, target.ip(), target.directives());
            silence |= waitedFor(report);
            reports.put(target.name(), read.apply(target, report));
        }
        pass(silence ? QUESTION_PATIENCE.toMillis() : weather.latencyMillis(dice));
        return reports;
    }

    private static boolean isMeant(Target target, Server server) {
        return target.mustBe().filter(id -> !id.equals(server.id())).isEmpty();
    }

    private static boolean waitedFor(NodeReport report) {
        return report instanceof Unreachable(Unreachable.Reason reason, String _)
                && (reason == Unreachable.Reason.TIMEOUT || reason == Unreachable.Reason.HUNG);
    }

    @Override
    public SortedMap<NodeName, NodeReport> recheck(List<Target> targets) {
        SortedMap<NodeName, NodeReport> reports = observe(targets);
        reports.replaceAll((name, report) -> guard.recheck(report));
        return reports;
    }

    private NodeReport look(Target with, String ip, Set<String> directives) {
        if (weather.interrupts(ip)) {
            return Unreachable.INTERRUPTED;
        }
        if (weather.readsTooLate(dice)) {
            return Unreachable.OPERATOR_LATE;
        }
        Optional<Partition.Effect> obstacle = weather.obstacle(ip);
        if (obstacle.equals(Optional.of(Partition.Effect.RESET))) {
            return new Unreachable(Unreachable.Reason.REFUSED, "connection refused");
        }
        if (obstacle.equals(Optional.of(Partition.Effect.STALL))
                && network.ports().of(ip).open()) {
            return new Unreachable(Unreachable.Reason.HUNG, "no answer within 1 s");
        }
        if (obstacle.isPresent() || weather.loses(dice) || network.ports().isFull(ip) || network.isSilenced(ip)) {
            return new Unreachable(Unreachable.Reason.TIMEOUT, "no answer within 1 s");
        }
        Optional<Server> server = network.at(ip);
        if (server.isEmpty()) {
            return new Unreachable(Unreachable.Reason.REFUSED, "connection refused");
        }
        if (server.get().answers() && ip.equals(with.ip()) && !isMeant(with, server.get())) {
            return new Unreachable(Unreachable.Reason.AUTHENTICATION, "another server has the address");
        }
        if (server.get().answers() && !server.get().admits(with.password())) {
            return new Unreachable(Unreachable.Reason.AUTHENTICATION, "WRONGPASS invalid username-password pair");
        }
        if (server.get().answers() && server.get().rudeClient().runsScript()) {
            return new Unreachable(Unreachable.Reason.COMPLAINS, "BUSY Valkey is busy running a script");
        }
        return server.get().answers()
                ? server.get().report(directives)
                : new Unreachable(Unreachable.Reason.HUNG, "no answer within 1 s");
    }

    @Override
    public SortedMap<NodeName, SlotSizes> slotSizes(List<Target> owners) {
        SortedMap<NodeName, SlotSizes> sizes = new TreeMap<>();
        for (Target owner : owners) {
            boolean answers = look(owner, owner.ip(), Set.of()) instanceof NodeReport.Reachable;
            sizes.put(
                    owner.name(), answers ? network.at(owner.ip()).orElseThrow().slotSizes() : SlotSizes.AWAITED);
        }
        pass(sizes.containsValue(SlotSizes.AWAITED) ? QUESTION_PATIENCE.toMillis() : weather.latencyMillis(dice));
        return sizes;
    }

    @Override
    public ActionResult withoutMoves(Target server, Supplier<ActionResult> deletion) {
        pass(weather.latencyMillis(dice));
        Optional<MoveLocks.Lock> lock = reach(server).flatMap(network.moveLocks()::take);
        if (lock.isEmpty()) {
            return new ActionResult.Rejected("its server could not be locked against moves of slots");
        }
        lock.get().endWith(life);
        ActionResult result = deletion.get();
        if (!result.perhapsApplied()) {
            lock.get().release();
        }
        return result;
    }

    @Override
    public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < actions.size(); i++) {
            order.add(dice.below(order.size() + 1), i);
        }
        SortedMap<Integer, ActionResult> results = new TreeMap<>();
        for (int i : order) {
            results.put(i, run(targets, actions.get(i), commands));
        }
        return List.copyOf(results.values());
    }

    private ActionResult run(SortedMap<NodeName, Target> targets, ValkeyAction action, CommandRunner runner) {
        Target target = targets.get(action.node());
        if (target == null) {
            return new ActionResult.Rejected("no address of " + action.node() + " is known");
        }
        pass(weather.latencyMillis(dice));
        NodeReport seen = look(target, target.ip(), target.directives());
        if (!(seen instanceof NodeReport.Reachable now)) {
            pass(QUESTION_PATIENCE.toMillis());
            return new ActionResult.Rejected(action.node() + ": not asked before the command, no answer");
        }
        switch (guard.check(action, now)) {
            case Guards.Done _ -> {
                return new ActionResult.AlreadyDone();
            }
            case Guards.No(String reason) -> {
                return new ActionResult.Rejected(reason);
            }
            case Guards.Go _ -> {
                // The command follows.
            }
        }
        List<ValkeyAction.Peer> peers = new ArrayList<>();
        if (action instanceof ValkeyAction.Meet meet) {
            peers.addAll(verified(targets, target, meet, now));
            if (peers.isEmpty()) {
                return new ActionResult.Rejected("nobody was met");
            }
        }
        pass(weather.latencyMillis(dice));
        return command(runner, target, action, now, peers);
    }

    private ActionResult command(
            CommandRunner runner,
            Target target,
            ValkeyAction action,
            NodeReport.Reachable now,
            List<ValkeyAction.Peer> peers) {
        boolean lost = weather.loses(dice);
        boolean takesEffect = weather.reaches(target.ip()) && (!lost || dice.chance(500));
        ActionResult result =
                takesEffect ? runner.run(target, action, now, peers) : new ActionResult.Unknown("no answer within 2 s");
        boolean unheard = lost || result instanceof ActionResult.Unknown;
        pass(unheard ? COMMAND_PATIENCE.toMillis() : weather.latencyMillis(dice));
        return lost ? new ActionResult.Unknown("no answer within 2 s") : result;
    }

    /**
     * Returns the peers that answer at their addresses with their ids. Each peer is asked before the node is told to
     * meet it (invariant S10).
     */
    private List<ValkeyAction.Peer> verified(
            SortedMap<NodeName, Target> targets, Target asker, ValkeyAction.Meet meet, NodeReport.Reachable now) {
        pass(weather.latencyMillis(dice));
        List<ValkeyAction.Peer> verified = new ArrayList<>();
        for (ValkeyAction.Peer peer : meet.peers()) {
            Target target = targets.get(peer.name());
            boolean there = !Guards.met(now, peer)
                    && guard.identified(peer, Optional.ofNullable(target), look(asker, peer.ip(), Set.of()));
            if (there) {
                verified.add(peer);
            }
        }
        return verified;
    }

    /** Lets the time of one round trip pass. Returns false if it gets lost. */
    boolean exchange() {
        pass(weather.latencyMillis(dice));
        return !weather.loses(dice);
    }

    void pass(long millis) {
        life.check();
        timeline.pass(Duration.ofMillis(millis));
        life.check();
    }
}
