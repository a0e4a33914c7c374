package com.gomomento.valkey.operator.core.access;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The result of parsing a set of {@link TlsFiles}. It depends neither on the time nor on the cluster. */
public sealed interface Examination {
    /** No server can use the files. {@code fault} is a clause that names the file, and quotes nothing of the key. */
    record Faulty(String fault) implements Examination {}

    /**
     * Key, certificate and CA fit together.
     *
     * @param files the same files in a format that every server reads
     * @param serial of the server's certificate, in hex
     * @param names its DNS names, in lower case
     * @param chain from the server's certificate to its root
     * @param authorities all certificates of {@code ca.crt}
     * @param serverOnly names the link of the chain that lacks the extended key usage clientAuth, if one does
     */
    record Sound(
            TlsFiles files,
            String serial,
            List<String> names,
            List<Certificate> chain,
            List<Certificate> authorities,
            Optional<String> serverOnly)
            implements Examination {

        /** Returns these files with only the {@link #issuers} as their CAs. */
        Sound withIssuersOnly() {
            String text = issuers().stream().map(Certificate::pem).collect(Collectors.joining());
            return new Sound(
                    new TlsFiles(files.certificate(), files.key(), text), serial, names, chain, issuers(), serverOnly);
        }

        /** Returns what a peer must have in its {@code ca.crt} to accept this certificate. */
        public List<Certificate> issuers() {
            return chain.stream().filter(authorities::contains).toList();
        }

        /** True if the whole chain is valid at this time. */
        public boolean validAt(Instant now) {
            return chain.stream().allMatch(certificate -> certificate.validAt(now));
        }
    }

    /** One certificate as PEM, with the first and the last moment at which it is valid. */
    record Certificate(String pem, Instant notBefore, Instant notAfter) {
        /** True if it is valid at this time. */
        public boolean validAt(Instant now) {
            return !now.isBefore(notBefore) && !now.isAfter(notAfter);
        }
    }
}
