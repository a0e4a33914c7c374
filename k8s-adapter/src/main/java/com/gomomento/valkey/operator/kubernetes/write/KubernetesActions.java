package com.gomomento.valkey.operator.kubernetes.write;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.plan.KubernetesAction;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeletePod;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.DeleteRecord;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.MarkPod;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.WriteRecordStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ResizePod;
import com.gomomento.valkey.operator.core.port.ActionResult;
import com.gomomento.valkey.operator.kubernetes.cache.Cached;
import com.gomomento.valkey.operator.kubernetes.cache.ClusterObserver;
import com.gomomento.valkey.operator.kubernetes.cache.KnownCredentials;
import com.gomomento.valkey.operator.kubernetes.cache.Mirror;
import com.gomomento.valkey.operator.kubernetes.http.Answer;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.Models;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.objects.Names;
import com.gomomento.valkey.operator.kubernetes.objects.OwnedObjects;
import com.gomomento.valkey.operator.kubernetes.objects.PodTemplate;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Carries out one action of a plan. Every action can be repeated at any time: after a crash, or by two operators at
 * once.
 */
public final class KubernetesActions {

    private static final String WHOLE = "";

    private final OwnedWriter writer;
    private final StatusWriter status;
    private final MemberCreation members;
    private final Mirror mirror;
    private final KnownCredentials known;

    public KubernetesActions(
            OwnedWriter writer, StatusWriter status, Mirror mirror, KnownCredentials known, VolumeWriter volumes) {
        this.members = new MemberCreation(writer, volumes, new OnlyOperator());
        this.writer = writer;
        this.status = status;
        this.mirror = mirror;
        this.known = known;
    }

    /** Returns what tells new members where the only operator runs. */
    public OnlyOperator onlyOperator() {
        return members.operator();
    }

    public ActionResult run(ClusterDeclaration owner, KubernetesAction action) {
        return switch (action) {
            case KubernetesAction.ApplyService _ -> applyService(owner);
            case KubernetesAction.ApplyServerConfig(String content) ->
                writer.apply(ResourceKind.CONFIG_MAP, owner, OwnedObjects.serverConfig(owner, content));
            case KubernetesAction.ApplyAclFile(var content) ->
                writer.apply(
                        ResourceKind.SECRET,
                        owner,
                        OwnedObjects.access(owner, emptyingTheRest(content, owner), credentials(owner)));
            case KubernetesAction.ApplyDisruptionBudget(int minAvailable) -> applyBudget(owner, minAvailable);
            case KubernetesAction.CreateCredentials _ -> createCredentials(owner);
            case CreateMember member -> members.create(owner, member);
            case DeletePod pod -> deletePod(owner, pod);
            case DeleteRecord node -> deleteRecord(owner, node);
            case MarkPod pod -> markPod(owner, pod, Optional.empty());
            case WriteRecordStatus node -> writeRecordStatus(owner, node);
            case KubernetesAction.MarkFormed _ -> status.markFormed(owner);
        };
    }

    private ActionResult applyService(ClusterDeclaration owner) {
        boolean namesUnready = mirror.clusters
                .get(ObjectName.of(owner.key()))
                .filter(cluster -> cluster.value().servesUnready())
                .isPresent();
        return writer.apply(ResourceKind.SERVICE, owner, OwnedObjects.service(owner, namesUnready));
    }

    /** Nothing refers to a budget by its name, so it takes another if an application has the first. It then keeps that one. */
    private ActionResult applyBudget(ClusterDeclaration owner, int minAvailable) {
        ResourceKind kind = ResourceKind.DISRUPTION_BUDGET;
        ObjectName second = Names.secondBudget(owner.key());
        if (mirror.of(kind)
                .get(second)
                .filter(budget -> budget.ownedBy(owner.uid()))
                .isEmpty()) {
            ObjectName first = Names.disruptionBudget(owner.key());
            ActionResult result = writer.apply(kind, owner, OwnedObjects.disruptionBudget(owner, first, minAvailable));
            if (!(result instanceof ActionResult.Rejected) || !isOfApplication(writer.fetch(kind, first), owner)) {
                return result;
            }
        }
        return writer.apply(kind, owner, OwnedObjects.disruptionBudget(owner, second, minAvailable));
    }

    /** The budget of an earlier cluster selects the same pods, and Kubernetes evicts no pod that has two budgets. */
    private static boolean isOfApplication(Answer budget, ClusterDeclaration owner) {
        return budget.successful()
                && !Cached.isOwnedBy(budget.body(), owner.uid())
                && !Markers.OPERATOR.equals(budget.body().labels().get(Markers.MANAGED_BY));
    }

    /** An apply removes only the keys that an earlier apply has set. So a text that is no longer wanted is overwritten. */
    private AclFile emptyingTheRest(AclFile wanted, ClusterDeclaration owner) {
        SortedMap<String, String> further = new TreeMap<>(wanted.further());
        ClusterObserver.accessFile(mirror, owner)
                .ifPresent(stored -> stored.further().keySet().forEach(key -> further.putIfAbsent(key, "")));
        return new AclFile(wanted.users(), wanted.replication(), further);
    }

    private Optional<Credentials> credentials(ClusterDeclaration owner) {
        return ClusterObserver.credentialsInUse(mirror, known, owner);
    }

