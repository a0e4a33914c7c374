package com.gomomento.valkey.operator.core.plan.server;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.ServerSpec;
import com.gomomento.valkey.operator.core.model.ServerVersion;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.Observation;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.Guards;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.plan.member.ObservedCluster;
import com.gomomento.valkey.operator.core.plan.note.ServerNote;
import com.gomomento.valkey.operator.core.volume.Volume;
import com.gomomento.valkey.operator.core.volume.VolumeNotes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Shards whose primary runs a release with a newer data format than the spec's. An older server can't read what a newer one sends to its
 * replicas. So such a shard keeps its release, also in members that are replaced. The only way back is an empty cluster.
 *
 * <p>A downgrade does no harm in two cases:
 *
 * <ol>
 *   <li>The shard has no primary of the newer release yet.
 *   <li>Both releases write the same format, as {@link ServerVersion#oldestReader} knows it.
 * </ol>
 */
public final class Downgrade {

    private Downgrade() {}

    /** A server of the cluster, or the last one that has used a volume. */
    private record Server(ShardId shard, ServerVersion runs, boolean hasData) {}

    /**
     * Returns why no part of a spec is used, if all servers are too new for it. While some are not, their shards may go back.
     *
     * @param before the last usable spec
     */
    static Optional<String> refusal(
            ClusterSpec spec, String clusterUid, Observation observation, Optional<ClusterSpec> before) {
        ServerVersion wanted = spec.server().version();
        if (before.isEmpty() || Guards.canRead(wanted, before.get().server().version())) {
            return Optional.empty();
        }
        List<Server> servers = new ArrayList<>(answering(observation));
        if (servers.stream().noneMatch(Server::hasData)) {
            // Without these, the spec would be valid during a power cut or a network partition. It would be stored, and
            // its other values would reach the shards.
            servers.addAll(silent(observation, before.get().server(), wanted));
            servers.addAll(onVolumes(observation, clusterUid));
        }
        if (servers.stream().anyMatch(server -> Guards.canRead(wanted, server.runs()))) {
            return Optional.empty();
        }
        return servers.stream()
                .filter(Server::hasData)
                .min(Comparator.comparing(Server::shard))
                .map(server -> sentence(wanted, server.shard(), server.runs()));
    }

    private static List<Server> answering(Observation observation) {
        List<Server> servers = new ArrayList<>();
        for (PodView pod : observation.kubernetes().pods().values()) {
            if (observation.report(pod.name()) instanceof NodeReport.Reachable server) {
                // A replica with a copy counts, or the spec would become valid for the moment of a failover.
                boolean hasData = !server.self().slots().isEmpty()
                        || server.replication()
                                .filter(NodeReport.ReplicaLink::copied)
                                .isPresent();
                servers.add(new Server(pod.shard(), ServerVersion.parse(server.version()), hasData));
            }
        }
        return servers;
    }

    /** Returns the servers that have answered before, and may still run. A pod with another image than the last spec's may be old enough. */
    private static List<Server> silent(Observation observation, ServerSpec last, ServerVersion wanted) {
        KubernetesView view = observation.kubernetes();
        return view.pods().values().stream()
                .filter(pod -> !pod.finished() && !(observation.report(pod.name()) instanceof NodeReport.Reachable))
                .filter(pod -> Optional.ofNullable(view.records().get(pod.name()))
                        .flatMap(record -> record.status().nodeId())
                        .isPresent())
                .map(pod -> new Server(pod.shard(), pod.image().equals(last.image()) ? last.version() : wanted, true))
                .toList();
    }

    /** Returns the last servers of the volumes from which a shard may start. */
    private static List<Server> onVolumes(Observation observation, String clusterUid) {
        List<Server> servers = new ArrayList<>();
        for (Volume volume : observation.kubernetes().volumes().volumes().values()) {
            VolumeNotes.Standing standing = VolumeNotes.standing(volume);
            if (VolumeNotes.text(volume, VolumeNotes.CLUSTER).equals(clusterUid)
                    && !volume.terminating()
                    && standing != VolumeNotes.Standing.SUPERSEDED
                    && standing != VolumeNotes.Standing.SKIPPED) {
                boolean hasData = VolumeNotes.has(volume, VolumeNotes.COMPLETE);
                ServerNote.version(VolumeNotes.text(volume, ServerNote.ANNOTATION))
                        .flatMap(Member::version)
                        .ifPresent(runs -> servers.add(new Server(volume.shard(), runs, hasData)));
            }
        }
        return servers;
    }

    /** Tells users that a shard can't go back. */
    public static String sentence(ServerVersion wanted, ShardId shard, ServerVersion runs) {
        return "version of the ValkeyImage is " + wanted + ", and the primary of shard " + shard.index() + " runs "
                + runs + "; an older server can't read the data of a newer one, allowed is " + runs.oldestReader()
                + " or newer";
    }

    /** Returns what these shards keep: their image and version, and the resources of the last valid spec. */
    static SortedMap<ShardId, ServerSpec> keptServers(
            ClusterSpec spec, ObservedCluster cluster, ClusterDeclaration declaration) {
        Collection<Member> members = cluster.members().values();
        SortedMap<ShardId, ServerSpec> kept = new TreeMap<>();
        ServerSpec wanted = spec.server();
        String target = wanted.version().toString();
        for (Member member : members) {
            // Nearly all servers run exactly the spec's version and need no closer look.
            boolean asWished = member.answer()
                    .filter(said -> said.version().equals(target))
                    .isPresent();
            Optional<ServerVersion> runs = asWished || !member.ownsSlots() ? Optional.empty() : member.version();
            if (runs.isPresent() && !Guards.canRead(wanted.version(), runs.get())) {
                String image = members.stream()
                        .filter(other -> other.version().equals(runs))
                        .flatMap(other -> other.pod().map(PodView::image).stream())
                        .filter(name -> !name.isEmpty())
                        .findFirst()
                        .orElse(wanted.image());
                ClusterSpec valid = SpecInForce.stored(cluster.published())
                        .map(stored -> stored.resolve(declaration))
                        .orElse(spec);
                ServerSpec server =
                        new ServerSpec(image, runs.get(), valid.server().resources(), wanted.directives());
                kept.put(member.shard(), server.withExporter(wanted.exporter()).withSidecars(wanted.sidecars()));
            }
        }
        return kept;
    }
}
