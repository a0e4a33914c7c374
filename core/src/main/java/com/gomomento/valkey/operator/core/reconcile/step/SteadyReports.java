package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Beliefs;
import com.gomomento.valkey.operator.core.observe.ClientCounts;
import com.gomomento.valkey.operator.core.observe.LoadDetails;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Load;
import com.gomomento.valkey.operator.core.observe.NodeReport.MemoryUse;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.core.plan.ClientLimits;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** Tells whether servers say the same as before, apart from what the usual traffic of clients changes. */
public final class SteadyReports {

    /** Amounts count as equal if they differ by at most 1/50. */
    private static final int PARTS = 50;

    private static final long FEW_BYTES = 1 << 20;
    private static final long FEW_COMMANDS_A_SECOND = 100;
    private static final long FEW_BYTES_A_SECOND = 100_000;

    private SteadyReports() {}

    /** True if all servers answer, and none of them copies data. */
    public static boolean isCalm(SortedMap<NodeName, NodeReport> reports) {
        return reports.values().stream()
                .allMatch(report -> report instanceof Reachable server
                        && server.load().fork().isEmpty()
                        && server.migrations().stream().noneMatch(SlotMigration::active));
    }

    /** True if the same servers answer, and only their offsets and counters differ much. */
    public static boolean holds(SortedMap<NodeName, NodeReport> before, SortedMap<NodeName, NodeReport> now) {
        if (!before.keySet().equals(now.keySet())) {
            return false;
        }
        // Servers that agree share one instance of their view, so a large cluster needs one comparison of two views.
        List<Beliefs> equalViews = List.of();
        for (Map.Entry<NodeName, NodeReport> report : now.entrySet()) {
            if (!(before.get(report.getKey()) instanceof Reachable old
                    && report.getValue() instanceof Reachable server
                    && holds(old, server))) {
                return false;
            }
            List<Beliefs> views = List.of(old.view(), server.view());
            if (!views.equals(equalViews) && !old.view().equals(server.view())) {
                return false;
            }
            equalViews = views;
        }
        return true;
    }

    private static boolean holds(Reachable before, Reachable now) {
        return before.id().equals(now.id())
                && before.version().equals(now.version())
                && before.role() == now.role()
                && before.replication().equals(now.replication())
                && before.clusterOk() == now.clusterOk()
                && before.currentEpoch() == now.currentEpoch()
                && before.migrations().equals(now.migrations())
                && before.directives().equals(now.directives())
                && holds(before.memory(), now.memory())
                && holds(before.load(), now.load())
                && ClientLimits.isFull(before) == ClientLimits.isFull(now);
    }

    private static boolean holds(MemoryUse before, MemoryUse now) {
        return before.maxBytes() == now.maxBytes()
                && isNear(before.usedBytes(), now.usedBytes())
                && isNear(before.residentBytes(), now.residentBytes());
    }

    /** True if the load has not risen much. The memory for a full sync is estimated from these rates, so the ledger's must not be far too low. */
    private static boolean holds(Load before, Load now) {
        return before.fork().equals(now.fork())
                && now.commandsPerSecond() <= before.commandsPerSecond() * 3 / 2 + FEW_COMMANDS_A_SECOND
                && now.bytesPerSecond() <= before.bytesPerSecond() * 3 / 2 + FEW_BYTES_A_SECOND
                && before.details().equals(withoutUsualChanges(before.details(), now.details()));
    }

    /** Returns {@code now} with the earlier number of connections. It also has the earlier size of its append-only file, if that has hardly grown. */
    private static LoadDetails withoutUsualChanges(LoadDetails before, LoadDetails now) {
        long bytes = before.appendOnlyFile().map(AppendOnlyFile::bytes).orElse(0L);
        ClientCounts clients =
                new ClientCounts(before.clients().connections(), now.clients().closedForBuffers());
        return now.withClients(clients)
                .withAppendOnlyFile(now.appendOnlyFile()
                        .map(file -> new AppendOnlyFile(
                                isNear(bytes, file.bytes()) ? bytes : file.bytes(),
                                file.baseBytes(),
                                file.rewriting(),
                                file.rewriteFailed(),
                                file.writeFailed(),
                                file.delayedFsyncs())));
    }

    private static boolean isNear(long bytesBefore, long bytesNow) {
        return Math.abs(bytesNow - bytesBefore) <= Math.max(FEW_BYTES, bytesBefore / PARTS);
    }
}
