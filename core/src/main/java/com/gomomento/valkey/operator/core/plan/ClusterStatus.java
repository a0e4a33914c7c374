package com.gomomento.valkey.operator.core.plan;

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
 * @param details the optional parts of the status
 */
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
        StatusDetails details) {

    public static final String PROGRESSING = "Progressing";
    public static final String STALLED = "Stalled";
    public static final String DATA_LOST = "DataLost";
    public static final String OUT_OF_MEMORY = "OutOfMemory";

    /** Type of the condition that is true exactly while every slot is served. */
    public static final String AVAILABLE = "Available";

    /** Type of the condition during which the Service has to name pods that are not Ready. */
    public static final String SERVING_UNREADY = "ServingUnready";

    /** Type of the condition that says why a shared change has not reached the cluster yet. */
    public static final String ROLLOUT_PENDING = "RolloutPending";

    /** Copies its lists. */
    public ClusterStatus {
        conditions = List.copyOf(conditions);
        nodes = List.copyOf(nodes);
    }

    /** Creates the status of a cluster that only pods reach. */
    public ClusterStatus(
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
            String endpoint) {
        this(
                state,
                message,
                observedGeneration,
                conditions,
                shards,
                nodes,
                readyNodes,
                desiredNodes,
                slotsAssigned,
                version,
                endpoint,
                StatusDetails.NONE);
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

    /** Returns which data is gone for good, if this status says so. */
    public Optional<String> loss() {
        return message(DATA_LOST);
    }

    /** Returns which data is gone for good, if this status says so and describes this generation. */
    public Optional<String> loss(long generation) {
        return observedGeneration == generation ? loss() : Optional.empty();
    }

    /** Returns the restore or import that keeps clients from some shards, if there is one. */
    public Optional<Fill> unfinishedFill() {
        return details.fill().filter(Fill::isUnfinished);
    }

    /** Returns the request for a restore that lets clients only read, because the present data is backed up. */
    public Optional<RestoreRequest> readOnlyRequest() {
        return details.restoreRequest().filter(RestoreRequest::isReadOnly);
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
    public ClusterStatus withMessage(String words) {
        List<Condition> reworded = conditions.stream()
                .map(condition -> condition.message().equals(message)
                        ? new Condition(condition.type(), condition.holds(), condition.reason(), words)
                        : condition)
                .toList();
        return with(words, reworded, details);
    }

    /** Returns this status with another {@code status.config}, and with or without the condition {@link #ROLLOUT_PENDING}. */
    public ClusterStatus withRollout(Optional<AppliedConfig> config, Optional<Condition> pending) {
        List<Condition> all = Stream.concat(
                        conditions.stream()
                                .filter(condition -> !condition.type().equals(ROLLOUT_PENDING)),
                        pending.stream())
                .toList();
        return with(message, all, details.withConfig(config));
    }

    /** Returns a copy with another {@link StatusDetails#specInForce}. */
    public ClusterStatus withSpecInForce(Optional<StoredSpec> spec) {
        return with(message, conditions, details.withSpecInForce(spec));
    }

    private ClusterStatus with(String words, List<Condition> all, StatusDetails further) {
        return new ClusterStatus(
                state,
                words,
                observedGeneration,
                all,
                shards,
                nodes,
                readyNodes,
                desiredNodes,
                slotsAssigned,
                version,
                endpoint,
                further);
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
