package com.gomomento.valkey.operator.valkey;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.InternalUsers;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.access.AclUsers;
import com.gomomento.valkey.operator.valkey.access.Certificates;
import com.gomomento.valkey.operator.valkey.command.ScriptKill;
import com.gomomento.valkey.operator.valkey.command.StandaloneServers;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands;
import com.gomomento.valkey.operator.valkey.failover.Failovers;
import com.gomomento.valkey.operator.valkey.failover.HeldConnections;
import com.gomomento.valkey.operator.valkey.read.LoadReader;
import com.gomomento.valkey.operator.valkey.read.ServerObserver;
import com.gomomento.valkey.operator.valkey.read.SlotSizesReader;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.FanOut;
import com.gomomento.valkey.operator.valkey.wire.Limits;
import com.gomomento.valkey.operator.valkey.wire.NamespaceShares;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Connects the core to valkey-servers, with one connection for each over a {@link Transport}. Thread-safe. Every call ends within the limits in {@link Settings},
 * whatever a server does, and its replies have a budget. A silent server doesn't delay the answers of others.
 */
public final class GlideValkeyPort implements ValkeyPort, AutoCloseable {

    /** A single large key may take this much longer to move than the rest of its action. */
    private static final Duration LARGE_KEY = Duration.ofSeconds(35);

    private final Limits limits;
    private final Transport transport;
    private final InstantSource clock;
    private final Connections connections;
    private final FanOut fanOut;
    private final ServerObserver observer;
    private final ValkeyCommands executor;
    private final ValkeyCommands onSockets;
    private final HeldConnections held;
    private final Certificates certificates;
    private final Thread housekeeper;

    /** Creates a port with {@link Settings#DEFAULT} and the system clock. */
    public GlideValkeyPort() {
        this(Settings.DEFAULT, InstantSource.system());
    }

    /**
     * Creates a port. It connects to servers when it is first used.
     *
     * @param clock gives samples their time
     */
    public GlideValkeyPort(Settings settings, InstantSource clock) {
        this(settings, clock, (_, work) -> work.run());
    }

    /**
     * Creates a port with a hook around the work that follows when a primary closes its held connection.
     *
     * @param clock gives samples their time
     * @param onHangUp must run the work that it is given for a cluster, for instance inside a span of the log
     */
    public GlideValkeyPort(Settings settings, InstantSource clock, BiConsumer<ClusterKey, Runnable> onHangUp) {
        this.held = new HeldConnections(settings.user(), onHangUp);
        this.limits = new Limits(
                settings.knock(),
                settings.observe(),
                settings.command(),
                settings.idle(),
                settings.connections(),
                settings.openingsAtOnce());
        this.clock = clock;
        this.transport = usable(settings.transport());
        this.connections = new Connections(limits, transport == Transport.GLIDE, settings.user(), System::nanoTime);
        this.fanOut = new FanOut();
        this.observer = new ServerObserver(connections, fanOut, limits);
        this.executor = new ValkeyCommands(connections, fanOut, limits);
        this.onSockets = new ValkeyCommands(connections.sockets(), fanOut, limits);
        this.certificates = new Certificates(connections, fanOut, limits);
        this.housekeeper = Thread.ofVirtual().name("valkey-housekeeper").start(this::keepHouse);
    }

    private static Transport usable(Transport wanted) {
        Optional<String> why = wanted.whyUnavailable();
        if (why.isEmpty()) {
            return wanted;
        }
        System.getLogger(GlideValkeyPort.class.getName())
                .log(System.Logger.Level.WARNING, "GLIDE cannot be loaded, using sockets: " + why.get());
        return Transport.SOCKET;
    }

    /** Returns the transport in use. It differs from that of the settings if {@link Transport#whyUnavailable} has a reason. */
    public Transport transport() {
        return transport;
    }

    /**
     * The limits, the transport and the user of a port.
     *
     * @param knock for checking with a plain socket whether a server answers
     * @param observe for one round trip that only reads
     * @param command for one round trip with commands
     * @param idle after this time without use, a connection is closed
     * @param connections how many connections may be open
     * @param openingsAtOnce how many connections may be opened at the same time, after their servers answered a knock
     * @param transport what carries questions and commands. If the host can't use it, the port takes {@link Transport#SOCKET}, and
     *     logs a warning with {@link System.Logger}.
     * @param user the user as which the port logs in, with the password of each target
     */
    public record Settings(
            Duration knock,
            Duration observe,
            Duration command,
            Duration idle,
            int connections,
            int openingsAtOnce,
            Transport transport,
            String user) {

        /** The limits in production. An observation usually ends within 1.6 s, a command within 2 s. */
        public static final Settings DEFAULT = new Settings(
                Duration.ofMillis(600),
                Duration.ofMillis(1000),
                Duration.ofSeconds(2),
                Duration.ofMinutes(2),
                65_536,
                64);

        /** Checks that all limits are positive. */
        public Settings {
            for (Duration duration : List.of(knock, observe, command, idle)) {
                Check.that(duration.isPositive(), "a limit is " + duration + ", allowed is more than 0");
            }
            Check.atLeast("connections", 1, connections);
            Check.atLeast("openingsAtOnce", 1, openingsAtOnce);
            Check.notBlank("user", user);
        }

        /** Creates settings with the operator's own user. */
        public Settings(
                Duration knock,
                Duration observe,
                Duration command,
                Duration idle,
                int connections,
                int openingsAtOnce,
                Transport transport) {
            this(knock, observe, command, idle, connections, openingsAtOnce, transport, InternalUsers.OPERATOR);
        }

        /** Creates settings with {@link Transport#SOCKET}. */
        public Settings(
                Duration knock,
                Duration observe,
                Duration command,
                Duration idle,
                int connections,
                int openingsAtOnce) {
            this(knock, observe, command, idle, connections, openingsAtOnce, Transport.SOCKET);
        }

        /** Returns a copy with another transport. */
        public Settings withTransport(Transport other) {
            return new Settings(knock, observe, command, idle, connections, openingsAtOnce, other, user);
        }

        /** Returns a copy with another user. A server with {@code requirepass}, or without any password, has the user {@code default}. */
        public Settings withUser(String other) {
            return new Settings(knock, observe, command, idle, connections, openingsAtOnce, transport, other);
        }
    }

