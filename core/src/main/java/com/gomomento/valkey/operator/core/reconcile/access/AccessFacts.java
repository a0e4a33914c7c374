package com.gomomento.valkey.operator.core.reconcile.access;

import com.gomomento.valkey.operator.core.access.AccessLedger;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.StoredSpec;
import com.gomomento.valkey.operator.core.model.Fingerprint;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.objects.ObjectView;
import com.gomomento.valkey.operator.core.observe.KubernetesView;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.NodeReport;
import com.gomomento.valkey.operator.core.observe.NodeReport.Reachable;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.SpecInForce;
import com.gomomento.valkey.operator.core.port.KubernetesPort;
import com.gomomento.valkey.operator.core.reconcile.step.Observations;
import com.gomomento.valkey.operator.core.reconcile.step.WithoutUsers;
import com.gomomento.valkey.operator.core.volume.Start;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What one step knows about a cluster when it turns to users and certificates.
 *
 * @param servers the reports of the servers that have answered
 * @param fill the restore or import that the status tells of, unless it is finished
 * @param published the cluster's status
 * @param stored the declaration that the status stores as the last valid one
 * @param withoutUsers what holds if the spec has no users; empty if the ports can't close such a cluster
 */
record AccessFacts(
        ClusterDeclaration declaration,
        Catalog catalog,
        KubernetesView view,
        SortedMap<NodeName, Reachable> servers,
        Optional<Fill> fill,
        Optional<ClusterStatus> published,
        Optional<ClusterDeclaration> stored,
        Optional<WithoutUsers> withoutUsers) {

    static AccessFacts of(
            KubernetesPort kubernetes,
            KubernetesPort.Present cluster,
            SortedMap<NodeName, NodeReport> reports,
            AccessLedger known) {
        return new AccessFacts(
                cluster.declaration(),
                cluster.catalog(),
                cluster.view(),
                Observations.answering(reports),
                cluster.published().flatMap(ClusterStatus::unfinishedFill),
                cluster.published(),
                SpecInForce.stored(cluster.published()).map(StoredSpec::declaration),
                WithoutUsers.canBeClosed(kubernetes)
                        ? Optional.of(WithoutUsers.of(cluster, known.file()))
                        : Optional.empty());
    }

    /** True if a spec without users may leave the cluster open. */
    boolean mayBeOpen() {
        return withoutUsers.orElse(WithoutUsers.OPEN) == WithoutUsers.OPEN;
    }

    /** Returns {@code spec.backup} of the written spec and of the one in force. */
    List<BackupSpec> backups() {
        return Stream.concat(declaration.backup().stream(), stored.flatMap(valid -> valid.backup()).stream())
                .toList();
    }

    /** True if the ValkeyCluster's spec was edited since it was last found valid. */
    boolean isEdited() {
        return stored.filter(valid -> valid.generation() != declaration.generation())
                .isPresent();
    }

    Optional<PodView> pod(NodeName member) {
        return Optional.ofNullable(view.pods().get(member));
    }

    NodeId id(NodeName server) {
        return Objects.requireNonNull(servers.get(server)).id();
    }

    /** True if a member has answered with this node id. What is remembered of any other server does not count. */
    boolean answersAs(NodeName member, NodeId server) {
        return servers.containsKey(member) && id(member).equals(server);
    }

    /** True if a member refuses clients their writes, or all keys. */
    boolean isRestricted(NodeName member) {
        return isClosed(member) || isReadOnly();
    }

    /** True while the present data is backed up for a restore. */
    boolean isReadOnly() {
        return published.flatMap(ClusterStatus::readOnlyRequest).isPresent();
    }

    /** True if a member's shard is being filled, or may be. A server can outlive its pod, and must not be opened for that. */
    boolean isClosed(NodeName member) {
        Optional<ShardId> shard = pod(member)
                .map(PodView::shard)
                .or(() -> Optional.ofNullable(view.records().get(member)).map(NodeRecord::shard));
        return fill.filter(work -> shard.map(work::closes).orElse(true)).isPresent();
    }

    /** True if only a deleted cluster can have closed a member: its pod is older than this cluster, which has never begun a fill. */
    boolean isInherited(NodeName member) {
        Optional<Instant> created = view.details().objects().map(ObjectView::createdAt);
        return published.flatMap(status -> status.fill()).isEmpty()
                && published
                        .flatMap(status -> status.restoreRequest())
                        .filter(request -> request.attempt().number() > 0)
                        .isEmpty()
                && created.isPresent()
                && pod(member)
                        .filter(pod -> pod.createdAt().isBefore(created.get()))
                        .isPresent();
    }

    /** True if the status has the condition DataLost. */
    boolean tellsOfLoss() {
        return published.flatMap(ClusterStatus::loss).isPresent();
    }

    /** True if v0.6 made a member's pod. It has mounted other files than the pods of this operator. */
    boolean isAdopted(NodeName member) {
        return pod(member)
                .filter(pod -> pod.annotations().containsKey(Markers.ADOPTED))
                .isPresent();
    }

    /** True if a member's pod was started on an old volume. */
    boolean hasStartedFromVolume(NodeName member) {
        return pod(member)
                .filter(pod -> pod.annotations().containsKey(Start.ANNOTATION))
                .isPresent();
    }

    /** Returns the pods whose init containers may have copied the users for a server that does not answer yet. No kubelet updates that copy. */
    List<NodeName> startingFromVolumes() {
        return view.pods().values().stream()
                .filter(pod ->
                        !pod.finished() && !pod.terminating() && pod.machine().isPresent())
                .map(PodView::name)
                .filter(name -> hasStartedFromVolume(name) && !servers.containsKey(name))
                .toList();
    }

    /** Returns the members whose servers run, or may be reading their files just now. */
    Set<NodeName> members() {
        Set<NodeName> members = new TreeSet<>(servers.keySet());
        view.pods().values().stream()
                .filter(pod -> !pod.finished()
                        && !pod.terminating()
                        && pod.trouble()
                                .filter(trouble -> !(trouble instanceof PodView.Unclaimed))
                                .isEmpty())
                .forEach(pod -> members.add(pod.name()));
        return members;
    }

    /** True if a member's pod notes that it has this file. */
    boolean notes(NodeName member, Fingerprint file) {
        return pod(member)
                .filter(pod -> file.hex().equals(pod.annotations().get(Markers.ACCESS)))
                .isPresent();
    }
}
