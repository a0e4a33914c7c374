package com.gomomento.valkey.operator.valkey.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the chain from a certificate to its root CA. The JDK only validates the chain, because its own search has no limit, and a tenant can list
 * many CAs of one name.
 */
final class Chains {
    private static final Integer DNS_NAME = 2;

    /** How many signatures a search checks. Real chains need fewer than ten. */
    private static final int MOST_SIGNATURES = 100;

    /** How many of the chains that were found are checked in full. */
    private static final int MOST_CHAINS = 8;

    /** A certificate, five intermediate CAs and the root. */
    private static final int LONGEST_CHAIN = 7;

    private static final String NAME_CONSTRAINTS = "2.5.29.30";
    private static final String POLICY_MAPPINGS = "2.5.29.33";

    /** The limit is in bytes, for one CA. The JDK needs memory for every path through the policy mappings of all CAs of a chain. */
    private static final int LONGEST_MAPPINGS = 256;

    private Chains() {}

    /**
     * Returns the chain from the first of {@code shown} to a root among {@code authorities}, if it is or was or will be valid at some
     * time. The root must have signed itself, because servers accept no other.
     */
    static Optional<List<X509Certificate>> build(List<X509Certificate> shown, List<X509Certificate> authorities) {
        // A CA may have been renewed with the same key, and be listed beside its old certificate. The renewed one wins.
        Comparator<List<X509Certificate>> byRenewal = Comparator.comparing(
                        (List<X509Certificate> chain) -> expiry(chain.getLast()))
                .thenComparing(Chains::end);
        return search(shown, authorities).stream()
                .filter(chain -> isWhole(chain, authorities) && !begin(chain).isAfter(end(chain)))
                .sorted(byRenewal.reversed())
                .limit(MOST_CHAINS)
                .filter(chain -> objection(chain).isEmpty())
                .findFirst();
    }

    static boolean isWhole(List<X509Certificate> chain, List<X509Certificate> authorities) {
        return authorities.contains(chain.getLast()) && isRoot(chain.getLast());
    }

    /** Returns the chains and beginnings of chains whose names and signatures fit, the shortest first. */
    static List<List<X509Certificate>> search(List<X509Certificate> shown, List<X509Certificate> authorities) {
        List<X509Certificate> issuers = Stream.concat(shown.stream(), authorities.stream())
                .filter(Chains::hasFewMappings)
                .distinct()
                .sorted(Comparator.comparing(Chains::expiry).reversed())
                .toList();
        List<List<X509Certificate>> found = new ArrayList<>();
        Queue<List<X509Certificate>> open = new ArrayDeque<>(List.of(List.of(shown.getFirst())));
        int signatures = 0;
        while (!open.isEmpty()) {
            List<X509Certificate> chain = open.remove();
            X509Certificate last = chain.getLast();
            found.add(chain);
            if (isWhole(chain, authorities)) {
                continue;
            }
            for (X509Certificate issuer : issuers) {
                boolean fits = chain.size() < LONGEST_CHAIN
                        && issuer.getSubjectX500Principal().equals(last.getIssuerX500Principal())
                        && !chain.contains(issuer);
                if (fits && signatures++ < MOST_SIGNATURES && hasSigned(issuer, last)) {
                    open.add(Stream.concat(chain.stream(), Stream.of(issuer)).toList());
                }
            }
        }
        return found;
    }

    private static boolean hasFewMappings(X509Certificate certificate) {
        byte[] mappings = certificate.getExtensionValue(POLICY_MAPPINGS);
        return mappings == null || mappings.length <= LONGEST_MAPPINGS;
    }

    static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Returns which rule of X.509 a whole chain breaks. */
    static Optional<GeneralSecurityException> objection(List<X509Certificate> chain) {
        X509Certificate root = chain.getLast();
        Instant rootBegin = root.getNotBefore().toInstant();
        Instant allValid = rootBegin.isAfter(begin(chain)) ? rootBegin : begin(chain);
        // Servers obey the constraints of a root. The JDK does only if the root is a link of the path, too.
        boolean withRoot = chain.size() > 1
                && (root.getExtensionValue(NAME_CONSTRAINTS) != null
                        || (root.getBasicConstraints() >= 0 && root.getBasicConstraints() < chain.size() - 2))
                && !allValid.isAfter(end(chain))
                && !allValid.isAfter(expiry(root));
        try {
            PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(root, null)));
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(withRoot ? allValid : begin(chain)));
            CertPathValidator.getInstance("PKIX")
                    .validate(
                            CertificateFactory.getInstance("X.509")
                                    .generateCertPath(withRoot ? chain : belowRoot(chain)),
                            parameters);
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            return Optional.of(e);
        }
    }

    private static List<X509Certificate> belowRoot(List<X509Certificate> chain) {
        return chain.subList(0, chain.size() - 1);
    }

    /** Returns from when all certificates below the root are valid. */
    static Instant begin(List<X509Certificate> chain) {
        return belowRoot(chain).stream()
                .map(link -> link.getNotBefore().toInstant())
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
    }

    /** Returns until when all certificates below the root are valid. */
    static Instant end(List<X509Certificate> chain) {
        return belowRoot(chain).stream()
                .map(Chains::expiry)
                .min(Comparator.naturalOrder())
                .orElse(Instant.MAX);
    }

    private static Instant expiry(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    /** Checks the signature as well as the name, because a CA that has changed its key signs its old key with the new one. */
    static boolean isRoot(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())
                && hasSigned(certificate, certificate);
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
