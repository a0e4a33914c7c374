package com.gomomento.valkey.operator.harness.scenario;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;

/** The certificate that the servers of a cluster show to a new client. */
public final class ServedCertificate {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    private ServedCertificate() {}

    /** Waits until each pod shows this certificate and the cluster has settled. No handshake may fail meanwhile. */
    public static void await(Scenario scenario, ValkeyClusterHandle cluster, TlsFiles files, String authorities) {
        String domain = cluster.name() + "." + scenario.namespace() + ".svc.cluster.local";
        for (String pod : cluster.podNames()) {
            Patience.until(LIMIT, pod + " to show the new certificate", () -> {
                try (RespConnection fresh = RespConnection.open(
                        pod + "." + domain, Door.OPEN.over(Authority.trusting(authorities)), LIMIT)) {
                    return fresh.certificate()
                            .equals(Authority.read(files.certificate()).getFirst());
                } catch (IOException | GeneralSecurityException e) {
                    throw new AssertionError("a handshake failed during the renewal", e);
                }
            });
        }
        scenario.check(cluster).settled(LIMIT);
    }
}
