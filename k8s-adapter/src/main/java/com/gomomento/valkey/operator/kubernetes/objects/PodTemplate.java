package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.core.plan.PodRecipe;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds the Pod of one member.
 *
 * <p>{@link PodRecipe#template} is the fingerprint of everything that comes from the user's spec. The rest is set by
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

    static final VolumeMount ACCESS_MOUNT = PodParts.readOnly("access", ServerConfig.ACCESS_DIR);

    static final VolumeMount TLS_MOUNT = PodParts.readOnly("tls", TlsFiles.DIR);

    static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict";

    private PodTemplate() {}

    static Pod pod(ClusterDeclaration owner, CreateMember member) {
        return pod(owner, member, Optional.empty(), true, true);
    }

    /**
     * Returns the pod.
     *
     * @param fixedIds if false, the platform has to choose user and group, as OpenShift does
     * @param exporterLogsIn whether the Secret that pods mount has the exporter's password file
     */
    public static Pod pod(
            ClusterDeclaration owner,
            CreateMember member,
            Optional<VolumePods.Mount> mount,
            boolean fixedIds,
            boolean exporterLogsIn) {
        ClusterKey key = owner.key();
        PodOptions options = member.spec().podOptions();
        Optional<PodIds> ids = PodParts.ids(options, fixedIds);
        PodSpecBuilder spec = PodParts.spec(GRACE_SECONDS, options)
                // With both fields set, the pod gets its own DNS name.
                .withHostname(member.name().value())
                .withSubdomain(key.name())
                .withServiceAccountName(options.serviceAccount().orElse(null))
                // As process 1, a server would ignore a SIGTERM that comes before it has set up its handler.
                .withShareProcessNamespace(true)
                // The last server on an old volume may have had another user.
                // So the kubelet must make its few files writable for the group at each start.
                .withSecurityContext(PodParts.security(ids))
                .withContainers(server(member, options))
                .withVolumes(volumes(key, member, mount))
                .withTopologySpreadConstraints(PodPlacement.spread(key, member))
                .withAffinity(PodPlacement.affinity(key, member))
                .withNodeSelector(member.spec().placement().nodeSelector())
                .withTolerations(
                        PodPlacement.tolerations(member.spec().placement().tolerations()));
        Optional<Exporter> exporter = member.spec().server().exporter();
        exporter.ifPresent(wanted -> ExporterContainer.addTo(spec, member.spec(), wanted, exporterLogsIn));
        SidecarContainers.addTo(spec, member.spec().server().sidecars(), ids);
        mount.flatMap(VolumePods.Mount::preparer).ifPresent(image -> VolumePods.addPreparer(spec, member, image));

        SortedMap<String, String> labels = new TreeMap<>(options.labels());
        labels.putAll(member.labels());
        SortedMap<String, String> annotations = member.annotations();
        exporter.ifPresent(_ -> annotations.put(Markers.EXPORTER_FOLLOWS, Boolean.toString(exporterLogsIn)));
        Sidecars.optOut(owner, labels, annotations);
        // Without it, the cluster autoscaler never removes the Kubernetes node. It still asks the budget before an
        // eviction.
        annotations.putIfAbsent(SAFE_TO_EVICT, "true");
        ObjectMetaBuilder metadata = OwnedObjects.ownedBy(owner, Names.member(key, member.name()))
                .withLabels(labels)
                .withAnnotations(annotations);
        return new PodBuilder()
                .withMetadata(metadata.build())
                .withSpec(spec.build())
                .build();
    }

    /** Returns a copy of a pod that prefers other Kubernetes nodes than this one. Each preference of the user weighs at least as much. */
    public static Pod awayFrom(String machine, Pod pod) {
        Affinity affinity =
                PodPlacement.awayFrom(List.of(machine), 1, pod.getSpec().getAffinity());
        return pod.edit().editSpec().withAffinity(affinity).endSpec().build();
    }

    private static Container server(CreateMember member, PodOptions options) {
        Resources size = member.spec().server().resources();
        ContainerBuilder container = PodParts.container(
                        CONTAINER, member.spec().server().image(), resources(size, size.memory()))
                .withCommand("valkey-server")
                .withArgs(args(member))
                .withEnv(PodParts.fieldVariable("POD_IP", "status.podIP"))
                .addAllToEnv(CopyGuard.VARIABLES)
                .addAllToEnv(Allocator.VARIABLES)
                .withPorts(
                        PodParts.port("client", ServerConfig.CLIENT_PORT),
                        PodParts.port("bus", ServerConfig.BUS_PORT),
                        // NetworkPolicies that were written for v0.6 use these names.
                        PodParts.port("valkey", ServerConfig.CLIENT_PORT),
                        PodParts.port("valkey-bus", ServerConfig.BUS_PORT))
                // If the server can't start, its last log lines say why. Nothing else remains of a failed pod.
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(
                        PodParts.writable(VolumePods.DATA, ServerConfig.DATA_DIR),
                        PodParts.readOnly("config", ServerConfig.CONFIG_DIR),
                        PodParts.readOnly("directives", ServerConfig.DIRECTIVES_DIR),
                        ACCESS_MOUNT)
                .addAllToVolumeMounts(VolumePods.serverMounts(member));
        if (member.spec().endpoint().tls().isPresent()) {
            container.addToVolumeMounts(TLS_MOUNT);
        }
        addProbes(container, member.spec(), options);
        return container.build();
    }

    /** A server with TLS logs a warning for each client that leaves without a handshake, but not on its bus. */
    private static void addProbes(ContainerBuilder container, ClusterSpec spec, PodOptions options) {
        boolean tls = spec.endpoint().tls().isPresent();
        boolean hasBus = !spec.reach().isStandalone();
        int port = tls && hasBus ? ServerConfig.BUS_PORT : ServerConfig.CLIENT_PORT;
        // A shard without an election waits for this probe before its hung primary is given up.
        container.withReadinessProbe(PodParts.tcpProbe(port)
                .withPeriodSeconds(tls && !hasBus ? 5 : 1)
                .withFailureThreshold(2)
                .build());
        options.livenessFailures()
                .ifPresent(failures -> container.withLivenessProbe(PodParts.tcpProbe(port)
                        .withPeriodSeconds(10)
                        .withFailureThreshold(failures)
                        .build()));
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

    /** Returns the server's container with nothing but a new size. Requests equal limits, so that a member can rely on all that it may use. */
    public static Container resized(String cpu, String memory) {
        return new ContainerBuilder()
                .withName(CONTAINER)
                .withResources(PodParts.resources(cpu, cpu, memory, memory))
                .build();
    }

    /** Returns the CPU of a server, which may have no limit, with this much memory. */
    static ResourceRequirements resources(Resources server, String memory) {
        return PodParts.resources(server.cpuRequest(), server.cpu(), memory, memory);
    }

    private static List<Volume> volumes(ClusterKey key, CreateMember member, Optional<VolumePods.Mount> mount) {
        Volume data = mount.map(claimed -> VolumePods.data(claimed.claim()))
                .orElseGet(() -> PodParts.volume(VolumePods.DATA)
                        .withNewEmptyDir()
                        .endEmptyDir()
                        .build());
        Volume config = PodParts.volume("config")
                .withNewConfigMap()
                .withName(Names.serverConfig(key).name())
                .withDefaultMode(PodParts.READABLE_BY_GROUP)
                .endConfigMap()
                .build();
        // The server reads the pod's annotation with the directives as a file. The kubelet keeps the file up to date.
        Volume directives = PodParts.volume("directives")
                .withNewDownwardAPI()
                .withItems(
                        PodParts.annotationFile(ServerConfig.DIRECTIVES_FILE, Markers.DIRECTIVES), CopyGuard.file(key))
                .withDefaultMode(PodParts.READABLE_BY_GROUP)
                .endDownwardAPI()
                .build();
        // Only these two files are mounted. The server doesn't need the passwords that are in the same Secret.
        Volume access = PodParts.secretVolume("access", Names.access(key), Names.USERS_KEY, Names.REPLICATION_KEY);
        return member.spec().endpoint().tls().isPresent()
                ? List.of(data, config, directives, access, PodParts.secretVolume("tls", Names.certificates(key)))
                : List.of(data, config, directives, access);
    }
}
