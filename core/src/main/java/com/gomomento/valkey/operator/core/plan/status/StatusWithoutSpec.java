package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Writes the status of a step that has no spec in force, and so runs no rule. It takes what it must from the written spec. */
public final class StatusWithoutSpec {

    private StatusWithoutSpec() {}

    /**
     * Returns the status of a cluster without any known usable spec. Everything published stays, except for the state, the
     * message and which nodes are ready. Lost members can't be replaced, because nothing says what to make them from. So the
     * message names them.
     */
    public static ClusterStatus unresolved(
            ClusterDeclaration declaration,
            Optional<ClusterStatus> published,
            SortedMap<NodeName, PodView> pods,
            String unusable) {
        List<ClusterStatus.Node> nodes = published.map(ClusterStatus::nodes).orElse(List.of()).stream()
                .map(node -> new ClusterStatus.Node(
                        node.name(),
                        node.shard(),
                        node.role(),
                        node.lifecycle(),
                        node.ready()
                                && Optional.ofNullable(pods.get(node.name()))
                                        .filter(PodView::ready)
                                        .isPresent(),
                        node.slots()))
                .toList();
        List<NodeName> lost = nodes.stream()
                .map(ClusterStatus.Node::name)
                .filter(name -> !pods.containsKey(name) || pods.get(name).finished())
                .toList();
        String problem = lost.isEmpty()
                ? unusable
                : unusable + "; until then these lost pods are not replaced: " + ClusterDiagnosis.joined(lost);
        boolean down =
                declaration.formedAt().isPresent() && pods.values().stream().noneMatch(PodView::ready);
        return invalid(declaration, published, nodes, down ? "no primary serves clients; " + problem : problem);
    }

    /**
     * Returns the status of a cluster with a member that can't be read. What was published about members stays, and none is
     * replaced.
     */
    public static ClusterStatus halted(
            ClusterDeclaration declaration, Optional<ClusterStatus> published, String unreadable) {
        return invalid(
                declaration,
                published,
                published.map(ClusterStatus::nodes).orElse(List.of()),
                unreadable + "; until that is corrected, the operator changes and repairs nothing in this cluster");
    }

    private static ClusterStatus invalid(
            ClusterDeclaration declaration,
            Optional<ClusterStatus> published,
            List<ClusterStatus.Node> nodes,
            String problem) {
        String endpoint =
                declaration.endpoint(Optional.empty()).clientHost(declaration.key()) + ":" + ServerConfig.CLIENT_PORT;
        boolean creating = published.filter(ClusterStatus::creating).isPresent();
        List<ClusterStatus.Condition> kept = Stream.of(
                        published
                                .flatMap(told -> told.condition(ClusterStatus.DATA_LOST))
                                .filter(ClusterStatus.Condition::holds),
                        published.flatMap(ClusterStatus::memoryKills).map(NextStatus::outOfMemory),
                        CertificateExpiry.of(published),
                        Availability.withoutServers(published, nodes))
                .flatMap(Optional::stream)
                .toList();
        ClusterStatus before = published.orElseGet(() -> ClusterStatus.builder(ClusterState.INVALID, 0)
                .endpoint(endpoint)
                .build());
        return before.with()
                .state(ClusterState.INVALID)
                .message(problem)
                .observedGeneration(declaration.generation())
                .conditions(NextStatus.withState(ClusterState.INVALID, creating, problem, kept))
                .awaitingSince(Optional.empty())
                .nodes(nodes)
                .readyNodes(
                        (int) nodes.stream().filter(ClusterStatus.Node::ready).count())
                .desiredNodes(declaration.shards() * (1 + declaration.replicasPerShard()))
                .build();
    }
}
