package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.declare.Overrides;
import com.gomomento.valkey.operator.core.load.Scale;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.Outcomes;
import com.gomomento.valkey.operator.core.observe.Utilization;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.rollout.Report;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes the operator's part of custom resources, as a JSON merge patch (RFC 7386). A value that no longer exists is
 * written as null, which removes it. Fields with other writers, such as {@code formedAt}, are left out
 * and so stay as they are.
 */
public final class ResourceEncoder {

    private ResourceEncoder() {}

    /**
     * The {@code status} of a ValkeyCluster, without {@code formedAt}.
     *
     * @param status the status to write
     * @param current the object as it is now. A condition that hasn't changed keeps its transition time
     * @param now the transition time of changed conditions
     */
    public static SequencedMap<String, Object> clusterStatus(ClusterStatus status, CustomObject current, Instant now) {
        SequencedMap<String, Object> json = new LinkedHashMap<>();
        json.put("state", status.state().word());
        json.put("message", status.message());
        json.put("observedGeneration", status.observedGeneration());
        json.put("conditions", conditions(status, current, now));
        json.put("shards", status.shards());
        json.put("nodes", nodes(status));
        json.put("readyNodes", status.readyNodes());
        json.put("desiredNodes", status.desiredNodes());
        json.put("ready", status.readyNodes() + "/" + status.desiredNodes());
        json.put("slotsAssigned", status.slotsAssigned());
        putOrNull(json, "version", status.version());
        json.put("endpoint", status.endpoint());
        putOrNull(
                json,
                "external",
                status.external()
                        .map(outside -> Map.of(
                                "address",
                                outside.address(),
                                "endpoint",
                                outside.endpoint(),
                                "dnsRecord",
                                outside.dnsRecord())));
        putOrNull(
                json,
                "certificate",
                status.certificate()
                        .map(valid ->
                                Map.of("notBefore", time(valid.notBefore()), "notAfter", time(valid.notAfter()))));
        putOrNull(json, "binding", status.binding().map(name -> Map.of("name", name)));
        putOrNull(json, "unusedVolumes", StorageFields.json(status.unusedVolumes()));
        BackupEncoder.addTo(json, status);
        Overrides overrides = status.specInForce()
                .map(stored -> stored.declaration().overrides())
                .orElse(Overrides.NONE);
        putOrNull(json, "config", status.config().map(applied -> RolloutFields.json(applied, overrides)));
        putOrNull(json, StoredSpecFields.FIELD, StoredSpecFields.json(status, current));
        json.put("selector", selector(current));
        return json;
    }

    /** The {@code status} of a ValkeyConfig. */
    public static Map<String, Object> configStatus(Report report) {
        return RolloutFields.json(report);
    }

    /** A {@code status} of a ValkeyCluster with only {@code formedAt}. */
    public static SequencedMap<String, Object> formed(Instant formedAt) {
        SequencedMap<String, Object> json = new LinkedHashMap<>();
        json.put("formedAt", time(formedAt));
        return json;
    }

    /** A {@code status} of a ValkeyCluster with only {@code autoscaling}. */
    public static SequencedMap<String, Object> scale(Optional<Scale> scale) {
        SequencedMap<String, Object> json = new LinkedHashMap<>();
        putOrNull(json, "autoscaling", scale.map(chosen -> {
            SequencedMap<String, Object> fields = new LinkedHashMap<>();
            fields.put("desiredShards", chosen.shards());
            fields.put("shards", chosen.shards());
            putOrNull(fields, "lastScaleTime", chosen.lastScaleTime().map(ResourceEncoder::time));
            FindingFields.write(chosen.findings(), fields);
            return fields;
        }));
        return json;
    }

    /** A {@code status} of a ValkeyNode with only {@code utilization}. */
    public static Map<String, Object> utilization(Utilization sample) {
        SequencedMap<String, Object> json = new LinkedHashMap<>();
        json.put("cpuPercent", tenths(sample.cpuPercent()));
        putOrNull(
                json,
                "memoryPercent",
                sample.memoryPercent().stream()
                        .mapToObj(ResourceEncoder::tenths)
                        .findFirst());
        json.put("memoryUsedBytes", sample.memoryUsedBytes());
        json.put("memoryMaxBytes", sample.memoryMaxBytes());
        json.put("opsPerSecond", tenths(sample.opsPerSecond()));
        json.put("connectedClients", sample.connectedClients());
        json.put("networkInBytesPerSecond", Math.round(sample.networkInBytesPerSecond()));
        json.put("networkOutBytesPerSecond", Math.round(sample.networkOutBytesPerSecond()));
        putOrNull(json, "lagBytes", sample.lagBytes());
        json.put("connectionsPercent", tenths(sample.connectionsPercent()));
        json.put("evicts", sample.evicts());
        Outcomes outcomes = sample.outcomes();
        json.put("evictedKeys", outcomes.evictedKeys());
        json.put("refusedConnections", outcomes.refusedConnections());
        json.put("refusedWrites", outcomes.refusedWrites());
        putOrNull(json, "hitPercent", outcomes.hitPercent().map(ResourceEncoder::tenths));
        putOrNull(json, "meanCommandMicros", outcomes.meanMicros().map(ResourceEncoder::tenths));
        json.put("slowestCommandMicros", outcomes.slowestMicros());
        json.put("sampledAt", time(sample.sampledAt()));
        return Map.of("utilization", json);
    }

