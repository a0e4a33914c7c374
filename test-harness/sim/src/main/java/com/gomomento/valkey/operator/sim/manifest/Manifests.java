package com.gomomento.valkey.operator.sim.manifest;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.DefaultConfig;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.kubernetes.resource.CustomObject;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import com.gomomento.valkey.operator.kubernetes.resource.ResourceDecoder;
import com.gomomento.valkey.operator.kubernetes.resource.ValkeyKind;
import com.gomomento.valkey.operator.sim.Timeline;
import com.gomomento.valkey.operator.sim.kubernetes.ApiServer;
import com.gomomento.valkey.operator.sim.kubernetes.Content;
import com.gomomento.valkey.operator.sim.kubernetes.DataSpec;
import com.gomomento.valkey.operator.sim.kubernetes.Kind;
import com.gomomento.valkey.operator.sim.kubernetes.Mirror;
import com.gomomento.valkey.operator.sim.kubernetes.ObjectKey;
import com.gomomento.valkey.operator.sim.kubernetes.OwnFields;
import com.gomomento.valkey.operator.sim.kubernetes.Stored;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Does what {@code kubectl apply} does, for the objects and fields that the simulator has models of. The operator's own decoder reads them. */
public final class Manifests {

    /** The simulator has no certificates and no load, and its Kubernetes nodes and namespaces have no labels. Nor has a test a store or a source. */
    private static final Map<ValkeyKind, List<String>> LEFT_OUT = Map.of(
            ValkeyKind.CLUSTER, List.of("tls", "placement", "autoscaling", "backup", "bootstrap"),
            ValkeyKind.CONFIG, List.of("namespaceSelector"));

    private static final List<String> OF_RESOURCE = List.of("apiVersion", "kind", "metadata", "spec", "status");
    private static final List<String> OF_SECRET =
            List.of("apiVersion", "kind", "metadata", "type", "immutable", "data", "stringData");
    private static final List<String> OF_METADATA = List.of(
            "name",
            "namespace",
            "labels",
            "annotations",
            "finalizers",
            "ownerReferences",
            "uid",
            "resourceVersion",
            "generation",
            "creationTimestamp",
            "managedFields");

    private final ApiServer api;
    private final Timeline timeline;
    private final Set<String> leftOut = new LinkedHashSet<>();

    /** The namespace of each cluster and each Secret. The models know both only by their names. */
    private final Map<String, String> namespaces = new HashMap<>();

    /** Creates the objects of {@code deploy/catalog.yaml}. */
    public Manifests(ApiServer api, Timeline timeline) {
        this.api = api;
        this.timeline = timeline;
        apply(Yaml.shipped("catalog.yaml"));
    }

    /** Creates or replaces all objects of a text. If one of them is refused, none is written. */
    public void apply(String yaml) {
        List<Map<String, Object>> objects = Yaml.objects(yaml);
        Check.that(!objects.isEmpty(), "the manifest has no object");
        apply(objects);
    }

    /** Returns the objects and fields that were applied without effect. */
    public List<String> leftOut() {
        return List.copyOf(leftOut);
    }

    private void apply(List<Map<String, Object>> objects) {
        List<Runnable> writes = new ArrayList<>();
        Map<String, String> taken = new HashMap<>(namespaces);
        // A cluster without configRef looks for the default ValkeyConfig, which may come later in the text.
        for (Map<String, Object> object : objects.stream()
                .sorted(Comparator.comparing(Manifests::isCluster))
                .toList()) {
            SortedMap<String, String> metadata = Yaml.texts(object, "metadata");
            String name = metadata.getOrDefault("name", "");
            String namespace = metadata.getOrDefault("namespace", "default");
            String title = (object.get("kind") + " " + name).strip();
            try {
                if (isCluster(object) || isSecret(object)) {
                    String first = taken.computeIfAbsent(title, _ -> namespace);
                    Check.that(
                            first.equals(namespace),
                            "the namespace " + first
                                    + " has one of this name; in the simulator, each cluster and each Secret needs a name of its own");
                }
                writes.add(read(object, namespace, name, title));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(title + ": " + e.getMessage(), e);
            }
        }
        namespaces.putAll(taken);
        writes.forEach(Runnable::run);
    }

    private static boolean isSecret(Map<String, Object> object) {
        return "Secret".equals(object.get("kind"));
    }

    private static void checkFields(Map<String, Object> object, List<String> allowed) {
        object.keySet()
                .forEach(field -> Check.that(
                        allowed.contains(field), "it has the field '" + field + "', allowed are " + allowed));
        Map<String, Object> metadata = Yaml.map(object, "metadata");
        metadata.keySet()
                .forEach(field -> Check.that(
                        OF_METADATA.contains(field),
                        "metadata has the field '" + field + "', allowed are " + OF_METADATA));
        Check.that(metadata.containsKey("name"), "metadata.name is required");
    }

    private static boolean isCluster(Map<String, Object> object) {
        return ValkeyKind.CLUSTER.kind().equals(object.get("kind"));
    }

