package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.declare.Quantity;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import com.gomomento.valkey.operator.core.plan.VolumeAction;
import com.gomomento.valkey.operator.core.volume.MemberVolume;
import com.gomomento.valkey.operator.core.volume.Start;
import com.gomomento.valkey.operator.core.volume.SyncPoint;
import com.gomomento.valkey.operator.core.volume.VolumeReader;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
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

    /** Gives the pod of a member on an old volume the init container that prepares the volume. */
    static void addPreparer(PodSpecBuilder spec, CreateMember member, String image) {
        Volume start = PodParts.volume(START)
                .withNewDownwardAPI()
                .withItems(PodParts.annotationFile(START, Start.ANNOTATION))
                .endDownwardAPI()
                .build();
        spec.addToVolumes(start, PodParts.folderInMemory(LOAD, "2Mi"));
        // Before all sidecars, so that the scheduler does not add their resources to its own.
        spec.addToInitContainers(0, preparer(member, image));
    }

    /** Returns the further arguments of a server. One that starts on an old volume reads the ACL file that the init container has made. */
    static List<String> serverArguments(CreateMember member) {
        return isOnOldVolume(member) ? List.of("--aclfile", USERS_FOR_LOAD) : List.of();
    }

    /** Returns the further mounts that {@link #serverArguments} need. */
    static List<VolumeMount> serverMounts(CreateMember member) {
        return isOnOldVolume(member) ? List.of(PodParts.readOnly(LOAD, LOAD_DIR)) : List.of();
    }

    public static boolean isOnOldVolume(CreateMember member) {
        return member.volume().orElse(null) instanceof MemberVolume.Old;
    }

    /**
     * The init container has the server's resources, which the scheduler reserves anyway and which every LimitRange of the namespace allows. So the
     * pod also keeps its QoS class. If it asked for more, a quota would count that for the whole life of the pod, and leave too little for the other
     * servers.
     */
    private static Container preparer(CreateMember member, String image) {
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
                        PodParts.writable(DATA, ServerConfig.DATA_DIR),
                        PodParts.readOnly(START, START_DIR),
                        PodTemplate.ACCESS_MOUNT,
                        PodParts.writable(LOAD, LOAD_DIR)));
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
    public static Pod reader(
            ClusterDeclaration owner,
            VolumeAction.Read read,
            String image,
            ResourceRequirements resources,
            boolean fixedIds) {
        String claim = read.volume().name();
        Volume data = VolumeReader.isTrial(claim)
                ? PodParts.volume(DATA)
                        .withNewEmptyDir()
                        .withNewSizeLimit("1Mi")
                        .endEmptyDir()
                        .build()
                : data(claim);
        // Only the container's mount is read-only. After a power cut, the file system has to replay its journal.
        VolumeMount mount = PodParts.readOnly(DATA, ServerConfig.DATA_DIR);
        List<String> point = read.since().map(SyncPoint::text).stream().toList();
        PodSpecBuilder spec = PodParts.spec(READER_GRACE_SECONDS, owner.podOptions())
                .withSecurityContext(PodParts.securityWithClaim(PodParts.ids(owner.podOptions(), fixedIds)))
                .withAffinity(PodPlacement.affinityOfReader(read.placement()))
                .withNodeSelector(read.placement().nodeSelector())
                .withTolerations(PodPlacement.tolerations(read.placement().tolerations()))
                .withVolumes(data)
                .withContainers(container(READ, image, point, resources, List.of(mount)));
        return MoverPod.around(spec, owner, Names.volumeReader(owner.key(), claim), PURPOSE, Map.of());
    }

    static Volume data(String claim) {
        return PodParts.volume(DATA)
                .withNewPersistentVolumeClaim()
                .withClaimName(claim)
                .endPersistentVolumeClaim()
                .build();
    }

    /** The container has the name of the program's command. */
    private static Container container(
            String name,
            String image,
            List<String> arguments,
            ResourceRequirements resources,
            List<VolumeMount> mounts) {
        return PodParts.container(name, image, resources)
                .withCommand(
                        "/opt/java/bin/java",
                        "@/opt/valkey-operator/volume.args",
                        name,
                        ServerConfig.DATA_DIR,
                        RESULT_FILE)
                .addAllToCommand(arguments)
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withVolumeMounts(mounts)
                .build();
    }
}