    private static double tenths(double value) {
        return Math.round(value * 10) / 10.0;
    }

    /** The {@code spec} of a ValkeyNode. */
    public static SequencedMap<String, Object> nodeSpec(
            String clusterName, ShardId shard, int ordinal, Optional<NodeName> replaces) {
        SequencedMap<String, Object> json = new LinkedHashMap<>();
        json.put("clusterName", clusterName);
        json.put("shard", shard.index());
        json.put("ordinal", ordinal);
        replaces.ifPresent(name -> json.put("replaces", name.value()));
        return json;
    }

    /** The {@code status} of a ValkeyNode, without {@code utilization}. */
    public static SequencedMap<String, Object> nodeStatus(NodeRecord.Status status) {
        SequencedMap<String, Object> json = new LinkedHashMap<>();
        json.put("lifecycle", status.lifecycle().word());
        putOrNull(json, "role", status.role().map(Role::word));
        putOrNull(json, "podUID", status.podUid());
        putOrNull(json, "podIP", status.podIp());
        putOrNull(json, "nodeId", status.nodeId().map(NodeId::value));
        return json;
    }

    /**
     * True if the published selector is the one that {@link #clusterStatus} writes. The core doesn't know this field.
     */
    public static boolean hasSelector(CustomObject cluster) {
        return cluster.content().get("status") instanceof Map<?, ?> status
                && selector(cluster).equals(status.get("selector"));
    }

    /**
     * Selects the pods that the scale subresource counts: the primaries. There is one for each shard, and shards are
     * what the subresource scales. An autoscaler computes the new number of shards from the number of these pods.
     */
    private static String selector(CustomObject cluster) {
        SortedMap<String, String> labels = Markers.selector(new ClusterKey(cluster.namespace(), cluster.name()));
        labels.put(Markers.ROLE, Role.PRIMARY.word());
        return labels.entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
    }

    private static List<Object> conditions(ClusterStatus status, CustomObject current, Instant now) {
        SortedMap<String, Transition> before = transitions(current);
        List<Object> list = new ArrayList<>();
        for (ClusterStatus.Condition condition : status.conditions()) {
            String holds = condition.holds() ? "True" : "False";
            Transition last = before.get(condition.type());
            Instant changed = last != null && last.status().equals(holds) ? last.at() : now;
            Instant since = condition.type().equals(ClusterStatus.STALLED)
                    ? status.awaitingSince().orElse(changed)
                    : changed;
            SequencedMap<String, Object> json = new LinkedHashMap<>();
            json.put("type", condition.type());
            json.put("status", holds);
            json.put("observedGeneration", status.observedGeneration());
            json.put("lastTransitionTime", time(since));
            json.put("reason", condition.reason());
            json.put("message", condition.message());
            list.add(json);
        }
        return list;
    }

    private static List<Object> nodes(ClusterStatus status) {
        List<Object> list = new ArrayList<>();
        for (ClusterStatus.Node node : status.nodes()) {
            SequencedMap<String, Object> line = new LinkedHashMap<>();
            line.put("name", node.name().value());
            line.put("shard", node.shard().index());
            node.role().ifPresent(role -> line.put("role", role.word()));
            line.put("lifecycle", node.lifecycle().word());
            line.put("ready", node.ready());
            if (!node.slots().isEmpty()) {
                line.put("slots", node.slots());
            }
            list.add(line);
        }
        return list;
    }

    /** The transition times in the current status. If the conditions can't be read, the result is empty. */
    private static SortedMap<String, Transition> transitions(CustomObject current) {
        TreeMap<String, Transition> transitions = new TreeMap<>();
        try {
            for (Fields condition :
                    Fields.root(current.content()).object("status").objects("conditions")) {
                Optional<Instant> at = condition.time("lastTransitionTime");
                if (at.isPresent()) {
                    String status = condition.requiredText("status");
                    transitions.put(condition.requiredText("type"), new Transition(status, at.get()));
                }
            }
        } catch (UnreadableFieldException e) {
            // Only the conditions' transition times are lost. The status is about to be overwritten.
            return new TreeMap<>();
        }
        return transitions;
    }

    /** Formats a time in whole seconds, as Kubernetes does. */
    private static String time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static void putOrNull(SequencedMap<String, Object> json, String name, Optional<?> value) {
        json.put(name, value.orElse(null));
    }

    private record Transition(String status, Instant at) {}
}
