package com.gomomento.valkey.operator.valkey.failover;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.valkey.wire.FanOut;
import com.gomomento.valkey.operator.valkey.wire.SocketProbe;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reports held connections that fall silent, and knocks at the ports of their Kubernetes node. */
record Silences(HeldConnections held, FanOut fanOut) implements SilencePort {
    /** Each port has its own limit, so this one runs out only if the operator itself is delayed. */
    private static final Duration LONGEST = Duration.ofSeconds(2);

    @Override
    public void hold(
            ClusterKey cluster, List<Target> servers, Function<NodeName, FailoverPort.HangUp> hungUp, Watch watch) {
        held.hold(cluster, servers, hungUp, Optional.of(watch));
    }

    @Override
    public void knock(List<Target> servers, Consumer<Boolean> answered) {
        Thread.ofVirtual().name("knock").start(() -> answered.accept(anyAnswers(servers)));
    }

    private record Door(Target server, int port) {}

    private boolean anyAnswers(List<Target> servers) {
        long end = System.nanoTime() + KNOCK.toNanos();
        List<Door> doors = servers.stream()
                .flatMap(server -> SocketProbe.ports(server).stream().map(port -> new Door(server, port)))
                .toList();
        // A try without a result counts as an answer. So an operator that is late or shuts down ends the inquiry.
        if (fanOut.all(
                        doors,
                        LONGEST,
                        door -> SocketProbe.port(door.server(), door.port(), KNOCK) != Listening.Port.SILENT,
                        (_, _) -> true)
                .contains(true)) {
            return true;
        }
        try {
            // An address without a route fails at once.
            Thread.sleep(Duration.ofNanos(Math.max(0, end - System.nanoTime())));
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
