package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.access.Binding;
import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.objects.Metadata;
import com.gomomento.valkey.operator.core.objects.ObjectRef;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceEncoder;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds the objects that the operator creates for a cluster, except its Pods. The cluster's UID owns all of them. */
public final class OwnedObjects {

    /** The Service Binding specification asks for this type of Secret. */
    public static final String BINDING_TYPE = "servicebinding.io/" + Binding.TYPE;

    /** The annotation with the name under which the operator has written a Secret for applications. */
    private static final String WRITTEN_AS = Markers.PREFIX + "written-as";

    private static final String CLIENT_PORT_NAME = "client";
    private static final String BUS_PORT_NAME = "bus";

    /**
     * A pod is not Ready while its sidecar crashes, but its server still has data. With this policy, the budget protects that pod, too.
     * Kubernetes asks no budget about a pod that is Pending, has ended or is being deleted.
     */
    private static final String EVICTION_POLICY = "IfHealthyBudget";

    private OwnedObjects() {}

    /**
     * The headless Service, whose DNS name lists the members that are Ready. Members find each other by their addresses.
     *
     * @param namesUnready lists all members, for the time in which a primary serves although its kubelet is silent
     */
    public static Service service(ClusterDeclaration owner, boolean namesUnready) {
        return new ServiceBuilder()
                .withMetadata(ownedBy(owner, Names.service(owner.key())).build())
                .withNewSpec()
                .withType("ClusterIP")
                .withClusterIP("None")
                .withPublishNotReadyAddresses(namesUnready)
                .withSelector(Markers.selector(owner.key()))
                .addToPorts(port(CLIENT_PORT_NAME, ServerConfig.CLIENT_PORT, ServerConfig.CLIENT_PORT))
                .addToPorts(port(BUS_PORT_NAME, ServerConfig.BUS_PORT, ServerConfig.BUS_PORT))
                .endSpec()
                .build();
    }

    /** True if {@code service} has everything that {@link #service} sets. */
    static boolean isHeadlessService(KubeObject service) {
        KubeObject spec = service.at("spec");
        String name = service.objectName().name();
        return spec.hasText("clusterIP", "None")
                && spec.texts("selector").equals(Markers.selector(keyOf(service)))
                && name.equals(service.labels().get(Markers.INSTANCE))
                && hasPort(spec, CLIENT_PORT_NAME, ServerConfig.CLIENT_PORT)
                && hasPort(spec, BUS_PORT_NAME, ServerConfig.BUS_PORT);
    }

    /** The ConfigMap with {@code valkey.conf}. */
    public static ConfigMap serverConfig(ClusterDeclaration owner, String content) {
        return configMap(owner, Names.serverConfig(owner.key()), Map.of(Names.CONFIG_KEY, content));
    }

    static ConfigMap configMap(ClusterDeclaration owner, ObjectName name, Map<String, String> data) {
        return new ConfigMapBuilder()
                .withMetadata(ownedBy(owner, name).build())
                .withData(data)
                .build();
    }

    /** The Secret with the internal users' passwords. It is immutable, because an edit would lock the operator out. */
    public static Secret credentials(ClusterDeclaration owner, Credentials credentials) {
        return secret(owner, Names.credentials(owner.key()), credentialsData(credentials))
                .withImmutable(true)
                .build();
    }

    /** The {@code data} of the Secret with the internal users' passwords. */
    public static Map<String, String> credentialsData(Credentials credentials) {
        SortedMap<String, String> data = new TreeMap<>();
        data.put(Names.OPERATOR_PASSWORD_KEY, base64(credentials.operator().reveal()));
        data.put(
                Names.REPLICATION_PASSWORD_KEY, base64(credentials.replication().reveal()));
        if (!credentials.rotation().isEmpty()) {
            data.put(Names.ROTATION_KEY, base64(credentials.rotation()));
        }
        return data;
    }

    /** The Secret with both sets of passwords while they are rotated. */
    public static Secret rotation(ClusterDeclaration owner, Rotation rotation) {
        SortedMap<String, String> data = new TreeMap<>(credentialsData(rotation.next()));
        credentialsData(rotation.previous()).forEach((key, value) -> data.put(Names.PREVIOUS + key, value));
        return secret(owner, Names.rotation(owner.key()), data)
                .withImmutable(true)
                .build();
    }

