package com.gomomento.valkey.operator.core.reconcile.step;

import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.NodeName;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.plan.Action;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.ObjectAction;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.plan.ValkeyAction;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.port.Journal;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** The log line for each action that has changed something. Users' alerts match on these messages. */
public final class ActionJournal {

    public static final String ACL = "operator.controller.acl";
    public static final String TLS = "operator.controller.tls";
    public static final String FAILOVER = "operator.controller.failover";
    static final String CONTROLLER = "operator.controller";
    private static final String BOOTSTRAP = "operator.controller.bootstrap";
    private static final String SLOTS = "operator.controller.slots";
    private static final String MEMBERSHIP = "operator.controller.membership";
    private static final String VOLUMES = "operator.controller.volumes";

    private ActionJournal() {}

    /** Returns the line for {@code action}; empty for the operator's own bookkeeping. */
    public static Optional<Journal.Entry> entry(ClusterKey key, Action action) {
        return switch (action) {
            case ClientAction write -> Optional.of(ofClients(key, write));
            case KubernetesAction write -> ofWrite(key, write);
            case ResizePod resize ->
                line(
                        key,
                        CONTROLLER,
                        "resizing Pod in place",
                        "pod",
                        resize.name(),
                        "cpu",
                        resize.cpu(),
                        "memory",
                        resize.memory());
            case ValkeyAction command -> Optional.of(ofCommand(key, command));
            case ObjectAction write -> ofLeftover(key, write);
            case VolumeAction write -> ofVolume(key, write);
        };
    }

    /** Returns the warning about a write that is not known to have been made. */
    public static Optional<Journal.Entry> failure(ClusterKey key, String action, ActionResult result) {
        return error(result).map(words -> failure(key, List.of(), action, words));
    }

    /** Returns the warning for a step that is tried again. {@code subject} has names and values of further fields. */
    public static Journal.Entry failure(ClusterKey key, List<String> subject, String action, String error) {
        List<String> fields = new ArrayList<>(subject);
        fields.addAll(List.of("action", action, "error", error));
        return of(Journal.Level.WARN, key, CONTROLLER, "reconcile error, requeuing", fields.toArray());
    }

    /** Returns why an action is not known to have been done. */
    public static Optional<String> error(ActionResult result) {
        return switch (result) {
            case ActionResult.Rejected(String reason) -> Optional.of(reason);
            case ActionResult.Unknown(String reason, var _) -> Optional.of(reason);
            case ActionResult.Applied _, ActionResult.AlreadyDone _, ActionResult.Told _ -> Optional.empty();
        };
    }

    /** Returns the line for a write to a Secret. */
    public static Journal.Entry entry(ClusterKey key, SecretWrite write) {
        return switch (write) {
            case SecretWrite.BeginRotation _ -> of(key, ACL, "rotating passwords of internal users");
            case SecretWrite.SwitchCredentials _ -> of(key, ACL, "logging in with new passwords of internal users");
            case SecretWrite.EndRotation _ -> of(key, ACL, "revoking old passwords of internal users");
            case SecretWrite.MountCertificates _ -> of(key, TLS, "writing TLS files");
        };
    }

    /**
     * Returns what {@code action} is about, as the field {@code pod} or {@code node} and its value; empty for the cluster as a
     * whole.
     */
    static List<String> subject(Action action) {
        return switch (action) {
            case KubernetesAction.CreateMember member ->
                List.of("pod", member.name().value());
            case KubernetesAction.DeletePod pod -> List.of("pod", pod.name().value());
            case KubernetesAction.MarkPod pod -> List.of("pod", pod.name().value());
            case KubernetesAction.DeleteRecord record ->
                List.of("node", record.name().value());
            case KubernetesAction.WriteRecordStatus record ->
                List.of("node", record.name().value());
            case KubernetesAction _, ClientAction _, ObjectAction _, VolumeAction _ -> List.of();
            case ResizePod pod -> List.of("pod", pod.name().value());
            case ValkeyAction command -> List.of("node", command.node().value());
        };
    }

