package com.gomomento.valkey.operator.sim.bugs;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.Plan;
import com.gomomento.valkey.operator.core.plan.Planning;
import com.gomomento.valkey.operator.core.plan.rule.Rule;
import com.gomomento.valkey.operator.core.plan.volumes.AppendOnlyFileRule;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Slots move while the servers sync once a second. The giver may sync the deletion of a key before the taker syncs the key. */
final class MoveWithoutFsync implements Planning {

    private final Planning rules = HistoricalBug.with(Map.of(AppendOnlyFileRule.class, (Rule.Repair) (_, _) -> {}));

    @Override
    public Plan plan(
            ClusterDeclaration declaration,
            Resolution resolution,
            Observation observation,
            Optional<ClusterStatus> published,
            Ledger ledger,
            Instant now) {
        SortedMap<NodeName, NodeReport> reports = new TreeMap<>(observation.reports());
        reports.replaceAll((_, report) -> report instanceof NodeReport.Reachable server ? asIfSyncing(server) : report);
        return rules.plan(
                declaration,
                resolution,
                new Observation(observation.kubernetes(), reports, observation.access()),
                published,
                ledger,
                now);
    }

    private static NodeReport asIfSyncing(NodeReport.Reachable server) {
        SortedMap<String, String> directives = new TreeMap<>(server.directives());
        directives.put(VolumeDirectives.FSYNC, Storage.Fsync.ALWAYS.directive());
        return new NodeReport.Reachable(
                server.id(),
                server.version(),
                server.role(),
                server.replication(),
                server.offset(),
                server.clusterOk(),
                server.currentEpoch(),
                server.view(),
                server.migrations(),
                server.memory(),
                directives,
                server.load());
    }
}
