package com.gomomento.valkey.operator.sim.check;

import com.gomomento.valkey.operator.core.declare.Resolution;
import com.gomomento.valkey.operator.core.declare.SpecResolver;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.ZoneSpread;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Mirror;
import com.gomomento.valkey.operator.sim.kubernetes.SimKubernetesPort;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks whether clusters match their specs, in truth and in every node's view (invariants L1 and S18). */
public final class Goal {

    private final Truth truth;

    /** Checks the world that {@code truth} shows. */
    public Goal(Truth truth) {
        this.truth = truth;
    }

    /**
     * Returns the first difference from a spec, or the first object of a deleted cluster, as a sentence. Returns empty
     * if everything is right and every status says so.
     */
    public Optional<String> firstGap() {
        for (Stored cluster : truth.clusters()) {
            Optional<String> gap = status(cluster).or(() -> gap(cluster));
            if (gap.isPresent()) {
                return gap.map(sentence -> cluster.key().name() + ": " + sentence);
            }
        }
        return leftOver();
    }

    /** Returns the first difference between one cluster and its spec, whatever its status says. */
    public Optional<String> gap(Stored cluster) {
        return kubernetes(cluster)
                .or(() -> servers(
                        cluster, truth.roster().existing(cluster.uid()), remnants(cluster), (process, gap) -> gap));
    }

    /** Like {@link #firstGap} for one cluster, but allows for the pods that it has had to leave on a Kubernetes node that is cut off. */
    public Optional<String> gapOfMembers(Stored cluster) {
        List<Stored> members = members(cluster);
        return status(cluster)
                .or(() -> members.stream()
                        .filter(pod -> truth.machines().isIsolated(pod.uid()))
                        .findFirst()
                        .map(pod -> "pod " + pod.key().name() + " is cut off"))
                .or(() -> gapOfServers(cluster, (_, gap) -> gap))
                .or(() -> inputs(cluster, members));
    }

    /**
     * Returns the first difference between the spec of one cluster and its pods and servers. Ignores ValkeyNodes and
     * servers without a pod. Also ignores pods whose end nobody can confirm, because they are no members any more.
     *
     * @param witness decides which of the differences an operator could have known
     */
    Optional<String> gapOfServers(Stored cluster, Witness witness) {
        return pods(cluster).or(() -> servers(cluster, witness));
    }

    private Optional<String> servers(Stored cluster, Witness witness) {
        List<Roster.Instance> processes = truth.roster().existing(cluster.uid()).stream()
                .filter(process -> truth.api()
                        .get(process.pod())
                        .filter(pod -> pod.uid().equals(process.podUid()) && !truth.remnant(pod))
                        .isPresent())
                .toList();
        Set<NodeId> gone = remnants(cluster);
        truth.roster().all().stream()
                .filter(process -> process.clusterUid().equals(cluster.uid())
                        && truth.machines().leftBehind(process.podUid()))
                .forEach(process -> gone.add(process.server().id()));
        return servers(cluster, processes, gone, witness);
    }

    /** Decides what an operator could have known. */
    interface Witness {

        /** Returns {@code gap}, the problem in one server's view, if it counts. Returns empty otherwise. */
        Optional<String> judge(Roster.Instance process, Optional<String> gap);
    }

    private static Optional<String> status(Stored cluster) {
        Content.Cluster content = cluster.cluster();
        Optional<ClusterStatus> status = content.status();
        if (status.isEmpty()) {
            return Optional.of("has no status");
        }
        ClusterStatus said = status.get();
        if (said.state() != ClusterState.ACTIVE) {
            return Optional.of("its status is " + said.state() + ": " + said.message());
        }
        if (said.observedGeneration() != content.generation()) {
            return Optional.of("its status reports generation " + said.observedGeneration());
        }
        int members = content.shards() * (1 + content.spec().replicasPerShard());
        boolean truthful = said.nodes().size() == members
                && said.readyNodes() == members
                && said.desiredNodes() == members
                && said.shards() == content.shards()
                && said.slotsAssigned() == SlotSet.COUNT
                && said.message().isEmpty();
        return truthful ? Optional.empty() : Optional.of("its status is Active, but its details are wrong: " + said);
    }

