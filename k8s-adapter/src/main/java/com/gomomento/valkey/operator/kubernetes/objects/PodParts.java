package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.PodOptions;
import com.gomomento.valkey.operator.core.model.Resources;
import com.gomomento.valkey.operator.kubernetes.http.ObjectName;
import io.fabric8.kubernetes.api.model.CapabilitiesBuilder;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFileBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.EnvVarSourceBuilder;
import io.fabric8.kubernetes.api.model.KeyToPathBuilder;
import io.fabric8.kubernetes.api.model.ObjectFieldSelector;
import io.fabric8.kubernetes.api.model.ObjectFieldSelectorBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SeccompProfileBuilder;
import io.fabric8.kubernetes.api.model.SecretVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Builds the parts that the pods of servers, movers and readers share. With these, a pod passes PodSecurity {@code restricted}. */
final class PodParts {

    static final int READABLE_BY_GROUP = 0440;

    private PodParts() {}

    /** Returns the fields that the specs of all the operator's pods have. */
    static PodSpecBuilder spec(int graceSeconds, PodOptions options) {
        PodSpecBuilder spec = new PodSpecBuilder()
                .withRestartPolicy("Never")
                .withTerminationGracePeriodSeconds((long) graceSeconds)
                // A mover needs no token either, because webhooks for cloud credentials mount their own.
                .withAutomountServiceAccountToken(false)
                .withEnableServiceLinks(false);
        options.priorityClassName().ifPresent(spec::withPriorityClassName);
        options.imagePullSecrets().forEach(spec::addNewImagePullSecret);
        return spec;
    }

    /** Returns the user and the groups of a pod; empty if the platform chooses them. */
    static Optional<PodIds> ids(PodOptions options, boolean fixedIds) {
        return fixedIds ? options.usable().ids().or(() -> Optional.of(PodIds.DEFAULT)) : Optional.empty();
    }

    static PodSecurityContext security(Optional<PodIds> ids) {
        PodSecurityContextBuilder security = new PodSecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withSeccompProfile(
                        new SeccompProfileBuilder().withType("RuntimeDefault").build());
        ids.ifPresent(fixed -> security.withRunAsUser(fixed.runAsUser())
                .withRunAsGroup(fixed.runAsGroup())
                .withFsGroup(fixed.fsGroup()));
        return security.build();
    }

    static PodSecurityContext securityWithClaim(Optional<PodIds> ids) {
        // Otherwise the kubelet would change every file on the volume at each start.
        return security(ids).edit().withFsGroupChangePolicy("OnRootMismatch").build();
    }

    /** Returns the fields that all the operator's containers have. The caller adds the others. */
    static ContainerBuilder container(String name, String image, ResourceRequirements resources) {
        return new ContainerBuilder()
                .withName(name)
                .withImage(image)
                .withImagePullPolicy("IfNotPresent")
                .withResources(resources)
                .withSecurityContext(new SecurityContextBuilder()
                        .withAllowPrivilegeEscalation(false)
                        .withReadOnlyRootFilesystem(true)
                        .withCapabilities(
                                new CapabilitiesBuilder().withDrop("ALL").build())
                        .build());
    }

    /** Returns an init container that runs beside the server, and that the kubelet restarts. */
    static ContainerBuilder sidecar(String name, String image, String cpu, String memory) {
        return container(name, image, resources(cpu, cpu, memory, memory)).withRestartPolicy("Always");
    }

    /** Returns requests and limits, without the amounts that are {@link Resources#NONE}. */
    static ResourceRequirements resources(
            String cpuRequest, String cpuLimit, String memoryRequest, String memoryLimit) {
        return new ResourceRequirementsBuilder()
                .withRequests(amounts(cpuRequest, memoryRequest))
                .withLimits(amounts(cpuLimit, memoryLimit))
                .build();
    }

    private static Map<String, Quantity> amounts(String cpu, String memory) {
        Map<String, Quantity> amounts = new TreeMap<>();
        Map.of("cpu", cpu, "memory", memory).forEach((resource, amount) -> {
            if (!amount.equals(Resources.NONE)) {
                amounts.put(resource, new Quantity(amount));
            }
        });
        return amounts;
    }

    static ContainerPort port(String name, int number) {
        return new ContainerPortBuilder()
                .withName(name)
                .withContainerPort(number)
                .build();
    }

    static ProbeBuilder tcpProbe(int port) {
        return new ProbeBuilder().withNewTcpSocket().withNewPort(port).endTcpSocket();
    }

    static EnvVar variable(String name, String value) {
        return new EnvVarBuilder().withName(name).withValue(value).build();
    }

    /** Returns a variable that the kubelet fills from a field of the pod. */
    static EnvVar fieldVariable(String name, String path) {
        return new EnvVarBuilder()
                .withName(name)
                .withValueFrom(
                        new EnvVarSourceBuilder().withFieldRef(field(path)).build())
                .build();
    }

    /** Returns a file that the kubelet fills from an annotation of the pod. */
    static DownwardAPIVolumeFile annotationFile(String path, String annotation) {
        return new DownwardAPIVolumeFileBuilder()
                .withPath(path)
                .withFieldRef(field("metadata.annotations['" + annotation + "']"))
                .build();
    }

    private static ObjectFieldSelector field(String path) {
        return new ObjectFieldSelectorBuilder().withFieldPath(path).build();
    }

    static VolumeBuilder volume(String name) {
        return new VolumeBuilder().withName(name);
    }

    static Volume folderInMemory(String name, String size) {
        return volume(name)
                .withNewEmptyDir()
                .withMedium("Memory")
                .withNewSizeLimit(size)
                .endEmptyDir()
                .build();
    }

    static Volume secretVolume(String name, ObjectName secret, String... keys) {
        return volume(name).withSecret(secret(secret.name(), keys).build()).build();
    }

    /** Returns the source of a volume that has only these keys of a Secret, or all of them if none is named. */
    static SecretVolumeSourceBuilder secret(String name, String... keys) {
        return new SecretVolumeSourceBuilder()
                .withSecretName(name)
                .withDefaultMode(READABLE_BY_GROUP)
                .withItems(Stream.of(keys)
                        .map(key -> new KeyToPathBuilder()
                                .withKey(key)
                                .withPath(key)
                                .build())
                        .toList());
    }

    static VolumeMount writable(String volume, String path) {
        return new VolumeMountBuilder().withName(volume).withMountPath(path).build();
    }

    static VolumeMount readOnly(String volume, String path) {
        return writable(volume, path).edit().withReadOnly(true).build();
    }
}