    private static Optional<Journal.Entry> ofWrite(ClusterKey key, KubernetesAction action) {
        return switch (action) {
            case KubernetesAction.ApplyService _ -> line(key, CONTROLLER, "creating headless Service");
            case KubernetesAction.ApplyServerConfig _ -> line(key, CONTROLLER, "writing server configuration");
            case KubernetesAction.CreateCredentials _ -> line(key, CONTROLLER, "creating credentials Secret");
            case KubernetesAction.ApplyAclFile _ -> line(key, ACL, "writing ACL file");
            case KubernetesAction.ApplyDisruptionBudget budget ->
                line(key, CONTROLLER, "writing PodDisruptionBudget", "min_available", budget.minAvailable());
            case KubernetesAction.CreateMember member ->
                line(
                        key,
                        MEMBERSHIP,
                        "creating Pod for node",
                        "pod",
                        member.name(),
                        "shard",
                        member.shard().index(),
                        "replaces",
                        member.replaces().map(Object::toString).orElse(""));
            case KubernetesAction.DeletePod pod ->
                line(key, MEMBERSHIP, "deleting Pod of retired node", "pod", pod.name());
            case KubernetesAction.DeleteRecord record ->
                line(key, MEMBERSHIP, "removing retired node", "node", record.name());
            case KubernetesAction.MarkFormed _ -> line(key, BOOTSTRAP, "nodes may hold data from now on");
            case KubernetesAction.MarkPod _, KubernetesAction.WriteRecordStatus _ -> Optional.empty();
        };
    }

    private static Optional<Journal.Entry> ofLeftover(ClusterKey key, ObjectAction action) {
        return switch (action) {
            case ObjectAction.Mark _, ObjectAction.Resume _ -> Optional.empty();
            case ObjectAction.Take(ObjectRef object) ->
                line(key, CONTROLLER, "taking over object of an earlier cluster", "object", object.words());
            case ObjectAction.Delete(ObjectRef object)
            when object.kind() == ObjectRef.Kind.DISRUPTION_BUDGET ->
                line(key, CONTROLLER, "deleting PodDisruptionBudget");
            case ObjectAction.Delete(ObjectRef object) ->
                line(key, CONTROLLER, "deleting object of an earlier cluster", "object", object.words());
        };
    }

    private static Optional<Journal.Entry> ofVolume(ClusterKey key, VolumeAction action) {
        return switch (action) {
            case VolumeAction.Read read
            when VolumeReader.isTrial(read.volume().name()) ->
                line(
                        key,
                        VOLUMES,
                        "trying the image that reads volumes",
                        "pod",
                        VolumeReader.nameOf(read.volume().name()));
            case VolumeAction.Read read ->
                line(key, VOLUMES, "reading volume", "volume", read.volume().name());
            case VolumeAction.Grow grow ->
                line(key, VOLUMES, "expanding volume", "volume", grow.volume().name(), "size", grow.size());
            case VolumeAction.Delete delete ->
                line(key, VOLUMES, "deleting volume", "volume", delete.volume().name());
            case VolumeAction.Mark _, VolumeAction.DeleteReader _ -> Optional.empty();
        };
    }

    private static Journal.Entry ofClients(ClusterKey key, ClientAction action) {
        ClientObject object = action.object();
        String name = key.name() + "-" + object.suffix();
        if (action instanceof ClientAction.Delete) {
            return of(key, CONTROLLER, "deleting object for clients", "kind", object.kind(), "name", name);
        }
        String pods = switch (object) {
            case ClientObject.EndpointSlice slice ->
                slice.pods().keySet().stream().map(NodeName::value).collect(Collectors.joining(","));
            case ClientObject.Address address ->
                address.pod().map(NodeName::value).orElse("");
            case ClientObject.Service _, ClientObject.HostNames _, ClientObject.Connection _ -> "";
        };
        return of(key, CONTROLLER, "writing object for clients", "kind", object.kind(), "name", name, "pods", pods);
    }