    /**
     * Creates the Secret with the internal users' passwords. Running servers only accept the passwords they were
     * started with, so the old ones are reused: first those this process remembers, then the copy in the
     * {@code -access} Secret. New passwords are generated only if neither exists.
     */
    private ActionResult createCredentials(ClusterDeclaration owner) {
        Optional<Credentials> remembered = known.of(owner.key(), owner.uid());
        if (remembered.isPresent()) {
            return createCredentials(owner, remembered.get());
        }
        Answer answer = writer.fetch(ResourceKind.SECRET, Names.access(owner.key()));
        if (!answer.conclusive()) {
            return answer.asResult();
        }
        Optional<Credentials> copy = Optional.of(mirror.secrets.read(answer.body()))
                .filter(secret -> secret.ownedBy(owner.uid()))
                .flatMap(secret -> secret.value().credentials());
        return createCredentials(owner, copy.orElseGet(() -> InternalSecretWriter.randomCredentials(owner)));
    }

    /** Creates the Secret, or adds only the keys it lacks. Passwords in it stay, because running servers use them. */
    private ActionResult createCredentials(ClusterDeclaration owner, Credentials credentials) {
        return writer.create(ResourceKind.SECRET, owner, OwnedObjects.credentials(owner, credentials))
                .asResult(secret -> completeCredentials(owner, secret, credentials));
    }

    private ActionResult completeCredentials(ClusterDeclaration owner, KubeObject secret, Credentials credentials) {
        SortedMap<String, String> missing = new TreeMap<>(OwnedObjects.credentialsData(credentials));
        KubeObject data = secret.at("data");
        missing.keySet().removeIf(key -> data.text(key).isPresent());
        SortedMap<String, String> labels = Markers.labels(owner.key());
        if (missing.isEmpty() && secret.metadata().has(Map.of("labels", labels))) {
            return new ActionResult.AlreadyDone();
        }
        SortedMap<String, Object> guard = guard(secret.uid());
        guard.put("resourceVersion", secret.resourceVersion());
        guard.put("labels", labels);
        return writer.merge(ResourceKind.SECRET, Names.credentials(owner.key()), WHOLE, guard, Map.of("data", missing));
    }

    private ActionResult deletePod(ClusterDeclaration owner, DeletePod pod) {
        ObjectName name = Names.member(owner.key(), pod.name());
        if (writer.belongsToAnother(ResourceKind.POD, name, pod.uid(), owner)) {
            return OwnedWriter.foreign(ResourceKind.POD, name);
        }
        return writer.deleteUnchanged(
                ResourceKind.POD, name, pod.uid(), pod.version(), Map.of("gracePeriodSeconds", pod.graceSeconds()));
    }

    private ActionResult deleteRecord(ClusterDeclaration owner, DeleteRecord node) {
        ObjectName name = Names.member(owner.key(), node.name());
        return writer.belongsToAnother(ResourceKind.NODE, name, node.uid(), owner)
                ? OwnedWriter.foreign(ResourceKind.NODE, name)
                : writer.delete(ResourceKind.NODE, name, node.uid(), Map.of());
    }

    /**
     * Uses a merge patch. Server-side apply would remove every label and annotation that an earlier apply set and this
     * one doesn't name. With a version, a pod that has changed since stays as it is.
     */
    public ActionResult markPod(ClusterDeclaration owner, MarkPod pod, Optional<String> version) {
        ObjectName name = Names.member(owner.key(), pod.name());
        if (writer.belongsToAnother(ResourceKind.POD, name, pod.uid(), owner)) {
            return OwnedWriter.foreign(ResourceKind.POD, name);
        }
        if (version.isPresent() && pod.labels().isEmpty() && pod.annotations().isEmpty()) {
            // Even an empty patch passes admission.
            Answer answer = writer.fetch(ResourceKind.POD, name);
            return answer.conclusive() ? new ActionResult.AlreadyDone() : answer.asResult();
        }
        SortedMap<String, Object> metadata = guard(pod.uid());
        if (!pod.labels().isEmpty()) {
            metadata.put("labels", pod.labels());
        }
        if (!pod.annotations().isEmpty()) {
            metadata.put("annotations", pod.annotations());
        }
        if (version.isPresent()) {
            metadata.put("resourceVersion", version.get());
            return writer.mergeUnlessOvertaken(ResourceKind.POD, name, WHOLE, metadata, Map.of());
        }
        return writer.merge(ResourceKind.POD, name, WHOLE, metadata, Map.of());
    }

    /** Sets requests and limits alike, as {@link PodTemplate} does. Otherwise Kubernetes refuses the change. */
    public ActionResult resize(ClusterDeclaration owner, ResizePod pod) {
        ObjectName name = Names.member(owner.key(), pod.name());
        if (writer.belongsToAnother(ResourceKind.POD, name, pod.uid(), owner)) {
            return OwnedWriter.foreign(ResourceKind.POD, name);
        }
        return writer.resize(name, pod.version(), Models.fields(PodTemplate.resized(pod.cpu(), pod.memory())));
    }

    private ActionResult writeRecordStatus(ClusterDeclaration owner, WriteRecordStatus node) {
        ObjectName name = Names.member(owner.key(), node.name());
        return writer.belongsToAnother(ResourceKind.NODE, name, node.uid(), owner)
                ? OwnedWriter.foreign(ResourceKind.NODE, name)
                : status.writeRecord(name, node);
    }

    /**
     * Metadata that makes a write reach only the object with this UID: the API server refuses to change a UID. The
     * status of a custom resource is an exception, see {@link StatusWriter}.
     */
    private static SortedMap<String, Object> guard(String uid) {
        return new TreeMap<>(Map.of("uid", uid));
    }
}
