package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds the container of an exporter. It is a sidecar in Kubernetes' sense, so the kubelet restarts it, and never the server. */
final class ExporterContainer {
    private static final int PORT = 9121;
    private static final String LOGIN_VOLUME = "exporter-login";
    private static final String LOGIN_DIR = "/etc/valkey/exporter";

    private ExporterContainer() {}

    /**
     * Adds the exporter to the spec of a pod.
     *
     * @param logsIn whether the Secret with its password file exists
     */
    static void addTo(Map<String, Object> pod, ClusterSpec spec, Exporter exporter, boolean logsIn) {
        Optional<Exporter.Login> login = exporter.login().filter(_ -> logsIn);
        pod.put("initContainers", List.of(container(exporter, spec, login)));
        if (spec.endpoint().tls().isPresent()) {
            pod.put("hostAliases", List.of(Map.of("ip", "127.0.0.1", "hostnames", List.of(localName(spec)))));
        }
        if (login.isPresent()) {
            List<Object> volumes = new ArrayList<>((List<?>) pod.getOrDefault("volumes", List.of()));
            volumes.add(PodTemplate.secretVolume(LOGIN_VOLUME, Names.exporterLogin(spec.key())));
            pod.put("volumes", volumes);
        }
    }

    /** Returns where an exporter finds its server. It is the same in all pods, so that they can share one password file. */
    static String address(ClusterSpec spec) {
        return (spec.endpoint().tls().isPresent() ? "rediss://" + localName(spec) : "redis://localhost") + ":"
                + ServerConfig.CLIENT_PORT;
    }

    /** A name for the pod itself that the wildcard of the cluster's certificate covers. */
    private static String localName(ClusterSpec spec) {
        return "localhost." + spec.endpointHost();
    }

    private static Map<String, Object> container(Exporter exporter, ClusterSpec spec, Optional<Exporter.Login> login) {
        Map<String, Object> container = new TreeMap<>();
        container.put("name", "exporter");
        container.put("image", exporter.image());
        container.put("imagePullPolicy", "IfNotPresent");
        container.put("restartPolicy", "Always");
        container.put("env", environment(spec, login));
        container.put("ports", List.of(Map.of("name", "metrics", "containerPort", PORT)));
        // The server waits for this probe. So an exporter that can't run stops a rolling update at its first pod.
        container.put(
                "startupProbe", Map.of("tcpSocket", Map.of("port", PORT), "periodSeconds", 1, "failureThreshold", 30));
        container.put("resources", PodTemplate.resources(exporter.cpu(), exporter.memory()));
        container.put("securityContext", PodTemplate.containerSecurity());
        List<Map<String, Object>> mounts = new ArrayList<>();
        spec.endpoint().tls().ifPresent(_ -> mounts.add(PodTemplate.TLS_MOUNT));
        login.ifPresent(_ -> mounts.add(Map.of("name", LOGIN_VOLUME, "mountPath", LOGIN_DIR, "readOnly", true)));
        container.put("volumeMounts", mounts);
        return container;
    }

    private static List<Map<String, Object>> environment(ClusterSpec spec, Optional<Exporter.Login> login) {
        Optional<Tls> tls = spec.endpoint().tls();
        List<Map<String, Object>> variables = new ArrayList<>(List.of(
                variable("REDIS_ADDR", address(spec)),
                // Otherwise a caller could name any server there, and the exporter would send it the password.
                variable("REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT", "true")));
        tls.ifPresent(_ -> variables.add(variable("REDIS_EXPORTER_TLS_CA_CERT_FILE", TlsFiles.DIR + "/ca.crt")));
        if (tls.filter(asked -> asked.clientAuth() == Tls.ClientAuth.REQUIRED).isPresent()) {
            variables.add(variable("REDIS_EXPORTER_TLS_CLIENT_CERT_FILE", TlsFiles.DIR + "/tls.crt"));
            variables.add(variable("REDIS_EXPORTER_TLS_CLIENT_KEY_FILE", TlsFiles.DIR + "/tls.key"));
        }
        login.ifPresent(user -> {
            variables.add(variable("REDIS_USER", user.username()));
            variables.add(variable("REDIS_PASSWORD_FILE", LOGIN_DIR + "/" + ExporterLogin.FILE));
        });
        return variables;
    }

    /** The kubelet would read a single dollar sign as the start of another variable. */
    private static Map<String, Object> variable(String name, String value) {
        return Map.of("name", name, "value", value.replace("$", "$$"));
    }
}
