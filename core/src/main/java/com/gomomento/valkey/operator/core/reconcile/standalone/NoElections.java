package com.gomomento.valkey.operator.core.reconcile.standalone;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Listening;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.FailoverPort.HangUp;
import com.gomomento.valkey.operator.core.port.SilencePort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The failover port for standalone servers, which hold no elections. It only probes ports; the planner promotes on the kubelet's report. */
record NoElections(FailoverPort port) implements FailoverPort {
    @Override
    public void hold(ClusterKey cluster, List<ValkeyPort.Target> servers, Function<NodeName, HangUp> hungUp) {
        port.hold(cluster, servers, hungUp);
    }

    @Override
    public SortedMap<NodeName, Listening> listening(List<ValkeyPort.Target> servers) {
        return port.listening(servers);
    }

    @Override
    public SortedMap<NodeName, Set<NodeId>> callers(List<ValkeyPort.Target> servers) {
        return new TreeMap<>();
    }

    @Override
    public ActionResult elect(ValkeyPort.Target replica, ValkeyAction.Failover takeover) {
        return new ActionResult.Rejected("standalone servers hold no elections");
    }

    @Override
    public Optional<SilencePort> silences() {
        return port.silences();
    }
}
