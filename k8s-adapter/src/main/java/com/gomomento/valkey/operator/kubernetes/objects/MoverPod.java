package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Quantity;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the Pod of a mover. Like a member's, it passes PodSecurity {@code restricted}, and has its credentials in files only. Its task
 * is an annotation, because Kubernetes would expand {@code $(NAME)} in an argument or a variable.
 */
public final class MoverPod {
    public static final String CONTAINER = "mover";

    /** Annotation: {@code true} once the user asks for the cut-over. The kubelet shows it to the mover as a file. */
    public static final String CUT_OVER = Markers.PREFIX + "cut-over";

    /** Label: the cluster's name. The usual label is left out, because many selectors take every pod with it for a server. */
    static final String MOVER_OF = Markers.PREFIX + "mover-of";

    static final String CUT_OVER_FILE = "cut-over";
    static final String TOKEN = Markers.PREFIX + "token";
    static final String SOURCES = Markers.PREFIX + "sources";
    private static final String TASK = Markers.PREFIX + "task";

    /** Karpenter would evict a mover to save a Kubernetes node, and an import that has followed for days would copy everything again. */
    private static final String KEEP_NODE = "karpenter.sh/do-not-disrupt";

    /** With less memory, the JVM gets the options of {@code deploy/image/small-mover.args}. */
    private static final long SMALL_BELOW_BYTES = 192L << 20;

    /** A mover has no data, and another one can start on a Kubernetes node that works. */
    private static final int SECONDS_ON_LOST_NODE = 15;

    private static final int GRACE_SECONDS = 15;

    private MoverPod() {}

    /** Returns the Secret with the mover's password. */
    public static Map<String, Object> login(ClusterDeclaration owner, MoverUser user, SecretText password) {
        return OwnedObjects.object(
                ResourceKind.SECRET,
                owner,
                Names.moverLogin(owner.key(), user),
                Map.of("type", "Opaque", "data", Map.of(MoverFiles.PASSWORD, OwnedObjects.base64(password.reveal()))));
    }

    /**
     * Returns the pod.
     *
     * @param resources from {@link PodSizes}
     * @param fixedIds if false, the platform has to choose user and group, as OpenShift does
     * @param avoids Kubernetes nodes that may be dead
     */
    public static Map<String, Object> pod(
            ClusterDeclaration owner,
            MoverTask task,
            String image,
            Map<String, String> environment,
            Map<String, Object> resources,
            boolean fixedIds,
            List<String> avoids) {
        MoverUser user = task.job().user();
        MoverFiles files = new MoverFiles(owner, task);
        files.mount("tmp", "emptyDir", Map.of(), false);
        String folder = files.mount(
                "task",
                "downwardAPI",
                Map.of("items", List.of(annotationFile("task.json", TASK), annotationFile(CUT_OVER_FILE, CUT_OVER))),
                true);

        SortedMap<String, Object> spec = spec(owner, fixedIds);
        // The zones of the servers do not apply, because a store's volume may be in another one.
        spec.put("affinity", PodPlacement.affinityOfMover(avoids));
        spec.put("volumes", files.volumes());
        Map<String, Object> container = container(image, folder + "/task.json", resources, files);
        if (!environment.isEmpty()) {
            container.put(
                    "env",
                    new TreeMap<>(environment)
                            .entrySet().stream()
                                    .map(variable -> Map.of("name", variable.getKey(), "value", variable.getValue()))
                                    .toList());
        }
        spec.put("containers", List.of(container));
        store(task.job()).flatMap(Store::serviceAccountName).ifPresent(name -> spec.put("serviceAccountName", name));

        Map<String, String> notes = new TreeMap<>(owner.moverAnnotations());
        notes.keySet().removeAll(owner.podAnnotations().keySet());
        notes.putAll(Map.of(TASK, files.task(), TOKEN, task.token(), SOURCES, sources(task), KEEP_NODE, "true"));
        // Admission may forbid a later write to this pod.
        boolean cutOver = user == MoverUser.IMPORT
                && owner.bootstrap().orElse(null) instanceof Bootstrap.Import asked
                && asked.cutOver();
        notes.put(CUT_OVER, Boolean.toString(cutOver));
        return around(spec, owner, Names.mover(owner.key(), user), user.purpose(), notes);
    }

