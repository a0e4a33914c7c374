package com.gomomento.valkey.operator.sim.kubernetes;

import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.access.SecretWrite;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.ClientObject;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.plan.ClientAction;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeletePod;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeleteRecord;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.MarkPod;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.WriteRecordStatus;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Volume;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Runs one action as a series of calls to the API server, in the same order as the real adapter. */
final class ActionRunner {

    private static final int ATTEMPTS = 3;

    private final ApiClient api;
    private final Mirror mirror;
    private final OwnedWriter writer;

    ActionRunner(ApiClient api, Mirror mirror) {
        this.api = api;
        this.mirror = mirror;
        this.writer = new OwnedWriter(api, mirror);
    }

    ActionResult run(ClusterDeclaration owner, KubernetesAction action) {
        ClusterKey key = owner.key();
        return switch (action) {
            case KubernetesAction.ApplyService _ -> writer.apply(owner, ObjectKey.service(key), new Content.Service());
            case KubernetesAction.ApplyServerConfig(String file) ->
                writer.apply(owner, ObjectKey.serverConfig(key), new Content.ServerConfig(file));
            case KubernetesAction.ApplyAclFile(var file) ->
                writer.apply(owner, ObjectKey.access(key), new Content.Access(file));
            case KubernetesAction.ApplyDisruptionBudget(int least) ->
                writer.apply(owner, ObjectKey.budget(key), new Content.DisruptionBudget(least));
            case KubernetesAction.CreateCredentials _ -> createCredentials(owner);
            case CreateMember member -> createMember(owner, member);
            case DeletePod pod -> deletePod(owner, pod);
            case DeleteRecord node -> writer.delete(owner, ObjectKey.node(key, node.name()), node.uid(), 0);
            case MarkPod pod -> markPod(owner, pod, Optional.empty());
            case WriteRecordStatus node -> writeRecordStatus(owner, node);
            case KubernetesAction.MarkFormed _ -> markFormed(owner);
        };
    }

    ActionResult run(ClusterDeclaration owner, ClientAction action) {
        ObjectKey key = ObjectKey.forClients(owner.key(), action.object());
        return switch (action) {
            case ClientAction.Delete(ClientObject _, String uid) -> writer.delete(owner, key, uid, 0);
            case ClientAction.Write(ClientObject object, Optional<String> version)
            when version.isPresent() ->
                writer.mergeUnchanged(
                        key,
                        Long.parseLong(version.get()),
                        content -> new Content.ForClients(object, ((Content.ForClients) content).address()));
            case ClientAction.Write(ClientObject object, Optional<String> _) ->
                switch (writer.create(owner, key, new Content.ForClients(object, Optional.empty()))) {
                    case OwnedWriter.Made _ -> new ActionResult.Applied();
                    case OwnedWriter.Existed _ -> new ActionResult.AlreadyDone();
                    case OwnedWriter.Failed(ActionResult result) -> result;
                };
        };
    }