    @Override
    public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
        List<NodeReport> reports = observer.observe(targets);
        SortedMap<NodeName, NodeReport> byName = new TreeMap<>();
        for (int i = 0; i < targets.size(); i++) {
            byName.put(targets.get(i).name(), reports.get(i));
        }
        return Check.sortedCopy(byName);
    }

    @Override
    public SortedMap<NodeName, SlotSizes> slotSizes(List<Target> owners) {
        List<SlotSizes> answers = fanOut.all(
                owners, limits.longestObservation(), this::slotSizes, (target, failure) -> SlotSizes.AWAITED);
        SortedMap<NodeName, SlotSizes> byName = new TreeMap<>();
        for (int i = 0; i < owners.size(); i++) {
            if (!answers.get(i).isEmpty()) {
                byName.put(owners.get(i).name(), answers.get(i));
            }
        }
        return Check.sortedCopy(byName);
    }

    private SlotSizes slotSizes(Target target) {
        try {
            return SlotSizesReader.read(connections.ask(target, SlotSizesReader.QUESTIONS));
        } catch (NoAnswer e) {
            return SlotSizes.AWAITED;
        }
    }

    @Override
    public ActionResult killScript(Target server) {
        return ScriptKill.run(connections.sockets(), server);
    }

    @Override
    public void keep(ClusterKey cluster, Set<String> addresses) {
        connections.keep(cluster, addresses);
    }

    @Override
    public Optional<UsersPort> users() {
        return Optional.of(new AclUsers(connections, fanOut, limits));
    }

    @Override
    public Optional<StandalonePort> standalone() {
        return Optional.of(new StandaloneServers(connections, fanOut, limits));
    }

    @Override
    public Optional<TlsPort> tls() {
        return Optional.of(certificates);
    }

    @Override
    public ActionResult withoutMoves(Target server, Supplier<ActionResult> deletion) {
        return executor.withoutMoves(server, deletion);
    }

    @Override
    public Optional<FailoverPort> failovers() {
        return Optional.of(new Failovers(held, connections.sockets(), fanOut, onSockets));
    }

    @Override
    public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
        boolean movesKeys = actions.stream()
                .anyMatch(action -> action instanceof ValkeyAction.MoveSlots move
                        && move.method() == ValkeyAction.MoveSlots.Method.KEY_BY_KEY);
        return fanOut.all(
                actions,
                limits.longestAction().plus(movesKeys ? LARGE_KEY : Duration.ZERO),
                action -> run(targets, action),
                (action, failure) -> new ActionResult.Unknown(action.key() + ": " + failure));
    }

    /**
     * Runs one action, within its namespace's limit for lines of {@code CLUSTER NODES}, because each action first reads those. There can be thousands
     * of actions, for instance when each of many members has to forget many nodes.
     */
    private ActionResult run(SortedMap<NodeName, Target> targets, ValkeyAction action) {
        Target target = targets.get(action.node());
        if (target == null) {
            return executor.run(targets, action);
        }
        return connections
                .share(target)
                .take(NamespaceShares.Resource.LINES, targets.size(), limits.longestAction())
                .map(lines -> {
                    try (lines) {
                        return (action instanceof ValkeyAction.Failover ? onSockets : executor).run(targets, action);
                    }
                })
                .orElseGet(() -> new ActionResult.Rejected("other commands in this namespace took too long"));
    }

    @Override
    public SortedMap<NodeName, LoadSample> sample(List<Target> targets) {
        return fanOut.byName(targets, limits.longestObservation(), this::sample);
    }

    private Optional<LoadSample> sample(Target target) {
        try {
            return LoadReader.read(connections.ask(target, LoadReader.QUESTIONS), clock.instant());
        } catch (NoAnswer e) {
            return Optional.empty();
        }
    }

    private void keepHouse() {
        try {
            while (true) {
                Thread.sleep(limits.idle().dividedBy(4));
                connections.closeIdle();
                certificates.forget();
                observer.forget();
            }
        } catch (InterruptedException e) {
            // close() interrupts this thread.
            return;
        }
    }

    /** Closes all connections. Calls that are still running end with a report or result that says so. */
    @Override
    public void close() {
        housekeeper.interrupt();
        held.close();
        fanOut.close();
        connections.close();
    }
}
