package com.gomomento.valkey.operator.core.reconcile.rescue;

import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.LoadSample;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.FailoverPort;
import com.gomomento.valkey.operator.core.port.StandalonePort;
import com.gomomento.valkey.operator.core.port.TlsPort;
import com.gomomento.valkey.operator.core.port.UsersPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Passes all calls on, but asks no server that is known to be silent. A step would wait for it for up to 1.6 s, and clients with it. */
record KnownSilences(ValkeyPort port, Predicate<Target> silent) implements ValkeyPort {
    private static final NodeReport.Unreachable SILENT =
            new NodeReport.Unreachable(NodeReport.Unreachable.Reason.TIMEOUT, "its Kubernetes node does not answer");

    @Override
    public SortedMap<NodeName, NodeReport> observe(List<Target> targets) {
        return ask(targets, port::observe, SILENT);
    }

    @Override
    public SortedMap<NodeName, NodeReport> recheck(List<Target> targets) {
        return ask(targets, port::recheck, SILENT);
    }

    private <R> SortedMap<NodeName, R> ask(
            List<Target> targets, Function<List<Target>, SortedMap<NodeName, R>> question, R silence) {
        List<Target> others = targets.stream().filter(silent.negate()).toList();
        if (others.size() == targets.size()) {
            return question.apply(targets);
        }
        SortedMap<NodeName, R> reports = new TreeMap<>(question.apply(others));
        targets.forEach(target -> reports.putIfAbsent(target.name(), silence));
        return reports;
    }

    @Override
    public Optional<StandalonePort> standalone() {
        return port.standalone().map(servers -> new StandalonePort() {
            @Override
            public SortedMap<NodeName, StandaloneReport> observe(List<Target> targets) {
                return ask(targets, servers::observe, new StandaloneReport.Silence(SILENT));
            }

            @Override
            public Session open(Target server) {
                return servers.open(server);
            }
        });
    }

    @Override
    public SortedMap<NodeName, SlotSizes> slotSizes(List<Target> owners) {
        return port.slotSizes(owners);
    }

    @Override
    public List<ActionResult> execute(SortedMap<NodeName, Target> targets, List<ValkeyAction> actions) {
        return port.execute(targets, actions);
    }

    @Override
    public ActionResult withoutMoves(Target server, Supplier<ActionResult> deletion) {
        return port.withoutMoves(server, deletion);
    }

    @Override
    public ActionResult killScript(Target server) {
        return port.killScript(server);
    }

    @Override
    public Optional<FailoverPort> failovers() {
        return port.failovers();
    }

    @Override
    public SortedMap<NodeName, LoadSample> sample(List<Target> targets) {
        return port.sample(targets);
    }

    @Override
    public void keep(ClusterKey cluster, Set<String> addresses) {
        port.keep(cluster, addresses);
    }

    @Override
    public Optional<UsersPort> users() {
        return port.users();
    }

    @Override
    public Optional<TlsPort> tls() {
        return port.tls();
    }
}