    /** Returns a pod with this spec and the label of movers. It has the user's labels and annotations, and {@code notes} as further annotations. */
    static Map<String, Object> around(
            Map<String, Object> spec,
            ClusterDeclaration owner,
            ObjectName name,
            String purpose,
            Map<String, String> notes) {
        SortedMap<String, String> labels = new TreeMap<>(owner.podOptions().labels());
        labels.putAll(Map.of(
                Markers.APPLICATION, "valkey-mover", MOVER_OF, owner.key().name(), ResourceKind.MOVER_LABEL, purpose));
        // With this label, the pod would count as a member.
        labels.remove(Markers.MANAGED_BY);
        SortedMap<String, String> annotations = new TreeMap<>(owner.podAnnotations());
        annotations.putAll(notes);
        Sidecars.optOut(owner, labels, annotations);
        owner.conventions()
                .usable()
                .serviceAccount()
                .ifPresent(account -> spec.putIfAbsent("serviceAccountName", account));

        if (owner.podOptions().livenessFailures().isPresent()) {
            spec.computeIfPresent("containers", (_, containers) -> withProbes((List<?>) containers));
        }
        Map<String, Object> pod = OwnedObjects.object(ResourceKind.MOVER, owner, name, Map.of("spec", spec));
        return OwnedObjects.withMarks(pod, labels, annotations);
    }

    /** Adds probes that never run. Users set {@code livenessProbe} if a policy demands probes, but these pods have no port and end by themselves. */
    private static List<Map<Object, Object>> withProbes(List<?> containers) {
        Map<String, Object> never = Map.of("tcpSocket", Map.of("port", 1), "initialDelaySeconds", Integer.MAX_VALUE);
        return containers.stream()
                .map(container -> {
                    Map<Object, Object> probed = new TreeMap<>((Map<?, ?>) container);
                    probed.putAll(Map.of("livenessProbe", never, "readinessProbe", never));
                    return probed;
                })
                .toList();
    }

    private static SortedMap<String, Object> spec(ClusterDeclaration owner, boolean fixedIds) {
        Stream<Toleration> lostNode = Stream.of("not-ready", "unreachable")
                .map(taint -> new Toleration(
                        Optional.of("node.kubernetes.io/" + taint),
                        Optional.of("Exists"),
                        Optional.empty(),
                        Optional.of("NoExecute"),
                        OptionalLong.of(SECONDS_ON_LOST_NODE)));

        SortedMap<String, Object> spec = PodTemplate.baseSpec(GRACE_SECONDS);
        spec.put("securityContext", PodTemplate.podSecurityWithClaim(PodTemplate.ids(owner, fixedIds)));
        spec.put("nodeSelector", owner.nodeSelector());
        spec.put("tolerations", PodTemplate.tolerations(Stream.concat(lostNode, owner.tolerations().stream())));
        PodTemplate.addOptions(spec, owner.podOptions());
        return spec;
    }

    private static Map<String, Object> container(
            String image, String taskFile, Map<String, Object> resources, MoverFiles files) {
        // Without a limit of its own, the mover gets that of a LimitRange, which may be small.
        boolean small = new KubeObject(resources)
                .at("limits")
                .text("memory")
                .flatMap(Quantity::parseBytes)
                .filter(bytes -> bytes >= SMALL_BELOW_BYTES)
                .isEmpty();
        String arguments = small ? "small-mover.args" : "mover.args";
        Map<String, Object> container = PodTemplate.container(CONTAINER, image, resources);
        container.put("command", List.of("/opt/java/bin/java", "@/opt/valkey-operator/" + arguments, taskFile));
        container.put("terminationMessagePolicy", "FallbackToLogsOnError");
        container.put("volumeMounts", files.mounts());
        return container;
    }

    static Map<String, Object> annotationFile(String path, String annotation) {
        return Map.of("path", path, "fieldRef", Map.of("fieldPath", "metadata.annotations['" + annotation + "']"));
    }

    private static String sources(MoverTask task) {
        if (!(task.job() instanceof MoverTask.Take)) {
            return "";
        }
        return task.servers().stream()
                .flatMap(servers -> servers.shards().stream())
                .map(shard -> shard.source().value())
                .collect(Collectors.joining(" "));
    }

    private static Optional<Store> store(MoverTask.Job job) {
        return switch (job) {
            case MoverTask.Take take -> Optional.of(take.store());
            case MoverTask.Delete delete -> Optional.of(delete.store());
            case MoverTask.Restore restore -> Optional.of(restore.store());
            case MoverTask.Import _ -> Optional.empty();
        };
    }
}
