package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.access.MountedCertificates;
import com.gomomento.valkey.operator.core.access.Rotation;
import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.RolloutOrder;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.observe.AclFile;
import com.gomomento.valkey.operator.core.observe.Credentials;
import com.gomomento.valkey.operator.core.observe.Machine;
import com.gomomento.valkey.operator.core.observe.NodeRecord;
import com.gomomento.valkey.operator.core.observe.PodView;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodAnnotations;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import com.gomomento.valkey.operator.kubernetes.resource.CustomObject;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Extracts what the mirror keeps of each kind. Everything else is dropped, so that the mirror stays small. */
public final class MirrorEntries {

    private static final String USERS = "spec.acl";

    private MirrorEntries() {}

    /**
     * A ValkeyCluster.
     *
     * @param declaration the user's spec
     * @param status the last published status
     * @param resource the object for the status writer, which reads the transition times of conditions from it
     * @param finalizers {@code metadata.finalizers}
     * @param unreadUsers why the declaration lacks {@code spec.acl}
     */
    public record ClusterSeen(
            Decoded<ClusterDeclaration> declaration,
            Optional<ClusterStatus> status,
            CustomObject resource,
            List<String> finalizers,
            Optional<String> unreadUsers) {

        /** Returns a copy with only what is needed to write the cluster's status. Nothing else may be decided from it. */
        public ClusterSeen withoutSpec() {
            Map<String, Object> content = new HashMap<>(resource.content());
            content.put("spec", Map.of("configRef", "unread", "shards", 1));
            CustomObject rest = new CustomObject(
                    resource.namespace(),
                    resource.name(),
                    resource.uid(),
                    resource.generation(),
                    resource.deleting(),
                    content);
            return new ClusterSeen(ResourceDecoder.cluster(rest), status, rest, List.of(), Optional.empty());
        }

        /** True if it is being deleted, and the garbage collector is not at work on it. */
        public boolean heldByFinalizer() {
            return resource.deleting() && Collections.disjoint(finalizers, List.of("foregroundDeletion", "orphan"));
        }

        /** True if Momento's operator made it, and could still go on with it. */
        public boolean awaitsAdoption() {
            return finalizers.contains(Markers.MOMENTO_FINALIZER)
                    && !(declaration instanceof Decoded.Usable<ClusterDeclaration>(ClusterDeclaration cluster)
                            && cluster.requests().containsKey(Markers.ADOPTED));
        }

        /** True if its Service has to name pods that are not Ready. */
        public boolean servesUnready() {
            return status.flatMap(told -> told.condition(ClusterStatus.SERVING_UNREADY))
                    .isPresent();
        }
    }

    /**
     * A Secret made by the operator. The {@code -internal} Secret has the passwords; the {@code -access} Secret has the
     * access files and a copy of the passwords.
     *
     * @param missing the keys that the Secret should have but hasn't
     * @param rotation what the {@code -internal-rotation} Secret has
     * @param certificates what the {@code -tls-mounted} Secret has
     * @param binding what a Secret for applications has
     */
    public record SecretSeen(
            Optional<Credentials> credentials,
            Optional<AclFile> aclFile,
            List<String> missing,
            Optional<Rotation> rotation,
            Optional<MountedCertificates> certificates,
            Optional<Catalog.Secret> binding) {}

    /** A ConfigMap. It has either {@code valkey.conf} or the connection details for applications. */
    public record ConfigMapSeen(Optional<String> serverConfig, Optional<ClientManifests.Read> forClients) {}

    /**
     * A Service.
     *
     * @param upToDate whether it is the headless Service as the operator would create it now
     * @param namesUnready {@code publishNotReadyAddresses}
     * @param forClients its content, if it is one of the Services for clients
     */
    public record ServiceSeen(boolean upToDate, boolean namesUnready, Optional<ClientManifests.Read> forClients) {}

    /**
     * The PodDisruptionBudget's {@code minAvailable}. Empty if the rest differs from what the operator would create
     * now.
     */
    public record BudgetSeen(OptionalInt minAvailable) {}