    /**
     * The Secret with the files that users and peers log in by, which pods mount. It also holds a copy of the internal
     * users' passwords, which pods don't mount.
     */
    public static Secret access(ClusterDeclaration owner, AclFile content, Optional<Credentials> credentials) {
        SortedMap<String, String> data = new TreeMap<>();
        data.put(Names.USERS_KEY, base64(content.users()));
        data.put(Names.REPLICATION_KEY, base64(content.replication()));
        content.further().forEach((key, text) -> data.put(key, base64(text)));
        credentials.ifPresent(passwords -> data.putAll(credentialsData(passwords)));
        return secret(owner, Names.access(owner.key()), data).build();
    }

    /** The Secret with a generated password. It has no owner, because it may have to outlive the cluster, as its volumes do. */
    public static Secret generatedPassword(ClusterDeclaration owner, SecretText password) {
        return secret(
                        owner,
                        Names.generatedPassword(owner.key()),
                        encoded(Map.of(SecretText.PASSWORD_KEY, password.reveal())))
                .editMetadata()
                .withOwnerReferences(List.of())
                .withAnnotations(Metadata.defaults(ObjectRef.Kind.CLAIM).annotations())
                .endMetadata()
                .build();
    }

    /** The Secret for applications. */
    public static Secret binding(ClusterDeclaration owner, String name, Catalog.Secret content) {
        return secret(owner, new ObjectName(owner.key().namespace(), name), encoded(content.data()))
                .withType(BINDING_TYPE)
                .editMetadata()
                .addToAnnotations(WRITTEN_AS, name)
                .endMetadata()
                .build();
    }

    /** True for a Secret that {@link #binding} has made. A user's copy under another name is none, and so it is never deleted. */
    static boolean isBinding(KubeObject secret) {
        String name = secret.objectName().name();
        return secret.hasText("type", BINDING_TYPE)
                && secret.metadata()
                        .at("annotations")
                        .text(WRITTEN_AS)
                        .map(name::equals)
                        .orElseGet(() -> hasDefaultBindingName(secret));
    }

    private static boolean hasDefaultBindingName(KubeObject secret) {
        return secret.metadata().objects("ownerReferences").stream()
                .flatMap(owner -> owner.text("name").stream())
                .map(cluster ->
                        Names.defaultBinding(new ClusterKey(secret.objectName().namespace(), cluster)))
                .anyMatch(secret.objectName()::equals);
    }

    /** Returns a Secret of the type Opaque. The values of {@code data} are in Base64. */
    public static SecretBuilder secret(ClusterDeclaration owner, ObjectName name, Map<String, String> data) {
        return new SecretBuilder()
                .withMetadata(ownedBy(owner, name).build())
                .withType("Opaque")
                .withData(data);
    }

    /** Each value has a character for each byte. */
    public static Map<String, String> encoded(Map<String, String> values) {
        SortedMap<String, String> data = new TreeMap<>(values);
        data.replaceAll((_, bytes) -> Base64.getEncoder().encodeToString(bytes.getBytes(StandardCharsets.ISO_8859_1)));
        return data;
    }

    /**
     * The PodDisruptionBudget. It sets {@code minAvailable} as a number and not {@code maxUnavailable}. Kubernetes
     * computes the latter from the owner's scale subresource, and ours counts shards, not pods.
     */
    public static PodDisruptionBudget disruptionBudget(ClusterDeclaration owner, ObjectName name, int minAvailable) {
        return new PodDisruptionBudgetBuilder()
                .withMetadata(ownedBy(owner, name).build())
                .withNewSpec()
                .withNewMinAvailable(minAvailable)
                .withUnhealthyPodEvictionPolicy(EVICTION_POLICY)
                .withSelector(PodPlacement.matching(Markers.selector(owner.key())))
                .endSpec()
                .build();
    }

    /**
     * True if {@code budget} has everything that {@link #disruptionBudget} sets. Its {@code minAvailable} may differ.
     */
    static boolean isDisruptionBudget(KubeObject budget) {
        KubeObject spec = budget.at("spec");
        ClusterKey cluster = budget.metadata().objects("ownerReferences").stream()
                .filter(owner -> owner.flag("controller"))
                .flatMap(owner -> owner.text("name").stream())
                .findFirst()
                .map(name -> new ClusterKey(budget.objectName().namespace(), name))
                .orElseGet(() -> keyOf(budget));
        return spec.hasText("unhealthyPodEvictionPolicy", EVICTION_POLICY)
                && spec.at("selector").texts("matchLabels").equals(Markers.selector(cluster));
    }

