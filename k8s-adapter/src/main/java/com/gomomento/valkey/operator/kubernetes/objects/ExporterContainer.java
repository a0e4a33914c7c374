package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.access.ExporterLogins;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.observe.AclFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds the container of an exporter. It is a sidecar in Kubernetes' sense, so the kubelet restarts it, and never the server. */
final class ExporterContainer {
    static final int PORT = 9121;
    private static final String LOGIN_VOLUME = "exporter-login";
    private static final String LOGIN_DIR = "/etc/valkey/exporter";

    /**
     * The exporter reads its password file again only when this path is called. The kubelet can do that whatever the NetworkPolicies
     * allow. The probe never restarts the exporter, because its pod would not be Ready meanwhile.
     */
    private static final Map<String, Object> RELOAD = Map.of(
            "httpGet",
            Map.of("path", "/-/reload", "port", PORT),
            "periodSeconds",
            5,
            "timeoutSeconds",
            5,
            "failureThreshold",
            Integer.MAX_VALUE);

    private ExporterContainer() {}

    /**
     * Adds the exporter to the spec of a pod.
     *
     * @param logsIn whether the Secret that pods mount has its password file
     */
    static void addTo(Map<String, Object> pod, ClusterSpec spec, Exporter exporter, boolean logsIn) {
        pod.put("initContainers", List.of(container(exporter, spec, logsIn)));
        if (spec.endpoint().tls().isPresent()) {
            String localName = ExporterLogins.localName(spec.endpoint(), spec.key());
            pod.put("hostAliases", List.of(Map.of("ip", "127.0.0.1", "hostnames", List.of(localName))));
        }
        if (logsIn) {
            List<Object> volumes = new ArrayList<>((List<?>) pod.getOrDefault("volumes", List.of()));
            String secret = Names.access(spec.key()).name();
            volumes.add(
                    Map.of("name", LOGIN_VOLUME, "secret", PodTemplate.secretKeys(secret, AclFile.EXPORTER_PASSWORDS)));
            pod.put("volumes", volumes);
        }
    }

    private static Map<String, Object> container(Exporter exporter, ClusterSpec spec, boolean logsIn) {
        Map<String, Object> container =
                PodTemplate.sidecar("exporter", exporter.image(), exporter.cpu(), exporter.memory());
        container.put("env", environment(exporter, spec, logsIn));
        container.put("ports", List.of(Map.of("name", "metrics", "containerPort", PORT)));
        // The server waits for this probe. So an exporter that can't run stops a rolling update at its first pod.
        container.put(
                "startupProbe", Map.of("tcpSocket", Map.of("port", PORT), "periodSeconds", 1, "failureThreshold", 30));
        List<Map<String, Object>> mounts = new ArrayList<>();
        spec.endpoint().tls().ifPresent(_ -> mounts.add(PodTemplate.TLS_MOUNT));
        if (logsIn) {
            mounts.add(PodTemplate.readOnly(LOGIN_VOLUME, LOGIN_DIR));
            container.put("livenessProbe", RELOAD);
        }
        container.put("volumeMounts", mounts);
        return container;
    }

    private static List<Map<String, Object>> environment(Exporter exporter, ClusterSpec spec, boolean logsIn) {
        List<Map<String, Object>> variables = new ArrayList<>(List.of(
                variable("REDIS_ADDR", ExporterLogins.address(spec.endpoint(), spec.key())),
                // Otherwise a caller of /scrape could name any server, and the exporter would send it the password.
                variable("REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT", "true")));
        if (spec.endpoint().tls().isPresent()) {
            // The exporter reads these for each scrape. It always has a certificate, because clientAuth changes while
            // pods run.
            variables.add(variable("REDIS_EXPORTER_TLS_CA_CERT_FILE", TlsFiles.DIR + "/ca.crt"));
            variables.add(variable("REDIS_EXPORTER_TLS_CLIENT_CERT_FILE", TlsFiles.DIR + "/tls.crt"));
            variables.add(variable("REDIS_EXPORTER_TLS_CLIENT_KEY_FILE", TlsFiles.DIR + "/tls.key"));
        }
        if (logsIn) {
            variables.add(variable("REDIS_USER", ExporterLogins.username(exporter)));
            variables.add(variable("REDIS_PASSWORD_FILE", LOGIN_DIR + "/" + AclFile.EXPORTER_PASSWORDS));
            // Otherwise each probe would write a line.
            variables.add(variable("REDIS_EXPORTER_LOG_LEVEL", "WARN"));
        }
        return variables;
    }

    /** The kubelet would read a single dollar sign as the start of another variable. */
    private static Map<String, Object> variable(String name, String value) {
        return Map.of("name", name, "value", value.replace("$", "$$"));
    }
}
