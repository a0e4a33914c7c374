package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.MoverTask;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Quantity;
import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeSource;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Builds the Pod of a mover. Like a member's, it passes PodSecurity {@code restricted}, and has its credentials in files only. Its task
 * is an annotation, because Kubernetes would expand {@code $(NAME)} in an argument or a variable.
 */
public final class MoverPod {
    public static final String CONTAINER = "mover";

    /** Annotation: {@code true} once the user asks for the cut-over. The kubelet shows it to the mover as a file. */
    public static final String CUT_OVER = Markers.PREFIX + "cut-over";

    /** Annotation: the time before which the mover of a journal may delete files. It gets that as a file, too. */
    public static final String KEEP_FROM = Markers.PREFIX + "keep-from";

    /** Label: the cluster's name. The usual label is left out, because many selectors take every pod with it for a server. */
    static final String MOVER_OF = Markers.PREFIX + "mover-of";

    static final String CUT_OVER_FILE = "cut-over";
    static final String KEEP_FROM_FILE = "keep-from";
    static final String TOKEN = Markers.PREFIX + "token";
    static final String SOURCES = Markers.PREFIX + "sources";
    private static final String TASK = Markers.PREFIX + "task";

    /** Karpenter would evict a mover to save a Kubernetes node, and an import that has followed for days would copy everything again. */
    private static final String KEEP_NODE = "karpenter.sh/do-not-disrupt";

    /** With less memory, the JVM gets the options of {@code deploy/image/small-mover.args}. */
    private static final long SMALL_BELOW_BYTES = 192L << 20;

    /** A mover has no data, and another one can start on a Kubernetes node that works. */
    private static final long SECONDS_ON_LOST_NODE = 15;

    private static final int GRACE_SECONDS = 15;

    private MoverPod() {}

    /** Returns the Secret with the mover's password. */
    public static Secret login(ClusterDeclaration owner, MoverUser user, SecretText password) {
        Map<String, String> data = Map.of(SecretText.PASSWORD_KEY, OwnedObjects.base64(password.reveal()));
        return OwnedObjects.secret(owner, Names.moverLogin(owner.key(), user), data)
                .build();
    }

    /**
     * Returns the pod.
     *
     * @param resources from {@link PodSizes}
     * @param fixedIds if false, the platform has to choose user and group, as OpenShift does
     * @param avoids Kubernetes nodes that may be dead
     */
    public static Pod pod(
            ClusterDeclaration owner,
            MoverTask task,
            String image,
            Map<String, String> environment,
            ResourceRequirements resources,
            boolean fixedIds,
            List<String> avoids) {
        MoverUser user = task.job().user();
        MoverFiles files = new MoverFiles(owner, task);
        files.mount(PodParts.volume("tmp").withNewEmptyDir().endEmptyDir(), false);
        DownwardAPIVolumeSource taskFiles = new DownwardAPIVolumeSourceBuilder()
                .withItems(
                        PodParts.annotationFile("task.json", TASK),
                        PodParts.annotationFile(CUT_OVER_FILE, CUT_OVER),
                        PodParts.annotationFile(KEEP_FROM_FILE, KEEP_FROM))
                .build();
        String folder = files.mount(PodParts.volume("task").withDownwardAPI(taskFiles), true);

        ContainerBuilder container = PodParts.container(CONTAINER, image, resources)
                .withCommand(
                        "/opt/java/bin/java", "@/opt/valkey-operator/" + arguments(resources), folder + "/task.json")
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(files.mounts());
        new TreeMap<>(environment).forEach((name, value) -> container.addToEnv(PodParts.variable(name, value)));
        PodSpecBuilder spec = PodParts.spec(GRACE_SECONDS, owner.podOptions())
                .withSecurityContext(PodParts.securityWithClaim(PodParts.ids(owner.podOptions(), fixedIds)))
                // The zones of the servers do not apply, because a store's volume may be in another one.
                .withAffinity(PodPlacement.affinityOfMover(avoids))
                .withNodeSelector(owner.nodeSelector())
                .withTolerations(whileNodeIs("not-ready"), whileNodeIs("unreachable"))
                .addAllToTolerations(PodPlacement.tolerations(owner.tolerations()))
                .withContainers(container.build())
                .withVolumes(files.volumes());
        store(task.job()).flatMap(Store::serviceAccountName).ifPresent(spec::withServiceAccountName);

        Map<String, String> notes = new TreeMap<>(owner.moverAnnotations());
        notes.keySet().removeAll(owner.podAnnotations().keySet());
        notes.putAll(Map.of(TASK, files.task(), TOKEN, task.token(), SOURCES, sources(task)));
        MoverTask.Action action = task.job().action();
        // These two never end, and another mover goes on where they were.
        boolean lasts = action == MoverTask.Action.JOURNAL || action == MoverTask.Action.STANDBY;
        notes.put(lasts ? PodTemplate.SAFE_TO_EVICT : KEEP_NODE, "true");
        // Admission may forbid a later write to this pod.
        boolean cutOver = (action == MoverTask.Action.IMPORT || action == MoverTask.Action.STANDBY)
                && owner.bootstrap().filter(Bootstrap::isToCutOver).isPresent();
        notes.put(CUT_OVER, Boolean.toString(cutOver));
        if (task.job() instanceof MoverTask.Journal journal) {
            notes.put(KEEP_FROM, journal.keepFrom().map(Instant::toString).orElse(""));
        }
        return around(spec, owner, Names.mover(owner.key(), user), user.purpose(), notes);
    }

