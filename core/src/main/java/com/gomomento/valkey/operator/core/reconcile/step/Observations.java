package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.volume.Start;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Look-ups in an observation that several parts of a step need. */
public final class Observations {

    private Observations() {}

    /** Returns the reports of the servers that have answered, in a new map. */
    public static SortedMap<NodeName, Reachable> answering(SortedMap<NodeName, NodeReport> reports) {
        SortedMap<NodeName, Reachable> servers = new TreeMap<>();
        reports.forEach((name, report) -> {
            if (report instanceof Reachable server) {
                servers.put(name, server);
            }
        });
        return servers;
    }

    /** Returns the node id in the status of a member's ValkeyNode. */
    public static Optional<NodeId> recordedId(KubernetesView view, NodeName member) {
        return Optional.ofNullable(view.records().get(member))
                .flatMap(record -> record.status().nodeId());
    }

    /** True if a member's server has started on an old volume, and may not join the cluster yet. */
    public static boolean isHeldBack(KubernetesView view, NodeName member, Reachable server) {
        NodeRecord record = view.records().get(member);
        return record != null && Start.isHeldBack(record, server);
    }

    /** True if the ValkeyNodes of two members name the same shard. */
    static boolean shareShard(KubernetesView view, NodeName one, NodeName other) {
        return shard(view, one).equals(shard(view, other));
    }

    private static Optional<ShardId> shard(KubernetesView view, NodeName member) {
        return Optional.ofNullable(view.records().get(member)).map(NodeRecord::shard);
    }

    /** True if the status of a member's ValkeyNode calls it a primary. */
    public static boolean isRecordedPrimary(KubernetesView view, NodeName member) {
        return Optional.ofNullable(view.records().get(member))
                .flatMap(record -> record.status().role())
                .equals(Optional.of(Role.PRIMARY));
    }
}
