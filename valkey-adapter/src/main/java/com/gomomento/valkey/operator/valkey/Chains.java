package com.gomomento.valkey.operator.valkey;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the way from a certificate to its root. */
final class Chains {
    private static final Integer DNS_NAME = 2;

    private Chains() {}

    /**
     * Returns the chain from the first of {@code shown} to a root among {@code authorities}, if it is or was or will be valid at some
     * time. The root must have signed itself, because servers accept no other.
     */
    static Optional<List<X509Certificate>> build(List<X509Certificate> shown, List<X509Certificate> authorities) {
        List<X509Certificate> all =
                Stream.concat(shown.stream(), authorities.stream()).toList();
        // A root may have been renewed with the same key, and stand beside its old self.
        return authorities.stream()
                .filter(root -> isRoot(root)
                        && all.stream()
                                .anyMatch(
                                        other -> other.getIssuerX500Principal().equals(root.getSubjectX500Principal())
                                                && (!other.equals(root) || shown.contains(root))))
                .sorted(Comparator.comparing(X509Certificate::getNotAfter).reversed())
                .flatMap(root -> all.stream()
                        .map(X509Certificate::getNotBefore)
                        .distinct()
                        .sorted(Comparator.reverseOrder())
                        .flatMap(time -> build(all, root, time).stream()))
                .findFirst();
    }

    private static Optional<List<X509Certificate>> build(List<X509Certificate> all, X509Certificate root, Date time) {
        try {
            X509CertSelector own = new X509CertSelector();
            own.setCertificate(all.getFirst());
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(Set.of(new TrustAnchor(root, null)), own);
            parameters.setRevocationEnabled(false);
            parameters.setDate(time);
            parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(all)));
            return Optional.of(Stream.concat(
                            CertPathBuilder.getInstance("PKIX")
                                    .build(parameters)
                                    .getCertPath()
                                    .getCertificates()
                                    .stream()
                                    .map(X509Certificate.class::cast),
                            Stream.of(root))
                    .distinct()
                    .toList());
        } catch (GeneralSecurityException e) {
            return Optional.empty();
        }
    }

    static boolean isRoot(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }

    /** Returns the DNS names that a certificate covers, in lower case. */
    static List<String> names(X509Certificate certificate) throws CertificateException {
        return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                .flatMap(Collection::stream)
                .filter(name -> DNS_NAME.equals(name.getFirst()))
                .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT))
                .toList();
    }
}
