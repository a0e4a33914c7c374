package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Quantity;
import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the parts of pods that use a member's volume. The program that reads and prepares a volume is in the operator's image. */
public final class VolumePods {

    /** The value of {@link ResourceKind#MOVER_LABEL} on a pod that reads a volume. */
    static final String PURPOSE = "volume";

    static final String DATA = "data";
    static final String READ = "read";
    static final String PREPARE = "prepare";

    private static final String RESULT_FILE = "/dev/termination-log";
    private static final String START = "start";
    private static final String START_DIR = "/etc/valkey/start";
    /** The volume with the ACL file that a server has while it loads. It is in memory, as those of Secrets are. */
    private static final String LOAD = "load";

    private static final String LOAD_DIR = "/etc/valkey/load";
    private static final String USERS_FOR_LOAD = LOAD_DIR + "/" + Names.USERS_KEY;

    /** The least memory with which the program is tested. A JVM needs most of it for itself. */
    private static final String LEAST_MEMORY = "96Mi";

    private static final int READER_GRACE_SECONDS = 1;

    private VolumePods() {}

    /**
     * The volume of a new member.
     *
     * @param claim its name
     * @param preparer the image of the init container; empty for a new volume
     */
    public record Mount(String claim, Optional<String> preparer) {}

    /** Gives the spec of a member's pod its claim in place of the empty folder. */
    static void addTo(Map<String, Object> spec, CreateMember member, Mount mount, Optional<PodIds> ids) {
        List<Object> volumes = new ArrayList<>((List<?>) spec.getOrDefault("volumes", List.of()));
        volumes.replaceAll(volume ->
                volume instanceof Map<?, ?> map && DATA.equals(map.get("name")) ? data(mount.claim()) : volume);
        mount.preparer().ifPresent(image -> {
            Map<String, Object> file = MoverPod.annotationFile(START, Start.ANNOTATION);
            volumes.add(Map.of("name", START, "downwardAPI", Map.of("items", List.of(file))));
            volumes.add(Map.of("name", LOAD, "emptyDir", Map.of("medium", "Memory", "sizeLimit", "2Mi")));
            List<Object> containers = new ArrayList<>((List<?>) spec.getOrDefault("initContainers", List.of()));
            // Before all sidecars, so that the scheduler does not add their resources to its own.
            containers.addFirst(preparer(member, image));
            spec.put("initContainers", containers);
        });
        spec.put("volumes", volumes);
        // The last server on this volume may have had another user.
        // So the kubelet must make its few files writable for the group at each start.
        spec.put("securityContext", PodTemplate.podSecurity(ids));
    }

    /** Returns the further arguments of a server. One that starts on an old volume reads the ACL file that the init container has made. */
    static List<String> serverArguments(CreateMember member) {
        return isOnOldVolume(member) ? List.of("--aclfile", USERS_FOR_LOAD) : List.of();
    }

    /** Returns the further mounts that {@link #serverArguments} need. */
    static List<Map<String, Object>> serverMounts(CreateMember member) {
        return isOnOldVolume(member) ? List.of(PodTemplate.readOnly(LOAD, LOAD_DIR)) : List.of();
    }

    public static boolean isOnOldVolume(CreateMember member) {
        return member.volume().orElse(null) instanceof MemberVolume.Old;
    }

    /**
     * The init container has the server's resources, which the scheduler reserves anyway and which every LimitRange of the namespace allows. So the
     * pod also keeps its QoS class. If it asked for more, a quota would count that for the whole life of the pod, and leave too little for the other
     * servers.
     */
    private static Map<String, Object> preparer(CreateMember member, String image) {
        Resources server = member.spec().server().resources();
        return container(
                PREPARE,
                image,
                List.of(
                        START_DIR + "/" + START,
                        member.spec().reach().mode().name(),
                        ServerConfig.ACCESS_DIR + "/" + Names.USERS_KEY,
                        USERS_FOR_LOAD),
                PodTemplate.resources(server, atLeast(LEAST_MEMORY, server.memory())),
                List.of(
                        Map.of("name", DATA, "mountPath", ServerConfig.DATA_DIR),
                        PodTemplate.readOnly(START, START_DIR),
                        PodTemplate.ACCESS_MOUNT,
                        Map.of("name", LOAD, "mountPath", LOAD_DIR)));
    }

    private static String atLeast(String least, String amount) {
        return Quantity.parse(amount)
                .filter(asked -> asked.signum() > 0
                        && asked.compareTo(Quantity.parse(least).orElseThrow()) < 0)
                .map(_ -> least)
                .orElse(amount);
    }

    /**
     * Returns the pod that reads a volume.
     *
     * @param resources from {@link PodSizes}
     * @param fixedIds if false, the platform has to choose user and group, as OpenShift does
     */
    public static Map<String, Object> reader(
            ClusterDeclaration owner,
            VolumeAction.Read read,
            String image,
            Map<String, Object> resources,
            boolean fixedIds) {
        String claim = read.volume().name();
        Map<String, Object> spec = PodTemplate.baseSpec(READER_GRACE_SECONDS);
        spec.put("securityContext", PodTemplate.podSecurityWithClaim(PodTemplate.ids(owner, fixedIds)));
        spec.put("affinity", PodPlacement.affinityOfReader(read.placement()));
        PodTemplate.place(spec, read.placement());
        PodTemplate.addOptions(spec, owner.podOptions());
        // Only the container's mount is read-only. After a power cut, the file system has to replay its journal.
        spec.put(
                "volumes",
                List.of(
                        VolumeReader.isTrial(claim)
                                ? Map.of("name", DATA, "emptyDir", Map.of("sizeLimit", "1Mi"))
                                : data(claim)));
        Map<String, Object> mount = PodTemplate.readOnly(DATA, ServerConfig.DATA_DIR);
        List<String> point =
                SyncPoint.of(read.volume()).map(SyncPoint::text).stream().toList();
        spec.put("containers", List.of(container(READ, image, point, resources, List.of(mount))));
        return MoverPod.around(spec, owner, Names.volumeReader(owner.key(), claim), PURPOSE, Map.of());
    }

    private static Map<String, Object> data(String claim) {
        return Map.of("name", DATA, "persistentVolumeClaim", Map.of("claimName", claim));
    }

    /** The container has the name of the program's command. */
    private static Map<String, Object> container(
            String name,
            String image,
            List<String> arguments,
            Map<String, Object> resources,
            List<Map<String, Object>> mounts) {
        List<String> command = new ArrayList<>(List.of(
                "/opt/java/bin/java", "@/opt/valkey-operator/volume.args", name, ServerConfig.DATA_DIR, RESULT_FILE));
        command.addAll(arguments);
        Map<String, Object> container = PodTemplate.container(name, image, resources);
        container.put("command", command);
        container.put("terminationMessagePolicy", "FallbackToLogsOnError");
        container.put("volumeMounts", mounts);
        return container;
    }
}
