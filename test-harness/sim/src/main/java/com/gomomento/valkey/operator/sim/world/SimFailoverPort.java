package com.gomomento.valkey.operator.sim.world;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import com.gomomento.valkey.operator.sim.Life;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.valkey.Partition;
import com.gomomento.valkey.operator.sim.valkey.Server;
import com.gomomento.valkey.operator.sim.valkey.ValkeyNetwork;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The connections that one operator holds to primaries, and what their ports say. */
final class SimFailoverPort implements FailoverPort, SilencePort {
    private static final long SILENCE_MILLIS = 200;

    private final SimValkeyPort valkey;
    private final ValkeyNetwork network;
    private final Timeline timeline;
    private final Life life;
    private final CommandWeather weather;
    private final SortedMap<ClusterKey, Held> held = new TreeMap<>();

    private record Held(List<Target> servers, Function<NodeName, HangUp> hungUp, Optional<Watch> watch) {}

    SimFailoverPort(SimValkeyPort valkey, ValkeyNetwork network, Timeline timeline, Life life, CommandWeather weather) {
        this.valkey = valkey;
        this.network = network;
        this.timeline = timeline;
        this.life = life;
        this.weather = weather;
        network.ports().onHangUp(this::hungUp);
        timeline.after(REPORTED_AFTER.toMillis(), () -> watch(Set.of()));
    }

    @Override
    public void hold(ClusterKey cluster, List<Target> servers, Function<NodeName, HangUp> hungUp) {
        held.put(cluster, new Held(servers, hungUp, Optional.empty()));
    }

    @Override
    public Optional<SilencePort> silences() {
        return Optional.of(this);
    }

    @Override
    public void hold(ClusterKey cluster, List<Target> servers, Function<NodeName, HangUp> hungUp, Watch watch) {
        held.put(cluster, new Held(servers, hungUp, Optional.of(watch)));
    }

    /** Each second, reports the connections that were silent a second ago, too. */
    private void watch(Set<String> silentBefore) {
        if (life.ended()) {
            return;
        }
        Set<String> silent = new HashSet<>();
        for (Held cluster : held.values()) {
            cluster.watch()
                    .ifPresent(watch -> cluster.servers().stream()
                            .filter(server -> isSilent(server.ip(), watch.pings()))
                            .forEach(server -> {
                                silent.add(server.ip());
                                if (silentBefore.contains(server.ip())) {
                                    watch.silent().accept(server.name());
                                }
                            }));
        }
        timeline.after(REPORTED_AFTER.toMillis(), () -> watch(silent));
    }

    private boolean isSilent(String ip, boolean pings) {
        boolean hangs = weather.obstacle(ip).equals(Optional.of(Partition.Effect.STALL))
                || network.at(ip).filter(Server::isFrozen).isPresent();
        return !answersKnock(ip) || (pings && hangs);
    }

    /** A server with a full backlog counts as one that answers, as a standalone one does on its closed bus port. */
    private boolean answersKnock(String ip) {
        return weather.obstacle(ip)
                .filter(effect -> effect != Partition.Effect.STALL)
                .map(effect -> effect == Partition.Effect.RESET)
                .orElseGet(() ->
                        network.at(ip).isPresent() || network.ports().of(ip).refused());
    }

    @Override
    public void knock(List<Target> servers, Consumer<Boolean> answered) {
        boolean any = servers.stream().anyMatch(server -> answersKnock(server.ip()));
        timeline.after(any ? 1 : KNOCK.toMillis(), () -> {
            if (!life.ended()) {
                answered.accept(any);
            }
        });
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