    private Optional<String> kubernetes(Stored cluster) {
        List<Stored> pods = truth.owned(Kind.POD, cluster.uid());
        List<Stored> nodes = truth.owned(Kind.NODE, cluster.uid());
        if (!names(pods).equals(names(nodes))) {
            return Optional.of("its pods are " + names(pods) + " and its ValkeyNodes " + names(nodes));
        }
        return pods(cluster)
                .or(() -> inputs(cluster, pods))
                .or(() -> support(cluster))
                .or(() -> records(pods, nodes))
                .or(() -> cluster.cluster().spec().reach().isStandalone()
                        ? StandaloneGoal.ofServices(truth, cluster)
                        : AnnouncedPorts.gap(truth, cluster))
                .or(() -> AddressGoal.gap(truth, cluster));
    }

    private List<Stored> members(Stored cluster) {
        return truth.owned(Kind.POD, cluster.uid()).stream()
                .filter(pod -> !truth.remnant(pod))
                .toList();
    }

    private Optional<String> pods(Stored cluster) {
        Content.Spec spec = cluster.cluster().spec();
        List<Stored> pods = members(cluster);
        TreeMap<Integer, Integer> perShard = new TreeMap<>();
        for (Stored pod : pods) {
            perShard.merge(pod.pod().shard().index(), 1, Integer::sum);
            Content.PodState state = pod.pod().state();
            if (state.phase() != PodView.Phase.RUNNING || !state.ready() || pod.terminating()) {
                return Optional.of("pod " + pod.key().name() + " is not ready");
            }
        }
        for (int shard = 0; shard < cluster.cluster().shards(); shard++) {
            if (perShard.getOrDefault(shard, 0) != 1 + spec.replicasPerShard()) {
                return Optional.of("the numbers of members per shard are " + perShard);
            }
        }
        return perShard.size() == cluster.cluster().shards()
                ? Optional.empty()
                : Optional.of("the numbers of members per shard are " + perShard);
    }

    /** Checks that the pods and the ConfigMap were created from the current inputs. */
    private Optional<String> inputs(Stored cluster, List<Stored> pods) {
        ClusterKey key = new ClusterKey(cluster.key().namespace(), cluster.key().name());
        Resolution resolution = SpecResolver.resolve(
                SimKubernetesPort.declaration(key, cluster), Mirror.catalog(truth.api()), ZoneSpread.BEST_EFFORT);
        return switch (resolution) {
            case Resolution.Unusable(String sentence) -> Optional.of(sentence);
            case Resolution.Resolved(ClusterSpec spec) ->
                pods.stream()
                        .flatMap(pod -> outdated(pod, spec).or(() -> PodSize.gap(pod, spec, truth)).stream())
                        .findFirst()
                        .or(() -> otherIds(cluster, pods))
                        .or(() -> file(cluster));
        };
    }

    private static Optional<String> otherIds(Stored cluster, List<Stored> pods) {
        String wanted =
                cluster.cluster().spec().data().own().ids().map(PodIds::text).orElse("");
        return pods.stream()
                .filter(pod -> !wanted.equals(pod.pod().annotations().getOrDefault(PodOptions.IDS, "")))
                .findFirst()
                .map(pod -> "pod " + pod.key().name() + " runs as another user than the spec names");
    }

    private Optional<String> file(Stored cluster) {
        Content wanted = new Content.ServerConfig(ServerConfig.file());
        boolean current = truth.owned(Kind.CONFIG_MAP, cluster.uid()).stream()
                .anyMatch(object -> object.content().equals(wanted));
        return current ? Optional.empty() : Optional.of("its ConfigMap does not have the right valkey.conf");
    }

    private Optional<String> outdated(Stored pod, ClusterSpec spec) {
        if (!pod.pod().template().equals(PodRecipe.of(spec).template())) {
            return Optional.of("pod " + pod.key().name() + " was created from outdated inputs");
        }
        SortedMap<String, String> expected = new TreeMap<>(spec.server().directives());
        // PodSize checks it against the real limits.
        expected.remove("maxmemory");
        return runsWith(pod, expected)
                ? Optional.empty()
                : Optional.of("the server in pod " + pod.key().name() + " does not run with " + expected
                        + ", its pod says " + pod.pod().annotations());
    }