    /** Checks an object, and returns what writes it. */
    private Runnable read(Map<String, Object> object, String namespace, String name, String title) {
        if (isSecret(object)) {
            checkFields(object, OF_SECRET);
            Content secret = new Content.Passwords(secret(object));
            return () -> {
                api.confineSecret(name, namespace);
                write(ObjectKey.catalog(Kind.SECRET, name), secret);
            };
        }
        Optional<ValkeyKind> ours = Stream.of(ValkeyKind.values())
                .filter(kind -> kind.kind().equals(object.get("kind")))
                .findFirst();
        if (ours.isEmpty()) {
            Check.that(!ValkeyKind.API_VERSION.equals(object.get("apiVersion")), "the operator has no such kind");
            return () -> leftOut.add(title);
        }
        ValkeyKind kind = ours.get();
        Check.that(
                ValkeyKind.API_VERSION.equals(object.get("apiVersion")),
                "apiVersion is '" + object.get("apiVersion") + "', allowed is " + ValkeyKind.API_VERSION);
        checkFields(object, OF_RESOURCE);
        Map<String, Object> spec = Schema.admit(kind, object.getOrDefault("spec", Map.of()));
        List<String> fields = LEFT_OUT.getOrDefault(kind, List.of()).stream()
                .filter(spec::containsKey)
                .toList();
        fields.forEach(spec::remove);
        SortedMap<String, String> annotations = Yaml.texts(object, "metadata", "annotations");
        // Of two default ValkeyConfigs, the later one counts, also if no virtual time has passed between them.
        Instant created = timeline.now().plusMillis(api.history(Kind.CONFIG).size());
        Map<String, Object> metadata = Map.of("annotations", annotations, "creationTimestamp", created.toString());
        CustomObject resource =
                new CustomObject(namespace, name, "uid", 1, false, Map.of("metadata", metadata, "spec", spec));
        Runnable write = switch (kind) {
            case CLUSTER -> {
                ClusterDeclaration cluster = usable(ResourceDecoder.cluster(resource));
                api.get(ObjectKey.cluster(cluster.key()))
                        .ifPresent(before -> Check.that(
                                before.cluster().spec().reach().mode()
                                        == cluster.reach().mode(),
                                "spec.mode cannot be changed after the cluster was created; create a new cluster"));
                yield () -> writeCluster(cluster, annotations);
            }
            case CONFIG -> writer(Kind.CONFIG, name, new Content.Config(usable(ResourceDecoder.config(resource))));
            case IMAGE -> writer(Kind.IMAGE, name, new Content.Image(usable(ResourceDecoder.image(resource))));
            case ROLE -> {
                Catalog.AccessRole role = usable(ResourceDecoder.role(resource));
                yield () -> api.writeRole(name, role);
            }
            case NODE, BACKUP -> () -> leftOut.add(title);
        };
        return () -> {
            fields.forEach(field -> leftOut.add(title + ": spec." + field));
            write.run();
        };
    }

    private Runnable writer(Kind kind, String name, Content content) {
        return () -> write(ObjectKey.catalog(kind, name), content);
    }

    private void write(ObjectKey key, Content content) {
        api.get(key)
                .ifPresentOrElse(there -> api.change(key, there.uid(), _ -> content), () -> api.create(key, content));
    }

    private void writeCluster(ClusterDeclaration cluster, Map<String, String> annotations) {
        ObjectKey key = ObjectKey.cluster(cluster.key());
        Optional<Content.Cluster> before = api.get(key).map(Stored::cluster);
        Optional<String> defaultConfig = Optional.empty();
        if (cluster.configRef().isEmpty()) {
            defaultConfig = before.map(old -> old.spec().config())
                    .or(() -> DefaultConfig.toNote(cluster, Mirror.catalog(api), Optional.empty()));
        }
        OwnFields own = new OwnFields(
                defaultConfig,
                cluster.overrides(),
                cluster.password(),
                cluster.managedBudget(),
                cluster.podOptions().ids(),
                OwnFields.Chart.GONE,
                Optional.of(cluster),
                cluster.authentication(),
                cluster.addresses(),
                cluster.hibernate() ? Optional.of(new OwnFields.Sleep(true, 0)) : Optional.empty(),
                Optional.empty());
        Content.Spec spec = new Content.Spec(
                defaultConfig.orElse(cluster.configRef()),
                cluster.shards(),
                cluster.replicasPerShard(),
                cluster.podAnnotations(),
                cluster.paused(),
                cluster.reach(),
                new DataSpec(Optional.empty(), Optional.empty(), 0, cluster.storage(), List.of(), annotations, own));
        write(
                key,
                before.map(old -> old.withSpec(spec))
                        .orElseGet(() -> new Content.Cluster(spec, 1, Optional.empty(), Optional.empty())));
    }

    /** The operator reads the values of a Secret as a character for each byte. */
    private static Catalog.Secret secret(Map<String, Object> object) {
        SortedMap<String, String> data = new TreeMap<>();
        for (String field : List.of("data", "stringData")) {
            Yaml.map(object, field).forEach((key, value) -> {
                Check.that(value instanceof String, field + "." + key + " is no text; put it in quotes");
                byte[] bytes = field.equals("data")
                        ? decode(key, value.toString())
                        : value.toString().getBytes(StandardCharsets.UTF_8);
                data.put(key, new String(bytes, StandardCharsets.ISO_8859_1));
            });
        }
        return new Catalog.Secret(data);
    }

    private static byte[] decode(String key, String base64) {
        try {
            return Base64.getDecoder().decode(base64.replaceAll("\\R", ""));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("data." + key + " is not in base64; put plain text under stringData", e);
        }
    }

    private static <T> T usable(Decoded<T> decoded) {
        return switch (decoded) {
            case Decoded.Usable<T>(T value) -> value;
            case Decoded.Unusable<T>(String sentence) -> throw new IllegalArgumentException(sentence);
        };
    }

    private static <T> T usable(Catalog.Entry<T> entry) {
        return switch (entry) {
            case Catalog.Usable<T>(T value) -> value;
            case Catalog.Unusable<T>(String sentence) -> throw new IllegalArgumentException(sentence);
        };
    }
}
