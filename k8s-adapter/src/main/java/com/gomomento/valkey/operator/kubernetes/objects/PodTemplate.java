package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Placement;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.model.Toleration;
import com.gomomento.valkey.operator.core.objects.Conventions;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import com.gomomento.valkey.operator.kubernetes.http.ResourceKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Builds the Pod of one member.
 *
 * <p>{@link ServerConfig#template} is the fingerprint of everything that comes from the user's spec. The rest is set by
 * the operator; a change of it reaches a pod only when the pod is next replaced.
 *
 * <p>The pod passes PodSecurity {@code restricted}. Its arguments and environment contain no credentials (invariant
 * S19): the server reads them from mounted files.
 */
public final class PodTemplate {

    /** The name of the server's container. */
    public static final String CONTAINER = "valkey";

    /** The fields of a pod that name a user or a group. */
    public static final List<String> IDS = List.of("runAsUser", "runAsGroup", "fsGroup");

    /**
     * On SIGTERM a primary pauses its clients for up to 10 s, the server's {@code shutdown-timeout}, until its replicas
     * have caught up. The pod then has another 20 s to stop by itself.
     */
    private static final int GRACE_SECONDS = 30;

    /**
     * Allows Kubernetes nodes that are tainted for ARM64. v0.6 set this too, and its users have no other way to reach such
     * Kubernetes nodes.
     */
    private static final Toleration ARM64 = new Toleration(
            Optional.of("kubernetes.io/arch"),
            Optional.of("Equal"),
            Optional.of("arm64"),
            Optional.of("NoSchedule"),
            OptionalLong.empty());

    static final Map<String, Object> ACCESS_MOUNT = readOnly("access", ServerConfig.ACCESS_DIR);

    static final Map<String, Object> TLS_MOUNT = readOnly("tls", TlsFiles.DIR);

    static final int READABLE_BY_GROUP = 0440;

    private PodTemplate() {}

    static Map<String, Object> pod(ClusterDeclaration owner, CreateMember member) {
        return pod(owner, member, Optional.empty(), true, true);
    }

    /**
     * Returns the pod.
     *
     * @param fixedIds if false, the platform has to choose user and group, as OpenShift does
     * @param exporterLogsIn whether the Secret that pods mount has the exporter's password file
     */
    public static Map<String, Object> pod(
            ClusterDeclaration owner,
            CreateMember member,
            Optional<VolumePods.Mount> mount,
            boolean fixedIds,
            boolean exporterLogsIn) {
        ClusterKey key = owner.key();
        PodOptions options = owner.podOptions();
        Map<String, Object> spec = spec(key, member);
        spec.put("containers", List.of(container(member, options)));
        Optional<Exporter> exporter = member.spec().server().exporter();
        exporter.ifPresent(wanted -> ExporterContainer.addTo(spec, member.spec(), wanted, exporterLogsIn));
        Optional<PodIds> ids = ids(owner, fixedIds);
        SidecarContainers.addTo(spec, member.spec().server().sidecars(), ids);
        spec.put("securityContext", podSecurity(ids));
        mount.ifPresent(volume -> VolumePods.addTo(spec, member, volume, ids));
        addOptions(spec, options);
        SortedMap<String, String> labels = new TreeMap<>(options.labels());
        labels.putAll(member.labels());
        SortedMap<String, String> annotations = member.annotations();
        exporter.ifPresent(_ -> annotations.put(Markers.EXPORTER_FOLLOWS, Boolean.toString(exporterLogsIn)));
        Sidecars.optOut(owner, labels, annotations);
        owner.conventions().usable().serviceAccount().ifPresent(account -> {
            spec.put("serviceAccountName", account);
            annotations.put(Conventions.SERVICE_ACCOUNT, account);
        });
        askedIds(owner).ifPresent(asked -> annotations.put(PodIds.ANNOTATION, asked.text()));
        // Without it, the cluster autoscaler never removes the Kubernetes node. It still asks the budget before an
        // eviction.
        annotations.putIfAbsent("cluster-autoscaler.kubernetes.io/safe-to-evict", "true");
        Map<String, Object> pod =
                OwnedObjects.object(ResourceKind.POD, owner, Names.member(key, member.name()), Map.of("spec", spec));
        return OwnedObjects.withMarks(pod, labels, annotations);
    }

    /** Returns a copy of a pod that prefers other Kubernetes nodes than this one. Each preference of the user weighs at least as much. */
    public static Map<String, Object> awayFrom(String machine, Map<String, Object> pod) {
        return PodPlacement.awayFrom(machine, pod);
    }

    static void addOptions(Map<String, Object> spec, PodOptions options) {
        options.priorityClassName().ifPresent(name -> spec.put("priorityClassName", name));
        if (!options.imagePullSecrets().isEmpty()) {
            spec.put(
                    "imagePullSecrets",
                    options.imagePullSecrets().stream()
                            .map(name -> Map.of("name", name))
                            .toList());
        }
    }

    /** Returns the fields that the specs of all the operator's pods have. */
    static SortedMap<String, Object> baseSpec(int graceSeconds) {
        SortedMap<String, Object> spec = new TreeMap<>();
        spec.put("restartPolicy", "Never");
        spec.put("terminationGracePeriodSeconds", graceSeconds);
        // A mover needs no token either, because webhooks for cloud credentials mount their own.
        spec.put("automountServiceAccountToken", false);
        spec.put("enableServiceLinks", false);
        return spec;
    }

    private static Map<String, Object> spec(ClusterKey key, CreateMember member) {
        SortedMap<String, Object> spec = baseSpec(GRACE_SECONDS);
        // With both fields set, the pod gets its own DNS name.
        spec.put("hostname", member.name().value());
        spec.put("subdomain", key.name());
        // As process 1, a server would ignore a SIGTERM that comes before it has set up its handler.
        spec.put("shareProcessNamespace", true);

        spec.put("volumes", withTls(member, volumes(key), secretVolume("tls", Names.certificates(key))));
        spec.put("topologySpreadConstraints", PodPlacement.spread(key, member));
        spec.put("affinity", PodPlacement.affinity(key, member));
        place(spec, member.spec().placement());
        return spec;
    }

    static void place(Map<String, Object> spec, Placement placement) {
        if (!placement.nodeSelector().isEmpty()) {
            spec.put("nodeSelector", placement.nodeSelector());
        }
        spec.put("tolerations", tolerations(placement.tolerations().stream()));
    }

    /** Returns these tolerations, followed by {@link #ARM64}. */
    static List<Map<String, Object>> tolerations(Stream<Toleration> wanted) {
        return Stream.concat(wanted, Stream.of(ARM64))
                .map(PodTemplate::toleration)
                .toList();
    }

    /** Returns the fields that all the operator's containers have. The caller adds the others. */
    static Map<String, Object> container(String name, String image, Map<String, Object> resources) {
        Map<String, Object> container = new TreeMap<>();
        container.put("name", name);
        container.put("image", image);
        container.put("imagePullPolicy", "IfNotPresent");
        container.put("resources", resources);
        container.put("securityContext", containerSecurity());
        return container;
    }

    private static Map<String, Object> container(CreateMember member, PodOptions options) {
        Resources size = member.spec().server().resources();
        Map<String, Object> container =
                container(CONTAINER, member.spec().server().image(), resources(size, size.memory()));
        container.put("command", List.of("valkey-server"));
        container.put("args", args(member));
        List<Map<String, Object>> variables = new ArrayList<>(List.of(CopyGuard.variable("POD_IP", "status.podIP")));
        variables.addAll(CopyGuard.VARIABLES);
        variables.addAll(Allocator.VARIABLES);
        container.put("env", variables);
        container.put(
                "ports",
                List.of(
                        Map.of("name", "client", "containerPort", ServerConfig.CLIENT_PORT),
                        Map.of("name", "bus", "containerPort", ServerConfig.BUS_PORT),
                        // NetworkPolicies that were written for v0.6 use these names.
                        Map.of("name", "valkey", "containerPort", ServerConfig.CLIENT_PORT),
                        Map.of("name", "valkey-bus", "containerPort", ServerConfig.BUS_PORT)));
        container.putAll(probes(member.spec(), options));
        // If the server can't start, its last log lines say why. Nothing else remains of a failed pod.
        container.put("terminationMessagePolicy", "FallbackToLogsOnError");
        List<Map<String, Object>> mounts = new ArrayList<>(List.of(
                Map.of("name", "data", "mountPath", ServerConfig.DATA_DIR),
                readOnly("config", ServerConfig.CONFIG_DIR),
                readOnly("directives", ServerConfig.DIRECTIVES_DIR),
                ACCESS_MOUNT));
        mounts.addAll(VolumePods.serverMounts(member));
        container.put("volumeMounts", withTls(member, mounts, TLS_MOUNT));
        return container;
    }

    /** Returns the fields of an init container that runs beside the server, and that the kubelet restarts. */
    static Map<String, Object> sidecar(String name, String image, String cpu, String memory) {
        Map<String, Object> container = container(name, image, resources(cpu, memory));
        container.put("restartPolicy", "Always");
        return container;
    }

    /** A server with TLS logs a warning for each client that leaves without a handshake, but not on its bus. */
    private static Map<String, Object> probes(ClusterSpec spec, PodOptions options) {
        boolean tls = spec.endpoint().tls().isPresent();
        boolean hasBus = !spec.reach().isStandalone();
        Map<String, Object> socket = Map.of("port", tls && hasBus ? ServerConfig.BUS_PORT : ServerConfig.CLIENT_PORT);
        Map<String, Object> probes = new TreeMap<>();
        // A shard without an election waits for this probe before its hung primary is given up.
        probes.put(
                "readinessProbe",
                Map.of("tcpSocket", socket, "periodSeconds", tls && !hasBus ? 5 : 1, "failureThreshold", 2));
        options.livenessFailures()
                .ifPresent(failures -> probes.put(
                        "livenessProbe",
                        Map.of("tcpSocket", socket, "periodSeconds", 10, "failureThreshold", failures)));
        return probes;
    }

    private static List<Map<String, Object>> withTls(
            CreateMember member, List<Map<String, Object>> always, Map<String, Object> ofTls) {
        return Stream.concat(always.stream(), member.spec().endpoint().tls().map(_ -> ofTls).stream())
                .toList();
    }

    /**
     * The arguments that differ for each pod and so can't be in the shared config file. Kubelet fills in the address.
     */
    private static List<String> args(CreateMember member) {
        List<String> args = new ArrayList<>(List.of(
                ServerConfig.CONFIG_DIR + "/" + Names.CONFIG_KEY,
                "--cluster-announce-ip",
                "$(POD_IP)",
                "--cluster-announce-hostname",
                member.name().value() + "." + member.spec().endpointHost()));
        args.addAll(CopyGuard.ARGUMENTS);
        args.addAll(member.arguments());
        args.addAll(VolumePods.serverArguments(member));
        return args;
    }

    /** Sets requests equal to limits, so that a member can rely on all the resources it may use. */
    public static Map<String, Object> resources(String cpu, String memory) {
        return Map.of("requests", amounts(cpu, memory), "limits", amounts(cpu, memory));
    }

    /** Returns the CPU of a server, which may have no limit, with this much memory. */
    static Map<String, Object> resources(Resources server, String memory) {
        return Map.of("requests", amounts(server.cpuRequest(), memory), "limits", amounts(server.cpu(), memory));
    }

    /** Returns requests or limits, without the amounts that are {@link Resources#NONE}. */
    static Map<String, String> amounts(String cpu, String memory) {
        Map<String, String> amounts = new TreeMap<>(Map.of("cpu", cpu, "memory", memory));
        amounts.values().removeIf(Resources.NONE::equals);
        return amounts;
    }

    /** Returns the ids of {@code spec.securityContext}. Lost pods are replaced while the spec is invalid, too, but never as root. */
    public static Optional<PodIds> askedIds(ClusterDeclaration owner) {
        return owner.podIds().filter(PodIds::isUsable);
    }

    /** Returns the user and the groups of a pod; empty if the platform chooses them. */
    static Optional<PodIds> ids(ClusterDeclaration owner, boolean fixedIds) {
        return fixedIds ? askedIds(owner).or(() -> Optional.of(PodIds.DEFAULT)) : Optional.empty();
    }

    static Map<String, Object> podSecurity(Optional<PodIds> ids) {
        Map<String, Object> security =
                new TreeMap<>(Map.of("runAsNonRoot", true, "seccompProfile", Map.of("type", "RuntimeDefault")));
        ids.ifPresent(fixed -> fixed.byField().forEach((field, id) -> security.put(field, id.intValue())));
        return security;
    }

    static Map<String, Object> podSecurityWithClaim(Optional<PodIds> ids) {
        Map<String, Object> security = podSecurity(ids);
        // Otherwise the kubelet would change every file on the volume at each start.
        security.put("fsGroupChangePolicy", "OnRootMismatch");
        return security;
    }

    static Map<String, Object> containerSecurity() {
        return Map.of(
                "allowPrivilegeEscalation", false,
                "readOnlyRootFilesystem", true,
                "capabilities", Map.of("drop", List.of("ALL")));
    }

    private static List<Map<String, Object>> volumes(ClusterKey key) {
        Map<String, Object> config = Map.of("name", Names.serverConfig(key).name(), "defaultMode", READABLE_BY_GROUP);
        // The server reads the pod's annotation with the directives as a file. The kubelet keeps the file up to date.
        List<Map<String, Object>> files =
                List.of(MoverPod.annotationFile(ServerConfig.DIRECTIVES_FILE, Markers.DIRECTIVES), CopyGuard.file(key));
        // Only these two files are mounted. The server doesn't need the passwords that are in the same Secret.
        Map<String, Object> access = secretKeys(Names.access(key).name(), Names.USERS_KEY, Names.REPLICATION_KEY);
        return List.of(
                Map.of("name", "data", "emptyDir", Map.of()),
                Map.of("name", "config", "configMap", config),
                Map.of("name", "directives", "downwardAPI", Map.of("defaultMode", READABLE_BY_GROUP, "items", files)),
                Map.of("name", "access", "secret", access));
    }

    private static Map<String, Object> secretVolume(String name, ObjectName secret) {
        return Map.of("name", name, "secret", Map.of("secretName", secret.name(), "defaultMode", READABLE_BY_GROUP));
    }

    /** Returns the source of a volume that has only these keys of a Secret. It can be changed. */
    static Map<String, Object> secretKeys(String secret, String... keys) {
        List<Map<String, String>> items =
                Stream.of(keys).map(key -> Map.of("key", key, "path", key)).toList();
        return new TreeMap<>(Map.of("secretName", secret, "defaultMode", READABLE_BY_GROUP, "items", items));
    }

    /** Returns a read-only mount of a volume. */
    static Map<String, Object> readOnly(String volume, String path) {
        return Map.of("name", volume, "mountPath", path, "readOnly", true);
    }

    private static Map<String, Object> toleration(Toleration toleration) {
        SortedMap<String, Object> fields = new TreeMap<>();
        toleration.key().ifPresent(value -> fields.put("key", value));
        toleration.operator().ifPresent(value -> fields.put("operator", value));
        toleration.value().ifPresent(value -> fields.put("value", value));
        toleration.effect().ifPresent(value -> fields.put("effect", value));
        toleration.tolerationSeconds().ifPresent(value -> fields.put("tolerationSeconds", value));
        return fields;
    }
}
