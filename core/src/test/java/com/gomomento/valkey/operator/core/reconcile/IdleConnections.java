package com.gomomento.valkey.operator.core.reconcile;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Held connections on which nothing ever happens. */
final class IdleConnections implements FailoverPort, SilencePort {
    @Override
    public void hold(ClusterKey cluster, List<Target> servers, Function<NodeName, HangUp> hungUp) {}

    @Override
    public void hold(ClusterKey cluster, List<Target> servers, Function<NodeName, HangUp> hungUp, Watch watch) {}

    @Override
    public Optional<SilencePort> silences() {
        return Optional.of(this);
    }

    @Override
    public void knock(List<Target> servers, Consumer<Boolean> answered) {}

    @Override
    public SortedMap<NodeName, Listening> listening(List<Target> servers) {
        return new TreeMap<>();
    }

    @Override
    public SortedMap<NodeName, Set<NodeId>> callers(List<Target> servers) {
        return new TreeMap<>();
    }

    @Override
    public ActionResult elect(Target replica, ValkeyAction.Failover takeover) {
        return new ActionResult.AlreadyDone();
    }
}
