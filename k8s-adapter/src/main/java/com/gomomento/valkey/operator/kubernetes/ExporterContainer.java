package com.gomomento.valkey.operator.kubernetes;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.core.plan.KubernetesAction.CreateMember;
import com.gomomento.valkey.operator.core.plan.ServerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Builds the container of an exporter. It is a sidecar in Kubernetes' sense, so the kubelet restarts it, and never the server. */
final class ExporterContainer {
    private static final int PORT = 9121;

    private ExporterContainer() {}

    static Map<String, Object> of(Exporter exporter, CreateMember member) {
        Map<String, Object> container = new TreeMap<>();
        container.put("name", "exporter");
        container.put("image", exporter.image());
        container.put("imagePullPolicy", "IfNotPresent");
        container.put("restartPolicy", "Always");
        container.put("env", environment(exporter, member));
        container.put("ports", List.of(Map.of("name", "metrics", "containerPort", PORT)));
        // The server waits for this probe. So an exporter that can't run stops a roll at its first pod.
        container.put(
                "startupProbe", Map.of("tcpSocket", Map.of("port", PORT), "periodSeconds", 1, "failureThreshold", 30));
        container.put("resources", PodTemplate.resources(exporter.cpu(), exporter.memory()));
        container.put("securityContext", PodTemplate.containerSecurity());

        member.spec().endpoint().tls().ifPresent(_ -> container.put("volumeMounts", List.of(PodTemplate.TLS_MOUNT)));
        return container;
    }

    private static List<Map<String, Object>> environment(Exporter exporter, CreateMember member) {
        Optional<Tls> tls = member.spec().endpoint().tls();
        String server = tls.isPresent()
                ? "rediss://" + member.name() + "." + member.spec().endpointHost()
                : "redis://localhost";
        List<Map<String, Object>> variables = new ArrayList<>(List.of(
                variable("REDIS_ADDR", server + ":" + ServerConfig.CLIENT_PORT),
                // Otherwise a caller could name any server there, and the exporter would send it the password.
                variable("REDIS_EXPORTER_DISABLE_SCRAPE_ENDPOINT", "true")));
        tls.ifPresent(_ -> variables.add(variable("REDIS_EXPORTER_TLS_CA_CERT_FILE", TlsFiles.DIR + "/ca.crt")));
        if (tls.filter(asked -> asked.clientAuth() == Tls.ClientAuth.REQUIRED).isPresent()) {
            variables.add(variable("REDIS_EXPORTER_TLS_CLIENT_CERT_FILE", TlsFiles.DIR + "/tls.crt"));
            variables.add(variable("REDIS_EXPORTER_TLS_CLIENT_KEY_FILE", TlsFiles.DIR + "/tls.key"));
        }
        exporter.login().ifPresent(login -> {
            variables.add(variable("REDIS_USER", login.username()));
            // Optional, because a missing Secret must not hold up the replacement of a dead server.
            variables.add(Map.of(
                    "name",
                    "REDIS_PASSWORD",
                    "valueFrom",
                    Map.of("secretKeyRef", Map.of("name", login.secret(), "key", login.key(), "optional", true))));
        });
        return variables;
    }

    /** The kubelet would read a single dollar sign as the start of another variable. */
    private static Map<String, Object> variable(String name, String value) {
        return Map.of("name", name, "value", value.replace("$", "$$"));
    }
}