    ActionResult publish(ClusterDeclaration owner, Optional<ClusterStatus> observed, ClusterStatus status) {
        ObjectKey key = ObjectKey.cluster(owner.key());
        ActionResult last = new ActionResult.Rejected(key + " is gone");
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<Stored> seen =
                    mirror.get(key).filter(object -> object.uid().equals(owner.uid()));
            if (seen.isEmpty()) {
                return new ActionResult.Rejected(key + " is gone");
            }
            Optional<ClusterStatus> current = seen.get().cluster().status();
            if (current.equals(Optional.of(status))) {
                return new ActionResult.AlreadyDone();
            }
            if (!current.equals(observed)) {
                return new ActionResult.Rejected("another has written the status of " + key);
            }
            long version = seen.get().version();
            last = writer.mergeStatus(key, version, content -> ((Content.Cluster) content).withStatus(status));
            if (!(last instanceof ActionResult.Rejected)
                    || !(writer.fetch(key) instanceof Reply.Found(Stored there))
                    || there.version() == version) {
                return last;
            }
        }
        return last;
    }

    private ActionResult createMember(ClusterDeclaration owner, CreateMember member) {
        ObjectKey nodeKey = ObjectKey.node(owner.key(), member.name());
        Content.Node node =
                new Content.Node(member.shard(), member.ordinal(), member.replaces(), NodeRecord.Status.NEW);
        return switch (writer.create(owner, nodeKey, node)) {
            case OwnedWriter.Made(Stored made) -> createPod(owner, member, made);
            case OwnedWriter.Existed(Stored there) when there.terminating() -> OwnedWriter.terminating(nodeKey);
            case OwnedWriter.Existed(Stored there)
            when there.node().status().podUid().isPresent() -> podOfKnownMember(owner, member, there);
            // An earlier attempt created the ValkeyNode, but no pod.
            case OwnedWriter.Existed(Stored there) -> createPod(owner, member, there);
            case OwnedWriter.Failed(ActionResult result) -> result;
        };
    }

    private ActionResult createPod(ClusterDeclaration owner, CreateMember member, Stored node) {
        ObjectKey podKey = ObjectKey.pod(owner.key(), member.name());
        Optional<MemberVolume> volume = member.volume();
        Optional<String> claim = volume.map(some -> switch (some) {
            case MemberVolume.Old old -> old.start().volume();
            case MemberVolume.Empty empty ->
                empty.unwritten().map(Volume::name).orElseGet(() -> Volume.nameOf(member.name(), node.uid()));
        });
        if (volume.orElse(null) instanceof MemberVolume.Empty empty
                && mirror.get(podKey).isEmpty()) {
            Optional<ActionResult> failure =
                    new SimVolumePort(api, mirror).create(owner, member, empty, claim.orElseThrow());
            if (failure.isPresent()) {
                return failure.get();
            }
        }
        return switch (writer.create(owner, podKey, pod(member, claim))) {
            case OwnedWriter.Made _ -> new ActionResult.Applied();
            case OwnedWriter.Existed(Stored there) when there.terminating() -> OwnedWriter.terminating(podKey);
            case OwnedWriter.Existed _ -> new ActionResult.AlreadyDone();
            case OwnedWriter.Failed(ActionResult result) -> result;
        };
    }

    private static Content.Pod pod(CreateMember member, Optional<String> claim) {
        SortedMap<String, String> annotations = member.annotations();
        Resources resources = member.spec().server().resources();
        return new Content.Pod(
                member.shard(),
                member.template(),
                member.spec().server().image(),
                member.spec().server().version().toString(),
                member.name() + "." + member.spec().endpointHost(),
                member.arguments(),
                SimKubernetesPort.limits(resources.cpu(), resources.memory()),
                member.labels(),
                annotations,
                Content.PodState.NEW,
                claim);
    }

    private ActionResult podOfKnownMember(ClusterDeclaration owner, CreateMember member, Stored node) {
        Reply reply = writer.fetch(ObjectKey.pod(owner.key(), member.name()));
        boolean same = reply instanceof Reply.Found(Stored pod)
                && node.node().status().podUid().equals(Optional.of(pod.uid()))
                && !pod.terminating();
        if (same) {
            return new ActionResult.AlreadyDone();
        }
        return switch (reply) {
            case Reply.Silence _, Reply.NotSent _ -> OwnedWriter.result(reply);
            case Reply _ ->
                new ActionResult.Rejected(
                        "member " + member.name() + " has had its pod; a lost pod is replaced under a new name");
        };
    }

    /** Unlike the real adapter, this replaces the passwords in one write, because the model has no copy to restore them from. */
    ActionResult write(ClusterDeclaration owner, SecretWrite write) {
        ObjectKey rotation = ObjectKey.rotation(owner.key());
        return switch (write) {
            case SecretWrite.BeginRotation(Credentials previous) ->
                create(
                        owner,
                        rotation,
                        new Content.Rotating(new Rotation(previous, new Credentials(password(), password()))));
            case SecretWrite.SwitchCredentials(Credentials next) ->
                writer.apply(owner, ObjectKey.credentials(owner.key()), new Content.Credentials(next));
            case SecretWrite.EndRotation _ ->
                mirror.get(rotation)
                        .map(secret -> writer.delete(owner, rotation, secret.uid(), 0))
                        .orElseGet(ActionResult.AlreadyDone::new);
            case SecretWrite.MountCertificates _ -> new ActionResult.Rejected("the simulator has no certificates");
        };
    }

    private ActionResult createCredentials(ClusterDeclaration owner) {
        return create(
                owner,
                ObjectKey.credentials(owner.key()),
                new Content.Credentials(new Credentials(password(), password())));
    }

    private ActionResult create(ClusterDeclaration owner, ObjectKey key, Content content) {
        return switch (writer.create(owner, key, content)) {
            case OwnedWriter.Made _ -> new ActionResult.Applied();
            case OwnedWriter.Existed _ -> new ActionResult.AlreadyDone();
            case OwnedWriter.Failed(ActionResult result) -> result;
        };
    }

    private ActionResult deletePod(ClusterDeclaration owner, DeletePod pod) {
        ObjectKey key = ObjectKey.pod(owner.key(), pod.name());
        return writer.belongsToAnother(owner, key, pod.uid())
                ? OwnedWriter.foreign(key)
                : writer.deleteUnchanged(key, pod.uid(), Long.parseLong(pod.version()), pod.graceSeconds());
    }

    ActionResult markPod(ClusterDeclaration owner, MarkPod pod, Optional<Long> version) {
        ObjectKey key = ObjectKey.pod(owner.key(), pod.name());
        if (writer.belongsToAnother(owner, key, pod.uid())) {
            return OwnedWriter.foreign(key);
        }
        if (version.isPresent() && pod.labels().isEmpty() && pod.annotations().isEmpty()) {
            return writer.reread(key);
        }
        UnaryOperator<Content> mark = content -> {
            Content.Pod there = (Content.Pod) content;
            SortedMap<String, String> labels = new TreeMap<>(there.labels());
            labels.putAll(pod.labels());
            SortedMap<String, String> annotations = new TreeMap<>(there.annotations());
            annotations.putAll(pod.annotations());
            return there.marked(labels, annotations);
        };
        return version.isPresent()
                ? writer.mergeUnchanged(key, version.get(), mark)
                : writer.merge(key, pod.uid(), mark);
    }

    ActionResult resize(ClusterDeclaration owner, ResizePod pod) {
        ObjectKey key = ObjectKey.pod(owner.key(), pod.name());
        return writer.belongsToAnother(owner, key, pod.uid())
                ? OwnedWriter.foreign(key)
                : writer.resize(key, Long.parseLong(pod.version()), SimKubernetesPort.limits(pod.cpu(), pod.memory()));
    }

    private ActionResult writeRecordStatus(ClusterDeclaration owner, WriteRecordStatus node) {
        ObjectKey key = ObjectKey.node(owner.key(), node.name());
        if (writer.belongsToAnother(owner, key, node.uid())) {
            return OwnedWriter.foreign(key);
        }
        ActionResult last = new ActionResult.Rejected(key + " is gone");
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<Stored> seen =
                    mirror.get(key).filter(object -> object.uid().equals(node.uid()));
            if (seen.isEmpty()) {
                return new ActionResult.Rejected(key + " is gone");
            }
            if (node.isOvertakenBy(((Content.Node) seen.get().content()).status())) {
                return new ActionResult.AlreadyDone();
            }
            long version = seen.get().version();
            last = writer.mergeStatus(key, version, content -> {
                Content.Node there = (Content.Node) content;
                return new Content.Node(there.shard(), there.ordinal(), there.replaces(), node.status());
            });
            if (!(last instanceof ActionResult.Rejected)
                    || !(writer.fetch(key) instanceof Reply.Found(Stored there))
                    || there.version() == version) {
                return last;
            }
        }
        return last;
    }

    private ActionResult markFormed(ClusterDeclaration owner) {
        ObjectKey key = ObjectKey.cluster(owner.key());
        ActionResult last = new ActionResult.Rejected(key + " changes all the time");
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Reply reply = writer.fetch(key);
            if (!(reply instanceof Reply.Found(Stored there))) {
                return OwnedWriter.result(reply);
            }
            if (!there.uid().equals(owner.uid())) {
                return new ActionResult.Rejected(key + " is gone");
            }
            if (there.cluster().formedAt().isPresent()) {
                return new ActionResult.AlreadyDone();
            }
            last = writer.mergeStatus(
                    key,
                    there.version(),
                    content -> ((Content.Cluster) content)
                            .withFormedAt(api.timeline().now()));
            if (!(last instanceof ActionResult.Rejected)) {
                return last;
            }
        }
        return last;
    }

    private SecretText password() {
        return SecretText.of("password#" + Long.toHexString(api.dice().next()));
    }
}
