package com.gomomento.valkey.operator.core.plan;

import com.gomomento.valkey.operator.core.access.Validity;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.declare.AppliedConfig;
import com.gomomento.valkey.operator.core.declare.StoredSpec;
import com.gomomento.valkey.operator.core.model.ClusterState;
import com.gomomento.valkey.operator.core.model.Lifecycle;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.volume.UnusedVolume;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code status} of a ValkeyCluster, without {@code formedAt}.
 *
 * @param state the cluster's state in one word
 * @param message the worst problem; empty if there is none
 * @param observedGeneration the generation that this status describes
 * @param conditions in the order in which they are shown
 * @param shards how many shards serve slots
 * @param nodes every member
 * @param readyNodes members that are Active and whose pod is Ready
 * @param desiredNodes members that the spec asks for
 * @param slotsAssigned slots with an owner in the majority view, 0 to 16384
 * @param version of the server, if the spec is usable
 * @param endpoint host and port for clients
 * @param external {@code status.external}; empty while no Service can be reached from outside of Kubernetes
 * @param backup {@code status.backup}; empty if the cluster has nothing to do with backups
 * @param fill the last restore or import; empty if there was none
 * @param certificate {@code status.certificate}: of the certificates in use and their CAs, the one that expires first
 * @param config {@code status.config}; empty if the cluster takes part in no rollouts
 * @param specInForce {@code status.specInForce}; empty until the cluster has had a valid spec under an operator that stores it
 * @param restoreRequest {@code status.restoreRequest}; empty if no restore into the running cluster was ever asked for
 * @param binding {@code status.binding.name}; empty while the cluster has no Secret for applications
 * @param unusedVolumes {@code status.unusedVolumes}
 * @param awaitingSince when the wait for a late input began. It is present only while the condition {@link #STALLED} is false, and is
 *     stored as that condition's transition time.
 */
@RecordBuilder
public record ClusterStatus(
        ClusterState state,
        String message,
        long observedGeneration,
        List<Condition> conditions,
        int shards,
        List<Node> nodes,
        int readyNodes,
        int desiredNodes,
        int slotsAssigned,
        Optional<String> version,
        String endpoint,
        Optional<ExternalAddress> external,
        Optional<BackupSummary> backup,
        Optional<Fill> fill,
        Optional<Validity> certificate,
        Optional<AppliedConfig> config,
        Optional<StoredSpec> specInForce,
        Optional<RestoreRequest> restoreRequest,
        Optional<String> binding,
        List<UnusedVolume> unusedVolumes,
        Optional<Instant> awaitingSince)
        implements ClusterStatusBuilder.With {

    public static final String PROGRESSING = "Progressing";
    public static final String STALLED = "Stalled";
    public static final String DATA_LOST = "DataLost";
    public static final String OUT_OF_MEMORY = "OutOfMemory";

    /** Type of the condition that says what needs a person although the cluster matches its spec. */
    public static final String NEEDS_ATTENTION = "NeedsAttention";

    /** Type of the condition that is true exactly while every slot is served. */
    public static final String AVAILABLE = "Available";

    /** Type of the condition during which the Service has to name pods that are not Ready. */
    public static final String SERVING_UNREADY = "ServingUnready";

    /** Type of the condition that says why a shared change has not reached the cluster yet. */
    public static final String ROLLOUT_PENDING = "RolloutPending";

    /** The condition that holds once {@code spec.hibernate} has ended all pods. */
    public static final String HIBERNATING = "Hibernating";

    /** Copies its lists. */
    public ClusterStatus {
        conditions = List.copyOf(conditions);
        nodes = List.copyOf(nodes);
        unusedVolumes = List.copyOf(unusedVolumes);
    }

    /** Returns a builder for a status without members, conditions and optional parts. */
    public static ClusterStatusBuilder builder(ClusterState state, long observedGeneration) {
        return ClusterStatusBuilder.builder()
                .state(state)
                .message("")
                .observedGeneration(observedGeneration)
                .conditions(List.of())
                .nodes(List.of())
                .endpoint("")
                .unusedVolumes(List.of());
    }

    /**
     * True if this status describes a cluster that is still being created. While an input can't be used, the state does not show
     * that. Then the condition {@code Progressing} shows it, until every slot has had an owner and so may hold data.
     */
    public boolean creating() {
        return condition(PROGRESSING)
                .map(condition -> condition.reason().equals(ClusterState.CREATING.word()))
                .orElse(state == ClusterState.CREATING);
    }

    /**
     * True if this status is Active, and the cluster still has as many pods as it asks for, all of them Ready. Replaced pods that a dead
     * Kubernetes node has left behind don't count. It judges by the pods alone, and asks no server.
     */
    public boolean looksWellWith(Collection<PodView> pods) {
        return state == ClusterState.ACTIVE
                && desiredNodes == pods.stream().filter(PodView::ready).count()
                && pods.stream().allMatch(pod -> pod.terminating() ? !pod.ready() : pod.ready());
    }

    /** Returns what a cluster's status says of backups, also if there is no status yet. */
    public static BackupSummary backupIn(Optional<ClusterStatus> status) {
        return status.flatMap(ClusterStatus::backup).orElse(BackupSummary.NONE);
    }

    /** Returns which data is gone for good, if this status says so. */
    public Optional<String> loss() {
        return message(DATA_LOST);
    }

    /** Returns the restore or import that keeps clients from some shards, if there is one. */
    public Optional<Fill> unfinishedFill() {
        return fill.filter(Fill::isUnfinished);
    }

    /** Returns the request for a restore that lets clients only read, because the present data is backed up. */
    public Optional<RestoreRequest> readOnlyRequest() {
        return restoreRequest.filter(RestoreRequest::isReadOnly);
    }

    /** Returns which nodes were killed lately because they were out of memory, if this status says so. */
    public Optional<String> memoryKills() {
        return message(OUT_OF_MEMORY);
    }

    /** Returns the condition of this type, if the status has one. */
    public Optional<Condition> condition(String type) {
        for (Condition condition : conditions) {
            if (condition.type().equals(type)) {
                return Optional.of(condition);
            }
        }
        return Optional.empty();
    }

    private Optional<String> message(String type) {
        return condition(type).map(Condition::message);
    }

    /** Returns this status with another message. Conditions that had the old message get the new one, too. */
    @Override
    public ClusterStatus withMessage(String words) {
        List<Condition> reworded = conditions.stream()
                .map(condition -> condition.message().equals(message)
                        ? new Condition(condition.type(), condition.holds(), condition.reason(), words)
                        : condition)
                .toList();
        return with().message(words).conditions(reworded).build();
    }

    /** Returns this status with another {@code status.config}, and with or without the condition {@link #ROLLOUT_PENDING}. */
    public ClusterStatus withRollout(Optional<AppliedConfig> config, Optional<Condition> pending) {
        List<Condition> all = Stream.concat(
                        conditions.stream()
                                .filter(condition -> !condition.type().equals(ROLLOUT_PENDING)),
                        pending.stream())
                .toList();
        return with().conditions(all).config(config).build();
    }

    /**
     * A line of {@code status.nodes}.
     *
     * @param slots the slots that the server reports as its own, for people to read, such as {@code 0-5460}. Empty if it has none or
     *     does not answer.
     */
    public record Node(
            NodeName name, ShardId shard, Optional<Role> role, Lifecycle lifecycle, boolean ready, String slots) {

        /** Creates a line without slots. */
        public Node(NodeName name, ShardId shard, Optional<Role> role, Lifecycle lifecycle, boolean ready) {
            this(name, shard, role, lifecycle, ready, "");
        }
    }

    /**
     * A standard Kubernetes condition, without its transition time. The writer of the status keeps that.
     *
     * @param type such as {@code Ready}
     * @param holds True or False
     * @param reason CamelCase, for programs
     * @param message for people, may be empty
     */
    public record Condition(String type, boolean holds, String reason, String message) {}
}
