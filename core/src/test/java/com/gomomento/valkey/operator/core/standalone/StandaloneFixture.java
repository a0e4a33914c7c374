package com.gomomento.valkey.operator.core.standalone;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.ClientObjects;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.StandaloneReport;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A standalone cluster of three new servers. Each test gives them their roles. */
public abstract class StandaloneFixture {
    protected final Scene scene = Scene.active(1, 2);
    protected final MemoryServer first = new MemoryServer(scene.node(0, 0));
    protected final MemoryServer second = new MemoryServer(scene.node(0, 1));
    protected final MemoryServer third = new MemoryServer(scene.node(0, 2));
    protected final List<MemoryServer> servers = List.of(first, second, third);

    /** The Services and EndpointSlices that the API server has. */
    protected ClientObjects objects = ClientObjects.NONE;

    private int version;

    /** The first server is the primary of this term, the Service leads to it, and the other servers are in sync. */
    protected final void healthy(long term) {
        first.leads(term).at(100);
        second.follows(first, term).at(100);
        third.follows(first, term).at(100);
        route(first, term);
    }

    protected final void route(MemoryServer primary, long term) {
        store(slice(primary, term));
    }

    protected static ClientObject.EndpointSlice slice(MemoryServer primary, long term) {
        return ClientObject.EndpointSlice.ofPrimary(primary.name(), primary.node.ip, primary.term(term));
    }

    /** Creates or replaces an object, and gives it a new version. */
    protected final void store(ClientObject object) {
        version++;
        SortedMap<String, ClientObjects.Seen> all = new TreeMap<>(objects.byKey());
        all.put(object.key(), new ClientObjects.Seen(object, "uid", Integer.toString(version), true, Optional.empty()));
        objects = new ClientObjects(all);
    }

    protected final KubernetesView view() {
        return scene.observation().kubernetes().withClientObjects(objects);
    }

    /** Returns the servers that the operator asks. */
    protected final List<MemoryServer> running() {
        return servers.stream()
                .filter(server -> !(server.node.report() instanceof NodeReport.NotAsked))
                .toList();
    }

    final Lineage lineage() {
        SortedMap<NodeName, StandaloneReport> reports = new TreeMap<>();
        running().forEach(server -> reports.put(server.name(), server.report()));
        return new Lineage(reports, name -> scene.node(name).ip, view());
    }
}
