package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.access.ExporterLogins;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.model.ClusterSpec;
import com.gomomento.valkey.operator.core.model.Exporter;
import com.gomomento.valkey.operator.core.observe.AclFile;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HTTPGetActionBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import java.util.ArrayList;
import java.util.List;

/** Builds the container of an exporter. It is a sidecar in Kubernetes' sense, so the kubelet restarts it, and never the server. */
final class ExporterContainer {
    static final int PORT = 9121;
    private static final String LOGIN_VOLUME = "exporter-login";
    private static final String LOGIN_DIR = "/etc/valkey/exporter";

    /**
     * The exporter reads its password file again only when this path is called. The kubelet can do that whatever the NetworkPolicies
     * allow. The probe never restarts the exporter, because its pod would not be Ready meanwhile.
     */
    private static final Probe RELOAD = new ProbeBuilder()
            .withHttpGet(new HTTPGetActionBuilder()
                    .withPath("/-/reload")
                    .withNewPort(PORT)
                    .build())
            .withPeriodSeconds(5)
            .withTimeoutSeconds(5)
            .withFailureThreshold(Integer.MAX_VALUE)
            .build();

    private ExporterContainer() {}

    /**
     * Adds the exporter to the spec of a pod.
     *
     * @param logsIn whether the Secret that pods mount has its password file
     */
    static void addTo(PodSpecBuilder pod, ClusterSpec spec, Exporter exporter, boolean logsIn) {
        ContainerBuilder container = PodParts.sidecar("exporter", exporter.image(), exporter.cpu(), exporter.memory())
                .withEnv(environment(exporter, spec, logsIn))
                .withPorts(PodParts.port("metrics", PORT))
                // The server waits for this probe. So an exporter that can't run stops a rolling update at its first
                // pod.
                .withStartupProbe(PodParts.tcpProbe(PORT)
                        .withPeriodSeconds(1)
                        .withFailureThreshold(30)
                        .build());
        if (spec.endpoint().tls().isPresent()) {
            String localName = ExporterLogins.localName(spec.endpoint(), spec.key());
            pod.addNewHostAlias().withIp("127.0.0.1").withHostnames(localName).endHostAlias();
            container.addToVolumeMounts(PodTemplate.TLS_MOUNT);
        }
        if (logsIn) {
            pod.addToVolumes(PodParts.secretVolume(LOGIN_VOLUME, Names.access(spec.key()), AclFile.EXPORTER_PASSWORDS));
            container
                    .addToVolumeMounts(PodParts.readOnly(LOGIN_VOLUME, LOGIN_DIR))
                    .withLivenessProbe(RELOAD);
        }
        pod.addToInitContainers(container.build());
    }

    private static List<EnvVar> environment(Exporter exporter, ClusterSpec spec, boolean logsIn) {
        List<EnvVar> variables = new ArrayList<>(List.of(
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
    private static EnvVar variable(String name, String value) {
        return PodParts.variable(name, value.replace("$", "$$"));
    }
}