    /**
     * Returns a merge patch for an object that can't be applied. An apply keeps what others have added, and the API
     * server refuses some combinations. Examples are two ports with the same name, or {@code minAvailable} beside
     * {@code maxUnavailable}. A merge patch replaces whole lists, and its nulls remove fields.
     */
    public static SortedMap<String, Object> mergePatch(ResourceKind kind, SortedMap<String, Object> body) {
        SortedMap<String, Object> mergePatch = new TreeMap<>(body);
        if (kind == ResourceKind.DISRUPTION_BUDGET && body.get("spec") instanceof Map<?, ?> spec) {
            Map<Object, Object> budget = new HashMap<>(spec);
            // A null removes the field.
            budget.put("maxUnavailable", null);
            mergePatch.put("spec", budget);
        }
        return mergePatch;
    }

    /** The ValkeyNode of a member. */
    public static Map<String, Object> node(ClusterDeclaration owner, CreateMember member) {
        Map<String, Object> spec =
                ResourceEncoder.nodeSpec(owner.key().name(), member.shard(), member.ordinal(), member.replaces());
        // Scripts that were written for v0.6 read these two.
        spec.put("image", member.spec().server().image());
        spec.put("shardIndex", member.shard().index());
        Map<String, Object> node =
                object(ResourceKind.NODE, owner, Names.member(owner.key(), member.name()), Map.of("spec", spec));
        metadata(node).put("labels", Markers.labels(owner.key(), member.shard()));
        return node;
    }

    /** Returns the metadata of a model that {@code owner} owns, with the common labels. */
    static ObjectMetaBuilder ownedBy(ClusterDeclaration owner, ObjectName name) {
        return new ObjectMetaBuilder()
                .withName(name.name())
                .withNamespace(name.namespace())
                .withLabels(Markers.labels(owner.key()))
                .addNewOwnerReference()
                .withApiVersion(ValkeyKind.API_VERSION)
                .withKind(ValkeyKind.CLUSTER.kind())
                .withName(owner.key().name())
                .withUid(owner.uid())
                .withController(true)
                .withBlockOwnerDeletion(true)
                .endOwnerReference();
    }

    /** An object without a model, owned by {@code owner}, with the common labels and {@code content} beside its metadata. */
    public static Map<String, Object> object(
            ResourceKind kind, ClusterDeclaration owner, ObjectName name, Map<String, Object> content) {
        SortedMap<String, Object> metadata = new TreeMap<>();
        metadata.put("name", name.name());
        metadata.put("namespace", name.namespace());
        metadata.put("labels", Markers.labels(owner.key()));
        metadata.put("ownerReferences", List.of(ownerReference(owner)));
        SortedMap<String, Object> object = new TreeMap<>(content);
        object.put("apiVersion", kind.apiVersion());
        object.put("kind", kind.kind());
        object.put("metadata", metadata);
        return object;
    }

    /** The metadata of an object from {@link #object}. It can be changed. */
    @SuppressWarnings("unchecked") // made above
    public static Map<String, Object> metadata(Map<String, Object> object) {
        return (Map<String, Object>) object.getOrDefault("metadata", Map.of());
    }

    public static Map<String, Object> ownerReference(ClusterDeclaration owner) {
        return ownerReference(ValkeyKind.CLUSTER, owner.key().name(), owner.uid());
    }

    public static Map<String, Object> ownerReference(ValkeyKind kind, String name, String uid) {
        return Map.of(
                "apiVersion",
                ValkeyKind.API_VERSION,
                "kind",
                kind.kind(),
                "name",
                name,
                "uid",
                uid,
                "controller",
                true,
                "blockOwnerDeletion",
                true);
    }

    private static ClusterKey keyOf(KubeObject object) {
        return new ClusterKey(
                object.objectName().namespace(), object.objectName().name());
    }

    static ServicePort port(String name, int number, int targetPort) {
        return new ServicePortBuilder()
                .withName(name)
                .withPort(number)
                .withNewTargetPort(targetPort)
                .withProtocol("TCP")
                .build();
    }

    static boolean hasPort(KubeObject spec, String name, int number) {
        return spec.objects("ports").stream()
                .anyMatch(port ->
                        port.hasText("name", name) && port.number("port").equals(Optional.of((long) number)));
    }

    public static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
