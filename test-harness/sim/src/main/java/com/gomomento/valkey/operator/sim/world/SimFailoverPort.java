package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.sim.Life;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.valkey.Partition;
import com.gomomento.valkey.operator.sim.valkey.ValkeyNetwork;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The connections that one operator holds to primaries, and what their ports say. */
final class SimFailoverPort implements FailoverPort {
    private static final long SILENCE_MILLIS = 200;

    private final SimValkeyPort valkey;
    private final ValkeyNetwork network;
    private final Timeline timeline;
    private final Life life;
    private final CommandWeather weather;
    private final SortedMap<ClusterKey, Held> held = new TreeMap<>();

    private record Held(List<Target> servers, Function<NodeName, HangUp> hungUp) {}

    SimFailoverPort(SimValkeyPort valkey, ValkeyNetwork network, Timeline timeline, Life life, CommandWeather weather) {
        this.valkey = valkey;
        this.network = network;
        this.timeline = timeline;
        this.life = life;
        this.weather = weather;
        network.ports().onHangUp(this::hungUp);
    }

    @Override
    public void hold(ClusterKey cluster, List<Target> servers, Function<NodeName, HangUp> hungUp) {
        held.put(cluster, new Held(servers, hungUp));
    }

    private void hungUp(String ip) {
        if (life.ended()
                || weather.obstacle(ip)
                        .filter(effect -> effect != Partition.Effect.RESET)
                        .isPresent()) {
            return;
        }
        for (Held cluster : held.values()) {
            cluster.servers().stream()
                    .filter(server -> server.ip().equals(ip))
                    .forEach(server ->
                            stepAfter(Duration.ofMillis(1), cluster.hungUp().apply(server.name())));
        }
    }

    private void stepAfter(Duration pause, HangUp hangUp) {
        timeline.after(pause.toMillis(), () -> {
            try {
                hangUp.step().ifPresent(next -> stepAfter(next, hangUp));
            } catch (Life.Ended _) {
                // The next process knows nothing of this connection.
            }
        });
    }

    @Override
    public SortedMap<NodeName, Listening> listening(List<Target> servers) {
        SortedMap<NodeName, Listening> ports = new TreeMap<>();
        servers.forEach(server -> ports.put(server.name(), listening(server.ip())));
        valkey.pass(ports.containsValue(Listening.SILENT) ? SILENCE_MILLIS : 1);
        return ports;
    }

    private Listening listening(String ip) {
        return weather.obstacle(ip)
                .map(effect -> switch (effect) {
                    case DROP -> Listening.SILENT;
                    case RESET -> new Listening(Listening.Port.REFUSED, Listening.Port.REFUSED);
                    case STALL -> network.ports().connect(ip);
                })
                .orElseGet(() -> network.ports().connect(ip));
    }

    @Override
    public SortedMap<NodeName, Set<NodeId>> callers(List<Target> servers) {
        SortedMap<NodeName, Set<NodeId>> callers = new TreeMap<>();
        servers.forEach(target -> valkey.reach(target)
                .ifPresent(server -> callers.put(target.name(), network.ports().callers(server))));
        valkey.pass(callers.size() < servers.size() ? SILENCE_MILLIS : 1);
        return callers;
    }

    @Override
    public ActionResult elect(Target replica, ValkeyAction.Failover takeover) {
        return valkey.elect(replica, takeover);
    }
}