    /** Returns a pod with this spec and the label of movers. It has the user's labels and annotations, and {@code notes} as further annotations. */
    static Pod around(
            PodSpecBuilder spec, ClusterDeclaration owner, ObjectName name, String purpose, Map<String, String> notes) {
        SortedMap<String, String> labels = new TreeMap<>(owner.podOptions().labels());
        labels.putAll(Map.of(
                Markers.APPLICATION, "valkey-mover", MOVER_OF, owner.key().name(), ResourceKind.MOVER_LABEL, purpose));
        // With this label, the pod would count as a member.
        labels.remove(Markers.MANAGED_BY);
        SortedMap<String, String> annotations = new TreeMap<>(owner.podAnnotations());
        annotations.putAll(notes);
        Sidecars.optOut(owner, labels, annotations);
        if (!spec.hasServiceAccountName()) {
            owner.podOptions().usable().serviceAccount().ifPresent(spec::withServiceAccountName);
        }
        if (owner.podOptions().livenessFailures().isPresent()) {
            // Users set livenessProbe if a policy demands probes.
            // These pods have no port and end by themselves, so their probes never run.
            Probe never = PodParts.tcpProbe(1)
                    .withInitialDelaySeconds(Integer.MAX_VALUE)
                    .build();
            spec.editFirstContainer()
                    .withLivenessProbe(never)
                    .withReadinessProbe(never)
                    .endContainer();
        }
        ObjectMetaBuilder metadata =
                OwnedObjects.ownedBy(owner, name).withLabels(labels).withAnnotations(annotations);
        return new PodBuilder()
                .withMetadata(metadata.build())
                .withSpec(spec.build())
                .build();
    }

    private static Toleration whileNodeIs(String taint) {
        return new TolerationBuilder()
                .withKey("node.kubernetes.io/" + taint)
                .withOperator("Exists")
                .withEffect("NoExecute")
                .withTolerationSeconds(SECONDS_ON_LOST_NODE)
                .build();
    }

    /** Returns the file with the JVM's options. Without a limit of its own, the mover gets that of a LimitRange, which may be small. */
    private static String arguments(ResourceRequirements resources) {
        long limit = Optional.ofNullable(resources.getLimits().get("memory"))
                .flatMap(memory -> Quantity.parseBytes(memory.toString()))
                .orElse(0L);
        return limit < SMALL_BELOW_BYTES ? "small-mover.args" : "mover.args";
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
            case MoverTask.Journal journal -> Optional.of(journal.store());
            case MoverTask.Import _ -> Optional.empty();
        };
    }
}
