package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.access.Trust;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.MemberBelief;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Ledger;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.port.ValkeyPort;
import com.gomomento.valkey.operator.core.port.ValkeyPort.Target;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Servers that run on though their pods are gone. These pods were deleted by force, or with the Node of their Kubernetes node, while its
 * kubelet was stuck or cut off. Kubernetes knows nothing of such servers, but they serve clients, and may have the only copy of
 * their data. So they are asked for as long as they answer. Another tenant's pod may have such an address by now, so each
 * target names the node id that the server must show before it gets the password.
 */
public final class PodlessServers {

    private PodlessServers() {}

    /**
     * Like {@link #ask}, but also doubts each pod that is called ended though no kubelet saw its server end. Kubernetes says that of the pods
     * of a deleted Node object, and a kubelet of containers that it can't find. While such a server may run, its pod is left out of
     * the result.
     */
    public static Observation observe(
            ValkeyPort valkey,
            SortedMap<NodeName, Target> targets,
            Optional<Trust> tls,
            KubernetesView view,
            SortedMap<NodeName, Ledger.End> endings) {
        SortedMap<NodeName, PodView> sure = new TreeMap<>(view.pods());
        sure.values().removeIf(pod -> pod.finished() && !pod.wasSeenToEnd());
        SortedMap<NodeName, NodeReport> reports = ask(valkey, targets, tls, view.withPods(sure), endings);
        SortedMap<NodeName, PodView> pods = new TreeMap<>(view.pods());
        pods.keySet().removeIf(name -> !sure.containsKey(name) && reports.containsKey(name));
        return new Observation(view.withPods(pods), reports);
    }

    /** Asks {@code targets}. Adds servers to them whose pods are gone and that may still run. */
    private static SortedMap<NodeName, NodeReport> ask(
            ValkeyPort valkey,
            SortedMap<NodeName, Target> targets,
            Optional<Trust> tls,
            KubernetesView view,
            SortedMap<NodeName, Ledger.End> endings) {
        SortedMap<NodeName, NodeReport> reports = valkey.observe(targets.values().stream()
                .map(target -> ChangedDefaults.ask(target, view))
                .toList());
        SortedMap<NodeName, Target> suspects = suspects(view, reports.values(), endings);
        if (suspects.isEmpty()) {
            return reports;
        }
        suspects.replaceAll((name, plain) ->
                new Target(name, plain.ip(), plain.port(), plain.password(), plain.directives(), tls, plain.mustBe()));
        SortedMap<NodeName, NodeReport> all = new TreeMap<>(reports);
        valkey.observe(List.copyOf(suspects.values())).forEach((name, report) -> {
            if (mayBeThere(Objects.requireNonNull(view.records().get(name)), report)) {
                targets.put(name, Objects.requireNonNull(suspects.get(name)));
                all.put(name, report);
            }
        });
        return all;
    }

    /**
     * Returns the servers to ask although their pod is gone. They were never seen to stop, and either a peer still has a link to
     * them or no peer misses them.
     *
     * @param reports of the servers that have a pod
     * @param endings what was seen of the ends of pods
     */
    static SortedMap<NodeName, Target> suspects(
            KubernetesView view, Collection<NodeReport> reports, SortedMap<NodeName, Ledger.End> endings) {
        SortedMap<NodeName, Target> suspects = new TreeMap<>();
        Optional<Credentials> credentials = view.credentials();
        for (NodeRecord record : view.records().values()) {
            Optional<String> ip = record.status().podIp();
            if (!view.pods().containsKey(record.name())
                    && ip.isPresent()
                    && credentials.isPresent()
                    && !hasEnded(record, endings)
                    && !isTaken(ip.get(), view)
                    && mayRun(record, reports)) {
                Target server = new Target(
                        record.name(),
                        ip.get(),
                        ServerConfig.CLIENT_PORT,
                        credentials.get().operator());
                suspects.put(
                        record.name(), server.onlyIf(record.status().nodeId().orElseThrow()));
            }
        }
        return suspects;
    }

    /**
     * True if what was heard at a member's address may come from its own server. Another pod may have the address by now. Silence
     * proves nothing, but a port at which nothing listens does.
     */
    static boolean mayBeThere(NodeRecord record, NodeReport report) {
        return switch (report) {
            case NodeReport.Reachable there -> record.status().nodeId().equals(Optional.of(there.id()));
            case NodeReport.Unreachable(NodeReport.Unreachable.Reason reason, String _) ->
                reason != NodeReport.Unreachable.Reason.REFUSED
                        && reason != NodeReport.Unreachable.Reason.AUTHENTICATION;
            case NodeReport.NotAsked _ -> false;
        };
    }

    /** True if another pod of the cluster has the address by now. Its server would be taken for two. */
    private static boolean isTaken(String ip, KubernetesView view) {
        return view.pods().values().stream().anyMatch(pod -> pod.ip().equals(Optional.of(ip)));
    }

    private static boolean hasEnded(NodeRecord record, SortedMap<NodeName, Ledger.End> endings) {
        return Optional.ofNullable(endings.get(record.name()))
                .filter(end -> end.finished() && record.status().podUid().equals(Optional.of(end.podUid())))
                .isPresent();
    }

    private static boolean mayRun(NodeRecord record, Collection<NodeReport> reports) {
        if (record.status().nodeId().isEmpty()) {
            return false;
        }
        NodeId id = record.status().nodeId().get();
        boolean missed = false;
        for (NodeReport report : reports) {
            if (report instanceof NodeReport.Reachable peer) {
                Optional<MemberBelief> line = peer.view().of(id);
                if (line.filter(known -> known.health() == MemberBelief.Health.OK && known.linkUp())
                        .isPresent()) {
                    return true;
                }
                missed |= line.isPresent() && !awaitsFirstCopy(peer, id);
            }
        }
        return !missed;
    }

    /**
     * A standalone replica has no link until its first full sync is over. If that counted against its primary, the operator would stop asking
     * a primary without a pod as soon as a new pod begins to copy it, and would give up the only copy of the data.
     */
    private static boolean awaitsFirstCopy(NodeReport.Reachable peer, NodeId primary) {
        return peer.self().primary().equals(Optional.of(primary))
                && peer.replication().filter(NodeReport.ReplicaLink::copied).isEmpty();
    }
}