    /** Asks the server itself, whatever the annotations of its pod say. */
    private boolean runsWith(Stored pod, SortedMap<String, String> directives) {
        return truth.roster()
                .inPod(pod.uid())
                .filter(process -> process.server().directives().entrySet().containsAll(directives.entrySet()))
                .isPresent();
    }

    private Optional<String> support(Stored cluster) {
        String uid = cluster.uid();
        boolean needsHeadless = truth.api()
                .restores()
                .flatMap(notes -> notes.annotation(cluster, Markers.NO_HEADLESS_SERVICE))
                .isEmpty();
        boolean whole =
                truth.owned(Kind.SERVICE, uid).stream().anyMatch(object -> object.content() instanceof Content.Service)
                                == needsHeadless
                        && truth.owned(Kind.CONFIG_MAP, uid).stream()
                                        .filter(object -> object.content() instanceof Content.ServerConfig)
                                        .count()
                                == 1
                        && truth.owned(Kind.SECRET, uid).stream()
                                        .filter(secret -> !(secret.content() instanceof Content.MoverLogin
                                                || secret.content() instanceof Content.Passwords))
                                        .count()
                                == 2
                        && truth.owned(Kind.DISRUPTION_BUDGET, uid).size()
                                == (cluster.cluster().spec().data().own().managedBudget() ? 1 : 0);
        return whole
                ? Optional.empty()
                : Optional.of("a Service, ConfigMap, Secret or PodDisruptionBudget is missing or surplus");
    }

    private Optional<String> records(List<Stored> pods, List<Stored> nodes) {
        for (Stored node : nodes) {
            Stored pod = pods.stream()
                    .filter(candidate ->
                            candidate.key().name().equals(node.key().name()))
                    .findFirst()
                    .orElseThrow();
            NodeRecord.Status status = node.node().status();
            Optional<Roster.Instance> process = truth.roster().inPod(pod.uid());
            boolean right = status.lifecycle() == Lifecycle.ACTIVE
                    && status.podUid().equals(Optional.of(pod.uid()))
                    && status.podIp().equals(pod.pod().state().ip())
                    && process.isPresent()
                    && status.nodeId().equals(Optional.of(process.get().server().id()))
                    && status.role()
                            .equals(Optional.of(process.get().server().report().role()))
                    && node.node().shard().equals(pod.pod().shard());
            if (!right) {
                return Optional.of("ValkeyNode " + node.key().name() + " says " + status);
            }
        }
        return Optional.empty();
    }

    private Set<NodeId> remnants(Stored cluster) {
        return truth.owned(Kind.POD, cluster.uid()).stream()
                .filter(truth::remnant)
                .flatMap(pod -> truth.roster().all().stream()
                        .filter(process -> process.podUid().equals(pod.uid())))
                .map(process -> process.server().id())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Optional<String> servers(
            Stored cluster, List<Roster.Instance> processes, Set<NodeId> remnants, Witness witness) {
        int members = members(cluster).size();
        if (processes.size() != members) {
            return Optional.of(processes.size() + " processes run in " + members + " pods");
        }
        if (cluster.cluster().spec().reach().isStandalone()) {
            return StandaloneGoal.ofServers(processes);
        }
        return ShardedGoal.ofServers(cluster, processes, remnants, witness);
    }

    private Optional<String> leftOver() {
        Set<String> clusters = truth.clusters().stream().map(Stored::uid).collect(Collectors.toSet());
        for (Kind kind : Kind.values()) {
            for (Stored object : truth.api().list(kind)) {
                if (object.owner().isPresent()
                        && !clusters.contains(object.owner().get())) {
                    return Optional.of(object.key() + " still exists after its cluster was deleted");
                }
            }
        }
        for (Roster.Instance process : truth.roster().all()) {
            if (process.exists() && !clusters.contains(process.clusterUid())) {
                return Optional.of(process + " still runs after its cluster was deleted");
            }
        }
        return Optional.empty();
    }

    private static Set<String> names(List<Stored> objects) {
        return objects.stream().map(object -> object.key().name()).collect(Collectors.toCollection(TreeSet::new));
    }
}
