package com.gomomento.valkey.operator.core.reconcile.standalone;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.standalone.Lineage;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What one step has last heard from each standalone server. A single server's report means nothing without those of the others. */
final class KnownServers {
    private final SortedMap<NodeName, StandaloneReport> reports = new TreeMap<>();
    private final Map<NodeName, ValkeyPort.Target> targets = new HashMap<>();
    private KubernetesView view;
    private Optional<Lineage> lineage = Optional.empty();

    KnownServers(KubernetesView view) {
        this.view = view;
    }

    void heard(ValkeyPort.Target server, StandaloneReport report) {
        targets.put(server.name(), server);
        reports.put(server.name(), report);
        lineage = Optional.empty();
    }

    /** Forgets the servers that are no part of this observation. */
    void keep(Observation seen) {
        reports.keySet().retainAll(seen.reports().keySet());
        view = seen.kubernetes();
        lineage = Optional.empty();
    }

    void saw(ClientObjects objects) {
        view = view.withClientObjects(objects);
        lineage = Optional.empty();
    }

    KubernetesView view() {
        return view;
    }

    ValkeyPort.Target target(NodeName name) {
        return Objects.requireNonNull(targets.get(name));
    }

    /** Returns what follows from the reports. It is worked out again only after a report or the view has changed. */
    Lineage lineage() {
        if (lineage.isEmpty()) {
            lineage = Optional.of(
                    new Lineage(new TreeMap<>(reports), name -> target(name).ip(), view));
        }
        return lineage.get();
    }
}
