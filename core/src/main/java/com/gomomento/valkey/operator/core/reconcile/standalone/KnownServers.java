package com.gomomento.valkey.operator.core.reconcile.standalone;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import java.util.TreeMap;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import java.util.SortedMap;
import com.gomomento.valkey.operator.core.observe.Observation;
import java.util.Objects;
import com.gomomento.valkey.operator.core.model.NodeName;
import java.util.Map;
import com.gomomento.valkey.operator.core.standalone.Lineage;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import java.util.HashMap;
import com.gomomento.valkey.operator.core.observe.ClientObjects;

/** What one step has last heard from each standalone server. A single server's report means nothing without those of the others. */
final class KnownServers {
    private final SortedMap<NodeName, StandaloneReport> reports = new TreeMap<>();
    private final Map<NodeName, ValkeyPort.Target> targets = new HashMap<>();
    private KubernetesView view;

    KnownServers(KubernetesView view) { this.view = view; }

    void heard(ValkeyPort.Target server, StandaloneReport report) {
        targets.put(server.name(), server);
        reports.put(server.name(), report);
    }

    /** Forgets the servers that are no part of this observation. */
    void keep(Observation seen) {
        reports.keySet().retainAll(seen.reports().keySet());
        view = seen.kubernetes();
    }

    void saw(ClientObjects objects) { view = view.withClientObjects(objects); }

    KubernetesView view() { return view; }

    ValkeyPort.Target target(NodeName name) { return Objects.requireNonNull(targets.get(name)); }

    Lineage lineage() { return new Lineage(new TreeMap<>(reports), name -> target(name).ip(), view); }
}
