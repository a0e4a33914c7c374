package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.access.AccessReport;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodAnnotations;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.Members;
import com.gomomento.valkey.operator.core.plan.note.Directives;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Derives a spec from the youngest running pod. An operator that starts while the user's spec is unusable remembers no earlier
 * one, but it must still replace lost members. The spec has as many shards and replicas as there are now. It has no users,
 * because pods don't tell them: the files with users stay as they are.
 */
public final class SpecFromPods {

    private SpecFromPods() {}

    /**
     * Returns the spec; empty if no running pod tells it, or if the cluster never had a slot. Half of the members of such a
     * cluster may not exist yet.
     */
    public static Optional<ClusterSpec> of(ClusterDeclaration declaration, Observation observation) {
        if (declaration.formedAt().isEmpty()) {
            return Optional.empty();
        }
        return observation.kubernetes().pods().values().stream()
                .filter(pod -> observation.report(pod.name()) instanceof NodeReport.Reachable)
                // A pod without a module of its primary could not copy the data.
                .sorted(Comparator.comparingInt(
                                (PodView pod) -> ServerConfig.modules(pod).size())
                        .thenComparing(PodView::createdAt)
                        .reversed()
                        .thenComparing(PodView::name))
                .flatMap(pod -> of(pod, declaration, observation).stream())
                .findFirst();
    }

    private static Optional<ClusterSpec> of(PodView pod, ClusterDeclaration declaration, Observation observation) {
        Optional<ServerSpec> server = PodRecipe.server(
                pod,
                observation.report(pod.name()) instanceof NodeReport.Reachable answer
                        ? Member.version(answer.version())
                        : Optional.empty(),
                Optional.ofNullable(pod.annotations().get(Markers.DIRECTIVES)).map(Directives::read));
        if (server.isEmpty()) {
            return Optional.empty();
        }
        Collection<Member> members = Members.of(observation).values();
        SortedMap<String, String> podAnnotations = new TreeMap<>(declaration.podAnnotations());
        podAnnotations
                .entrySet()
                .removeIf(entry -> !PodAnnotations.have(pod.annotations(), entry.getKey(), entry.getValue()));
        ClusterSpec spec = new ClusterSpec(
                declaration.key(),
                declaration.generation(),
                shards(members),
                replicas(members),
                server.get(),
                declaration.placement(ZoneSpread.BEST_EFFORT),
                List.of(),
                podAnnotations,
                declaration.podOptions().usable(),
                endpoint(declaration, observation));
        // The declaration may have a newer placement than the pod.
        return PodRecipe.spec(pod, spec, List.of());
    }

    /** Returns the endpoint. It requires no client certificates if the servers' own are for servers only: replicas and operator would be shut out. */
    private static Endpoint endpoint(ClusterDeclaration declaration, Observation observation) {
        Endpoint declared = declaration.endpoint(Optional.empty());
        Optional<AccessReport.Certificates> certificates = observation.access().tls();
        return certificates.filter(AccessReport.Certificates::serverOnly).isPresent()
                ? new Endpoint(declared.dnsDomain(), Optional.of(Tls.DEFAULT), Optional.empty(), declared.reach())
                : declared;
    }

    private static int shards(Collection<Member> members) {
        return members.stream()
                .mapToInt(member -> 1 + member.shard().index())
                .max()
                .orElseThrow();
    }

    /**
     * Returns the number of replicas in the fullest shard. It counts seats, not their numbers, because removed surplus members
     * leave gaps.
     */
    private static int replicas(Collection<Member> members) {
        Map<ShardId, Set<Integer>> seats = members.stream()
                .collect(Collectors.groupingBy(Member::shard, Collectors.mapping(Member::ordinal, Collectors.toSet())));
        return seats.values().stream().mapToInt(Set::size).max().orElseThrow() - 1;
    }
}