    private static Journal.Entry ofCommand(ClusterKey key, ValkeyAction action) {
        return switch (action) {
            case ValkeyAction.Meet meet -> {
                String peers =
                        meet.peers().stream().map(peer -> peer.name().value()).collect(Collectors.joining(","));
                yield of(key, BOOTSTRAP, "cluster meet issued", "node", meet.node(), "peers", peers);
            }
            case ValkeyAction.ClaimSlots claim ->
                of(key, BOOTSTRAP, "slots assigned", "node", claim.node(), "slots", claim.slots());
            case ValkeyAction.Replicate replicate ->
                of(
                        key,
                        MEMBERSHIP,
                        "cluster replicate issued",
                        "node",
                        replicate.node(),
                        "primary_id",
                        replicate.primary());
            case ValkeyAction.Forget forget ->
                of(
                        key,
                        MEMBERSHIP,
                        "cluster forget issued",
                        "node",
                        forget.node(),
                        "forgotten_id",
                        forget.forgotten(),
                        "forgotten",
                        forget.was().map(Object::toString).orElse(""));
            case ValkeyAction.Failover failover -> ofFailover(key, failover);
            case ValkeyAction.MoveSlots move ->
                of(
                        key,
                        SLOTS,
                        "slot migration issued",
                        "node",
                        move.node(),
                        "target",
                        move.target().name(),
                        "slots",
                        move.slots());
            case ValkeyAction.SetDirectives set ->
                of(key, CONTROLLER, "directives set at run time", "node", set.node(), "directives", set.changes());
            case ValkeyAction.BumpEpoch bump -> of(key, MEMBERSHIP, "config epoch raised", "node", bump.node());
            case ValkeyAction.CloseSlots close ->
                of(key, SLOTS, "open slots closed", "node", close.node(), "slots", close.slots());
        };
    }

    private static Journal.Entry ofFailover(ClusterKey key, ValkeyAction.Failover failover) {
        String message = switch (failover.mode()) {
            case GRACEFUL -> "failover to up-to-date replica for rolling upgrade";
            case SPREAD -> "failover to replica on another machine";
            case TAKEOVER -> "no quorum — issued TAKEOVER on replica";
        };
        return ofFailover(key, failover, message);
    }

    /**
     * Returns the line for a failover that has a reason of its own. It is also due if the failover was only perhaps applied: a replica syncs
     * its new role to disk before it answers, so the answer may come too late, and users alert on these lines.
     */
    public static Journal.Entry ofFailover(ClusterKey key, ValkeyAction.Failover failover, String message) {
        return of(key, FAILOVER, message, "node", failover.node(), "primary_id", failover.primary());
    }

    private static Optional<Journal.Entry> line(ClusterKey key, String target, String message, Object... fields) {
        return Optional.of(of(key, target, message, fields));
    }

    private static Journal.Entry of(ClusterKey key, String target, String message, Object... fields) {
        return of(Journal.Level.INFO, key, target, message, fields);
    }

    /**
     * Returns a line about a cluster.
     *
     * @param fields pairs of name and value. A value that is no number and no boolean is logged as its text, and left out if that is empty.
     */
    public static Journal.Entry of(
            Journal.Level level, ClusterKey key, String target, String message, Object... fields) {
        SequencedMap<String, Object> named = new LinkedHashMap<>();
        named.put("cluster_name", key.name());
        for (int i = 0; i < fields.length; i += 2) {
            Object given = fields[i + 1];
            Object value = given instanceof Number || given instanceof Boolean ? given : given.toString();
            if (!"".equals(value)) {
                named.put((String) fields[i], value);
            }
        }
        return new Journal.Entry(level, target, message, named);
    }
}
