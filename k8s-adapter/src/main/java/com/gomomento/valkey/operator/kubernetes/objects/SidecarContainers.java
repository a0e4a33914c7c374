package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.model.PodIds;
import com.gomomento.valkey.operator.core.model.Sidecar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds the containers for the sidecars of a ValkeyConfig. As with the exporter, the kubelet restarts them, and stops them once the server has ended. */
final class SidecarContainers {

    /** A process of the server's user could open the server's files through {@code /proc}, so sidecars have another user. */
    private static final int USER = 65532;

    private static final List<Map<String, Object>> VARIABLES = List.of(
            CopyGuard.variable("POD_NAME", "metadata.name"),
            CopyGuard.variable("POD_NAMESPACE", "metadata.namespace"),
            CopyGuard.variable("POD_IP", "status.podIP"));

    private SidecarContainers() {}

    /**
     * Adds sidecars to the spec of a pod. They have no probes, because the server starts after them, and a proxy may listen only once the server does.
     *
     * @param ids those of the server. If they are empty, the platform gives all containers the same user, so they must not see each other's processes
     */
    static void addTo(Map<String, Object> pod, List<Sidecar> sidecars, Optional<PodIds> ids) {
        if (sidecars.isEmpty()) {
            return;
        }
        List<Object> containers = new ArrayList<>((List<?>) pod.getOrDefault("initContainers", List.of()));
        List<Object> volumes = new ArrayList<>((List<?>) pod.getOrDefault("volumes", List.of()));
        for (Sidecar sidecar : sidecars) {
            List<Map<String, Object>> mounts = new ArrayList<>();
            for (Sidecar.Mount mount : sidecar.mounts()) {
                String name = "sidecar-" + sidecar.name() + "-" + mounts.size();
                volumes.add(volume(name, mount));
                mounts.add(Map.of(
                        "name",
                        name,
                        "mountPath",
                        mount.path(),
                        "readOnly",
                        mount.scratch().isEmpty()));
            }
            containers.add(container(sidecar, mounts, ids));
        }
        pod.put("initContainers", containers);
        pod.put("volumes", volumes);
        pod.put("shareProcessNamespace", ids.isPresent());
    }

    private static Map<String, Object> container(
            Sidecar sidecar, List<Map<String, Object>> mounts, Optional<PodIds> ids) {
        Map<String, Object> container =
                PodTemplate.sidecar(sidecar.name(), sidecar.image(), sidecar.cpu(), sidecar.memory());
        container.put("command", sidecar.command());
        container.put("args", sidecar.args());
        List<Map<String, Object>> variables = new ArrayList<>(VARIABLES);
        sidecar.env().forEach(variable -> variables.add(Map.of("name", variable.name(), "value", variable.value())));
        container.put("env", variables);
        container.put(
                "ports",
                sidecar.ports().stream()
                        .map(port -> Map.of("name", port.name(), "containerPort", port.number()))
                        .toList());
        container.put("volumeMounts", mounts);
        if (ids.isPresent()) {
            Map<String, Object> security = new TreeMap<>(PodTemplate.containerSecurity());
            security.put("runAsUser", ids.get().runAsUser() == USER ? USER - 1 : USER);
            container.put("securityContext", security);
        }
        return container;
    }

    /** ConfigMaps and Secrets are optional, because the kubelet starts no container of a pod while one of its volumes is missing. */
    private static Map<String, Object> volume(String name, Sidecar.Mount mount) {
        if (mount.configMap().isPresent()) {
            return Map.of(
                    "name", name, "configMap", Map.of("name", mount.configMap().get(), "optional", true));
        }
        if (mount.secret().isPresent()) {
            return Map.of(
                    "name",
                    name,
                    "secret",
                    Map.of(
                            "secretName",
                            mount.secret().get(),
                            "optional",
                            true,
                            "defaultMode",
                            PodTemplate.READABLE_BY_GROUP));
        }
        // A full folder in memory refuses writes. For a full folder on disk, the kubelet would evict the pod.
        return Map.of(
                "name",
                name,
                "emptyDir",
                Map.of("medium", "Memory", "sizeLimit", mount.scratch().orElseThrow()));
    }
}
