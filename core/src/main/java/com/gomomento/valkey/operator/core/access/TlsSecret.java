package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.ServiceName;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Validates the user's TLS Secret. Users' alerts match the sentences that v0.6 has, too. */
public final class TlsSecret {
    /** The Secret that pods mount holds up to four copies of a file, and Kubernetes allows it 1 MiB. */
    private static final int LONGEST_FILE = 64 << 10;

    private TlsSecret() {}

    /**
     * Returns what is in the Secret of a cluster with TLS, or a whole sentence on why it can't be used now.
     *
     * @param examine reads certificates
     */
    public static Examination validate(
            ClusterDeclaration cluster, Catalog catalog, Function<TlsFiles, Examination> examine, Instant now) {
        String quoted = "\"" + cluster.tlsSecret().orElseThrow() + "\"";
        String name = "TLS Secret " + quoted;
        Catalog.Secret secret = catalog.secrets().get(cluster.tlsSecret().orElseThrow());
        if (secret == null) {
            return faulty(catalog.tenant()
                    .unreadSecret(cluster.tlsSecret().orElseThrow())
                    .orElse(name + " not found in namespace \"" + cluster.key().namespace() + "\""));
        }
        if (secret.data().isEmpty()) {
            return faulty(name + " has no data");
        }
        for (String key : TlsFiles.KEYS) {
            int length = secret.data().getOrDefault(key, "").length();
            if (length == 0) {
                return faulty(name + " missing required key \"" + key + "\"");
            }
            if (length > LONGEST_FILE) {
                return faulty(name + ": " + key + " has " + length + " bytes, allowed is up to " + LONGEST_FILE);
            }
        }
        return switch (examine.apply(TlsFiles.of(secret.data(), ""))) {
            case Examination.Faulty(String fault) -> faulty(name + ": " + fault);
            case Examination.Sound sound ->
                unfit(sound, cluster, now)
                        .map(fault -> faulty("TLS cert in Secret " + quoted + fault))
                        .orElse(sound);
        };
    }

    /** Returns the names under which clients reach the servers, apart from those of the headless Service. */
    private static Stream<String> furtherNames(ClusterDeclaration cluster) {
        Endpoint endpoint = cluster.endpoint(Optional.empty());
        return cluster.reach().isStandalone()
                ? Stream.of(ServiceName.PRIMARY, ServiceName.REPLICAS)
                        .map(service -> endpoint.host(cluster.key(), service))
                : cluster.reach().external().map(external -> "*." + external.domain()).stream();
    }

    private static Optional<String> unfit(Examination.Sound files, ClusterDeclaration cluster, Instant now) {
        Stream<String> uncovered =
                furtherNames(cluster).filter(name -> !files.names().contains("*" + name.substring(name.indexOf('.'))));
        for (String name : Stream.concat(Stream.of(cluster.host(), "*." + cluster.host()), uncovered)
                .toList()) {
            if (!files.names().contains(name)) {
                return Optional.of(" missing SAN \"" + name + "\"");
            }
        }
        for (Examination.Certificate certificate : files.chain()) {
            String whose = certificate.equals(files.chain().getFirst()) ? "" : " has a CA that";
            if (now.isAfter(certificate.notAfter())) {
                return Optional.of(
                        whose + " expired at " + certificate.notAfter() + "; put a renewed one into the Secret");
            }
            if (now.isBefore(certificate.notBefore())) {
                return Optional.of(whose + " is not valid before " + certificate.notBefore());
            }
        }
        return Optional.empty();
    }

    private static Examination faulty(String fault) {
        return new Examination.Faulty(fault);
    }
}
