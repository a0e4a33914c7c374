package com.gomomento.valkey.operator.core.access;

import com.gomomento.valkey.operator.core.declare.CaSource;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.Endpoint;
import com.gomomento.valkey.operator.core.model.ServiceName;
import com.gomomento.valkey.operator.core.model.Tls;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Validates the user's TLS Secret. Users' alerts match on the messages that v0.6 also has. */
public final class TlsSecret {
    /** The Secret that pods mount holds up to four copies of a file, and Kubernetes allows it 1 MiB. */
    private static final int LONGEST_FILE = 64 << 10;

    private static final String CA = "ca.crt";
    private static final int MOST_KEYS = 10;

    private TlsSecret() {}

    /**
     * Returns what is in the Secret of a cluster with TLS, or a whole sentence on why it can't be used now.
     *
     * @param examine reads certificates
     */
    public static Examination validate(
            ClusterDeclaration cluster, Catalog catalog, Function<TlsFiles, Examination> examine, Instant now) {
        String secretName = cluster.tlsSecret().orElseThrow();
        String name = "TLS Secret \"" + secretName + "\"";
        Catalog.Secret secret = catalog.secrets().get(secretName);
        if (secret == null) {
            return absent(name, secretName, cluster, catalog);
        }
        if (secret.data().isEmpty()) {
            return faulty(name + " has no data");
        }
        for (String key : List.of("tls.crt", "tls.key")) {
            int length = secret.data().getOrDefault(key, "").length();
            if (length == 0) {
                return faulty(name + " missing required key \"" + key + "\"");
            }
            if (length > LONGEST_FILE) {
                return faulty(name + ": " + tooLong(key, length, LONGEST_FILE));
            }
        }
        TlsFiles own = TlsFiles.of(secret.data(), "");
        if (cluster.caSource().isEmpty()) {
            return own.authorities().isEmpty()
                    ? faulty(
                            name + " missing required key \"" + CA
                                    + "\"; if its issuer writes none, name the root CA in spec.tls.caSecretRef or spec.tls.caConfigMapRef")
                    : judge(own, name, cluster, examine, now);
        }
        CaSource source = cluster.caSource().get();
        String holder = source.kind().word() + " \"" + source.name() + "\" of spec.tls."
                + source.kind().field();
        Catalog.Secret object = catalog.secrets().get(source.catalogName());
        if (object == null) {
            return absent(holder, source.catalogName(), cluster, catalog);
        }
        String authorities = object.data().getOrDefault(source.key(), "");
        if (authorities.isEmpty()) {
            return faulty(holder + " has no text under the key \"" + source.key() + "\"; its keys are "
                    + object.data().keySet().stream().limit(MOST_KEYS).toList());
        }
        return judge(
                new TlsFiles(own.certificate(), own.key(), authorities),
                name + ", with the key \"" + source.key() + "\" of "
                        + source.kind().word() + " \"" + source.name() + "\" as ca.crt",
                cluster,
                examine,
                now);
    }

    private static Examination absent(String words, String catalogName, ClusterDeclaration cluster, Catalog catalog) {
        return faulty(catalog.tenant()
                .unreadSecret(catalogName)
                .orElse(words + " not found in namespace \"" + cluster.key().namespace() + "\""));
    }

    private static String tooLong(String key, int length, int limit) {
        return key + " has " + length + " bytes, allowed is up to " + limit;
    }

    /** Checks the content of the files. {@code name} says in messages where they come from. */
    private static Examination judge(
            TlsFiles files,
            String name,
            ClusterDeclaration cluster,
            Function<TlsFiles, Examination> examine,
            Instant now) {
        if (files.authorities().length() > CaBundles.LONGEST_INPUT) {
            return faulty(name + ": " + tooLong(CA, files.authorities().length(), CaBundles.LONGEST_INPUT));
        }
        return switch (examine.apply(files)) {
            case Examination.Faulty(String fault) -> faulty(name + ": " + fault);
            case Examination.Sound sound ->
                unfit(sound, cluster, now)
                        .map(fault -> faulty(
                                "TLS cert in Secret \"" + cluster.tlsSecret().orElseThrow() + "\"" + fault))
                        .orElseGet(() -> forClientAuth(sound, name, cluster));
        };
    }

    /** Checks that the files suit {@code spec.tls.clientAuth}, and returns what servers get. The cluster bus always asks for a client certificate. */
    private static Examination forClientAuth(Examination.Sound sound, String name, ClusterDeclaration cluster) {
        boolean asksClients = cluster.tls().clientAuth() != Tls.ClientAuth.NONE;
        boolean standalone = cluster.reach().isStandalone();
        if (sound.serverOnly().isPresent() && (asksClients || !standalone)) {
            return faulty(
                    name + ": " + sound.serverOnly().get()
                            + " lacks the extended key usage clientAuth, with which the pods connect to each other; "
                            + (standalone ? "set spec.tls.clientAuth to none, or " : "")
                            + "add the usage 'client auth' at a private issuer, because public CAs and OpenShift's service CA don't grant it");
        }
        String authorities = sound.files().authorities();
        if (!asksClients) {
            return CaBundles.isLarge(authorities) ? sound.withIssuersOnly() : sound;
        }
        return authorities.length() > CaBundles.LONGEST_FOR_SERVERS
                ? faulty(name + ": " + tooLong(CA, authorities.length(), CaBundles.LONGEST_FOR_SERVERS)
                        + " unless spec.tls.clientAuth is none; keep only the CAs of the servers and their clients")
                : sound;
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
        for (String name : Stream.concat(Stream.of(cluster.host(), "*." + cluster.host()), furtherNames(cluster))
                .toList()) {
            if (!files.names().contains(name) && !files.names().contains("*" + name.substring(name.indexOf('.')))) {
                boolean looksPublic = name.endsWith(".local")
                        && files.names().stream().noneMatch(own -> own.endsWith(".local") || own.endsWith(".svc"));
                return Optional.of(" missing SAN \"" + name + "\""
                        + (looksPublic
                                ? "; add this DNS name at a private issuer, because public CAs issue no name that ends in .local"
                                : ""));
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
