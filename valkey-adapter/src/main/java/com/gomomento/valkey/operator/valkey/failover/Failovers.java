package com.gomomento.valkey.operator.valkey.failover;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands;
import com.gomomento.valkey.operator.valkey.read.LinksReader;
import com.gomomento.valkey.operator.valkey.read.MalformedReply;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.FanOut;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.SocketProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/** Notices when a primary has crashed, and runs the quick checks that confirm it. */
public record Failovers(HeldConnections held, Connections connections, FanOut fanOut, ValkeyCommands executor)
        implements FailoverPort {
    /** A Kubernetes node that is up accepts or refuses a connection within a millisecond. */
    private static final Duration PORT = Duration.ofMillis(100);

    /** Each port has its own limit, so this one runs out only if the operator itself is delayed. That must not make a port look silent. */
    private static final Duration ALL_PORTS = Duration.ofSeconds(1);

    /** This is long enough for a server whose CPU is throttled. The kernel stops such a server for up to 100 ms. */
    private static final Duration QUESTION = Duration.ofMillis(150);

    @Override
    public void hold(ClusterKey cluster, List<Target> servers, Function<NodeName, HangUp> hungUp) {
        held.hold(cluster, servers, hungUp, Optional.empty());
    }

    @Override
    public Optional<SilencePort> silences() {
        return Optional.of(new Silences(held, fanOut));
    }

    @Override
    public SortedMap<NodeName, Listening> listening(List<Target> servers) {
        SortedMap<NodeName, Listening> ports =
                fanOut.byName(servers, ALL_PORTS, server -> Optional.of(SocketProbe.listening(server, PORT)));
        servers.forEach(server -> ports.putIfAbsent(server.name(), Listening.SILENT));
        return ports;
    }

    @Override
    public SortedMap<NodeName, Set<NodeId>> callers(List<Target> servers) {
        return fanOut.byName(servers, QUESTION, this::callers);
    }

    private Optional<Set<NodeId>> callers(Target server) {
        try {
            return Optional.of(LinksReader.callers(connections.ask(server, LinksReader.QUESTIONS)));
        } catch (NoAnswer | MalformedReply e) {
            return Optional.empty();
        }
    }

    @Override
    public ActionResult elect(Target replica, ValkeyAction.Failover takeover) {
        return executor.elect(replica, takeover);
    }
}
