package com.gomomento.valkey.operator.sim.valkey;

import com.gomomento.valkey.operator.core.model.ReplicationOffset;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.ClientCounts;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Turns the state of one server into what an administrator can read of it. */
final class Reports {
    private final Server server;
    private final ValkeyNetwork network;
    private Optional<Beliefs> view = Optional.empty();
    private long viewVersion = -1;

    Reports(Server server, ValkeyNetwork network) {
        this.server = server;
        this.network = network;
    }

    NodeReport.Reachable report(Set<String> asked) {
        SortedMap<String, String> told = new TreeMap<>();
        SortedMap<String, String> all = server.directives();
        for (String name : asked) {
            String value = all.get(name);
            if (value != null) {
                told.put(name, value);
            }
        }
        Table table = server.table();
        return new NodeReport.Reachable(
                server.id(),
                server.release().toString(),
                table.self.role,
                table.self.isReplica() ? Optional.of(server.replication().link()) : Optional.empty(),
                new ReplicationOffset(server.offset()),
                server.clusterOk(),
                table.currentEpoch,
                view(),
                server.migrations().told(),
                server.memory().use(server.data().size() * network.bytesPerKey()),
                told,
                load(told.containsKey(ServerConfig.PING_PERIOD)
                        || server.standalone().isPresent()));
    }

    private NodeReport.Load load(boolean knowsPingPeriod) {
        NodeReport.Load load = server.memory().load();
        return new NodeReport.Load(
                load.changes(),
                load.commandsPerSecond(),
                load.bytesPerSecond(),
                load.fork(),
                load.details()
                        .withAppendOnlyFile(server.persistence().map(Persistence::report))
                        .withClients(new ClientCounts(server.rudeClient().connections(), 0))
                        .withModules(Optional.of(server.modules()))
                        .withHistory(Optional.of(server.replication().report()))
                        .withHearsReplica(server.acknowledgements().hearsReplica())
                        .withPingOverdueSeconds(
                                knowsPingPeriod && server.replication().up() ? overdueSeconds() : 0));
    }

    /** The last ping came half a second before the silence, on average. */
    private long overdueSeconds() {
        long period = Long.parseLong(server.directives().getOrDefault(ServerConfig.PING_PERIOD, "10"));
        return Math.max(0, (server.replication().dataAgeMillis() + 500) / 1000 - period);
    }

    SlotSizes slotSizes() {
        Map<Integer, Long> sizes = HashMap.newHashMap(server.ownSlots().size());
        for (SlotRange range : server.ownSlots().ranges()) {
            for (int slot = range.first(); slot <= range.last(); slot++) {
                sizes.put(slot, 0L);
            }
        }
        server.data()
                .eachSlot(slot -> sizes.replace(slot, server.data().keysOf(slot).size() * network.bytesPerKey()));
        return SlotSizes.of(sizes);
    }

    Beliefs view() {
        Table table = server.table();
        if (view.isEmpty() || viewVersion != table.version()) {
            view = Optional.of(network.beliefs().of(table));
            viewVersion = table.version();
        }
        return view.get();
    }
}
