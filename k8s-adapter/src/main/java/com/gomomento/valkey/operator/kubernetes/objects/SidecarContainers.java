package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.Sidecar;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the containers for the sidecars of a ValkeyConfig. As with the exporter, the kubelet restarts them, and stops them once the server has ended. */
final class SidecarContainers {

    /** A process of the server's user could open the server's files through {@code /proc}, so sidecars have another user. */
    private static final long USER = 65532;

    private static final List<EnvVar> VARIABLES = List.of(
            PodParts.fieldVariable("POD_NAME", "metadata.name"),
            PodParts.fieldVariable("POD_NAMESPACE", "metadata.namespace"),
            PodParts.fieldVariable("POD_IP", "status.podIP"));

    private SidecarContainers() {}

    /**
     * Adds sidecars to the spec of a pod. They have no probes, because the server starts after them, and a proxy may listen only once the server does.
     *
     * @param ids those of the server. If they are empty, the platform gives all containers the same user, so they must not see each other's processes
     */
    static void addTo(PodSpecBuilder pod, List<Sidecar> sidecars, Optional<PodIds> ids) {
        for (Sidecar sidecar : sidecars) {
            List<VolumeMount> mounts = new ArrayList<>();
            for (Sidecar.Mount mount : sidecar.mounts()) {
                String name = "sidecar-" + sidecar.name() + "-" + mounts.size();
                pod.addToVolumes(volume(name, mount));
                mounts.add(new VolumeMountBuilder()
                        .withName(name)
                        .withMountPath(mount.path())
                        .withReadOnly(mount.scratch().isEmpty())
                        .build());
            }
            pod.addToInitContainers(container(sidecar, mounts, ids)).withShareProcessNamespace(ids.isPresent());
        }
    }

    private static Container container(Sidecar sidecar, List<VolumeMount> mounts, Optional<PodIds> ids) {
        ContainerBuilder container = PodParts.sidecar(sidecar.name(), sidecar.image(), sidecar.cpu(), sidecar.memory())
                .withCommand(sidecar.command())
                .withArgs(sidecar.args())
                .withEnv(VARIABLES)
                .withVolumeMounts(mounts);
        sidecar.env().forEach(variable -> container.addToEnv(PodParts.variable(variable.name(), variable.value())));
        sidecar.ports().forEach(port -> container.addToPorts(PodParts.port(port.name(), port.number())));
        ids.ifPresent(server -> container
                .editSecurityContext()
                .withRunAsUser(server.runAsUser() == USER ? USER - 1 : USER)
                .endSecurityContext());
        return container.build();
    }

    /** ConfigMaps and Secrets are optional, because the kubelet starts no container of a pod while one of its volumes is missing. */
    private static Volume volume(String name, Sidecar.Mount mount) {
        if (mount.configMap().isPresent()) {
            return PodParts.volume(name)
                    .withNewConfigMap()
                    .withName(mount.configMap().get())
                    .withOptional(true)
                    .endConfigMap()
                    .build();
        }
        if (mount.secret().isPresent()) {
            return PodParts.volume(name)
                    .withSecret(PodParts.secret(mount.secret().get())
                            .withOptional(true)
                            .build())
                    .build();
        }
        // A full folder in memory refuses writes. For a full folder on disk, the kubelet would evict the pod.
        return PodParts.folderInMemory(name, mount.scratch().orElseThrow());
    }
}