    public static ClusterSeen cluster(KubeObject object) {
        CustomObject resource = resource(object);
        Decoded<ClusterDeclaration> declaration = ResourceDecoder.cluster(resource);
        if (declaration instanceof Decoded.Usable<ClusterDeclaration>(ClusterDeclaration read)) {
            String rotation = object.annotations()
                    .getOrDefault(ClusterDeclaration.ROTATE, "")
                    .strip();
            declaration = new Decoded.Usable<>(
                    read.withSurroundings(rotation, DnsDomain.OWN).withRequestsAmong(requests(object)));
        }
        ClusterSeen seen = new ClusterSeen(
                declaration,
                ResourceDecoder.clusterStatus(resource),
                resource,
                object.metadata().words("finalizers"),
                object.tooLarge(USERS));
        return incomplete(ResourceKind.CLUSTER, object).isPresent() ? seen.withoutSpec() : seen;
    }

    private static Map<String, String> requests(KubeObject cluster) {
        Map<String, String> requests = cluster.annotations();
        cluster.at("metadata", "labels")
                .text(RolloutOrder.LABEL)
                .ifPresent(order -> requests.put(RolloutOrder.LABEL, order));
        return requests;
    }

    /**
     * Returns why nothing may be decided from what was read of an object. A Service, ConfigMap or budget that lacks a field only
     * looks changed, and is applied again. A cluster is repaired without its users, as with any unusable spec.
     */
    public static Optional<String> incomplete(ResourceKind kind, KubeObject object) {
        Optional<String> field = switch (kind) {
            case CLUSTER ->
                object.tooLarge(object.leftOut().stream()
                        .filter(path -> !path.equals(USERS) && !path.equals("metadata.labels"))
                        .toArray(String[]::new));
            case POD, NODE, CLAIM -> object.tooLarge("");
            case SECRET -> object.tooLarge("data.");
            case CONFIG,
                    IMAGE,
                    ROLE,
                    BACKUP,
                    MOVER,
                    SERVICE,
                    ENDPOINT_SLICE,
                    CONFIG_MAP,
                    DISRUPTION_BUDGET,
                    OTHER_BUDGET,
                    NETWORK_POLICY,
                    MACHINE -> Optional.empty();
        };
        return field.map(sentence -> kind.kind() + " " + object.objectName().name() + ": " + sentence);
    }

    public static Decoded<PodView> pod(KubeObject pod) {
        Map<String, String> annotations = pod.annotations();
        annotations.replaceAll(PodAnnotations::abridged);
        Map<String, Object> metadata = new HashMap<>(pod.metadata().fields());
        metadata.put("annotations", annotations);
        Map<String, Object> fields = new HashMap<>(pod.fields());
        fields.put("metadata", metadata);
        return PodReader.read(new KubeObject(fields));
    }

    private static <T> Catalog.Entry<T> entry(KubeObject object, Function<CustomObject, Catalog.Entry<T>> decoder) {
        return object.tooLarge("spec")
                .<Catalog.Entry<T>>map(Catalog.Unusable::new)
                .orElseGet(() -> decoder.apply(resource(object)));
    }

    public static Decoded<NodeRecord> node(KubeObject object) {
        return ResourceDecoder.node(resource(object));
    }

    public static Catalog.Entry<Catalog.Config> config(KubeObject object) {
        return entry(object, ResourceDecoder::config);
    }

    public static Catalog.Entry<Catalog.Image> image(KubeObject object) {
        return entry(object, ResourceDecoder::image);
    }

    public static Catalog.Entry<Catalog.AccessRole> role(KubeObject object) {
        return entry(object, ResourceDecoder::role);
    }

    /** Reads a ValkeyBackup. */
    public static Decoded<Backup> backup(KubeObject object) {
        return ResourceDecoder.backup(resource(object), object.metadata().fields());
    }

    public static ConfigMapSeen configMap(KubeObject object) {
        return new ConfigMapSeen(object.at("data").text(Names.CONFIG_KEY), ClientManifests.connection(object));
    }

