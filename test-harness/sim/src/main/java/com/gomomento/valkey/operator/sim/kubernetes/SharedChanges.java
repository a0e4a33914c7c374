package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.RolloutOrder;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.rollout.Report;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What the API server keeps for rollouts: the clusters' labels for the order, and the statuses of ValkeyConfigs. */
public final class SharedChanges {

    final Map<String, Report> reports = new TreeMap<>();
    private final Map<ClusterKey, String> orders;

    SharedChanges(Map<ClusterKey, String> orders) {
        this.orders = Map.copyOf(orders);
    }

    /** Returns the status of a ValkeyConfig. */
    public Optional<Report> report(String config) {
        return Optional.ofNullable(reports.get(config));
    }

    /** Returns a ValkeyCluster with its label. */
    public ClusterDeclaration declaration(Stored cluster) {
        ClusterDeclaration plain = SimKubernetesPort.declaration(
                new ClusterKey(cluster.key().namespace(), cluster.key().name()), cluster);
        Map<String, String> requests = new TreeMap<>(plain.requests());
        Optional.ofNullable(orders.get(plain.key())).ifPresent(order -> requests.put(RolloutOrder.LABEL, order));
        return plain.withRequestsAmong(requests);
    }
}