    public static SecretSeen secret(KubeObject object) {
        KubeObject data = object.at("data");
        Optional<Credentials> credentials = credentials(data, "");
        SortedMap<String, String> further = new TreeMap<>();
        AclFile.FURTHER.forEach(key -> secretText(data, key).ifPresent(text -> further.put(key, text)));
        Optional<AclFile> aclFile = secretText(data, Names.USERS_KEY)
                .flatMap(users -> secretText(data, Names.REPLICATION_KEY)
                        .map(replication -> new AclFile(users, replication, further)));
        List<String> missing = Names.keysOfSecret(object.objectName().name()).stream()
                .filter(key -> secretText(data, key).isEmpty() && !OwnedObjects.isBinding(object))
                .toList();
        Catalog.Secret whole = wholeSecret(object);
        return new SecretSeen(
                credentials,
                aclFile,
                missing,
                credentials(data, Names.PREVIOUS)
                        .flatMap(previous -> credentials.map(next -> new Rotation(previous, next))),
                MountedCertificates.of(whole.data()),
                OwnedObjects.isBinding(object) ? Optional.of(whole) : Optional.empty());
    }

    public static Catalog.Secret wholeSecret(KubeObject object) {
        SortedMap<String, String> data = object.texts("data");
        data.replaceAll((_, encoded) -> new String(decode(encoded), StandardCharsets.ISO_8859_1));
        return new Catalog.Secret(data);
    }

    private static Optional<Credentials> credentials(KubeObject data, String prefix) {
        return secretText(data, prefix + Names.OPERATOR_PASSWORD_KEY)
                .flatMap(operator -> secretText(data, prefix + Names.REPLICATION_PASSWORD_KEY)
                        .map(replication -> new Credentials(
                                SecretText.of(operator),
                                SecretText.of(replication),
                                secretText(data, prefix + Names.ROTATION_KEY).orElse(""))));
    }

    public static ServiceSeen service(KubeObject object) {
        return new ServiceSeen(
                OwnedObjects.isHeadlessService(object),
                object.at("spec").flag("publishNotReadyAddresses"),
                ClientManifests.service(object));
    }

    public static Machine machine(KubeObject node) {
        // Thousands of Kubernetes nodes have the same few labels.
        Map<String, String> labels = new HashMap<>();
        node.labels().forEach((name, value) -> labels.put(name.intern(), value.intern()));
        // The taint of a cordon follows its field a moment later.
        Stream<Machine.Taint> cordon =
                node.at("spec").flag("unschedulable") ? Stream.of(Machine.Taint.CORDON) : Stream.empty();
        Stream<Machine.Taint> taints = node.at("spec").objects("taints").stream()
                .map(taint -> new Machine.Taint(
                        taint.text("key").orElse(""),
                        taint.text("value").orElse(""),
                        taint.text("effect").orElse("")));
        // This text is all that a kubelet publishes of a graceful node shutdown before it has stopped the pods.
        Stream<Machine.Taint> shutdown = PodReader.condition(node.at("status"), "Ready", "False")
                .flatMap(ready -> ready.text("message"))
                .filter(message -> message.contains("node is shutting down"))
                .map(_ -> Machine.Taint.SHUTDOWN)
                .stream();
        return new Machine(
                labels,
                Stream.of(shutdown, cordon, taints)
                        .flatMap(some -> some)
                        .distinct()
                        .toList());
    }

    public static BudgetSeen budget(KubeObject object) {
        Optional<Long> least = object.at("spec").number("minAvailable");
        return new BudgetSeen(
                least.isPresent() && OwnedObjects.isDisruptionBudget(object)
                        ? OptionalInt.of(least.get().intValue())
                        : OptionalInt.empty());
    }

    private static Optional<String> secretText(KubeObject data, String key) {
        return data.text(key)
                .map(encoded -> new String(decode(encoded), StandardCharsets.UTF_8))
                .filter(text -> !text.isBlank());
    }

    private static byte[] decode(String base64) {
        try {
            return Base64.getDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            // The API server accepts only base64 here. If this text isn't, the key counts as missing.
            return new byte[0];
        }
    }

    /** Converts the object for {@code ResourceDecoder}, with the metadata it needs. */
    private static CustomObject resource(KubeObject object) {
        KubeObject metadata = object.metadata();
        return new CustomObject(
                metadata.text("namespace").orElse(""),
                metadata.text("name").orElse(""),
                metadata.text("uid").orElse(""),
                metadata.number("generation").orElse(0L),
                object.terminating(),
                object.fields());
    }
}
