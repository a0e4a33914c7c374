package com.gomomento.valkey.operator.valkey.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;

/** Explains why no chain leads from a certificate to a root CA, and what the user can do. */
final class ChainFault {
    private static final int LONGEST_TEXT = 120;
    private static final int MOST_NAMESAKES = 8;

    private ChainFault() {}

    /** Call it only if {@link Chains#build} has found nothing. */
    static String of(List<X509Certificate> shown, List<X509Certificate> authorities) {
        List<List<X509Certificate>> found = Chains.search(shown, authorities);
        return "tls.crt does not lead to a root CA in ca.crt: "
                + found.stream()
                        .filter(chain -> Chains.isWhole(chain, authorities))
                        .findFirst()
                        .map(ChainFault::ofWhole)
                        .orElseGet(() -> ofEnd(found.getLast(), shown, authorities));
    }

    private static String ofWhole(List<X509Certificate> chain) {
        if (Chains.begin(chain).isAfter(Chains.end(chain))) {
            return "a certificate of the chain ends at " + Chains.end(chain)
                    + ", before another begins; put the renewed intermediate CA into tls.crt";
        }
        Optional<GeneralSecurityException> objection = Chains.objection(chain);
        if (objection.orElse(null) instanceof CertPathValidatorException refusal
                && refusal.getReason() == PKIXReason.INVALID_NAME) {
            return "the name constraints of a CA forbid a name of the certificate; use a CA that may issue all its names";
        }
        return "the chain breaks a rule of X.509 ("
                + printable(objection.map(Exception::getMessage).orElse("")) + "); have it issued anew";
    }

    private static String ofEnd(
            List<X509Certificate> chain, List<X509Certificate> shown, List<X509Certificate> authorities) {
        X509Certificate last = chain.getLast();
        String issuer = quote(last.getIssuerX500Principal());
        if (Chains.isRoot(last)) {
            return "its root " + issuer + " is only in tls.crt; add that certificate to ca.crt";
        }
        List<X509Certificate> namesakes = Stream.concat(shown.stream(), authorities.stream())
                .filter(other ->
                        other.getSubjectX500Principal().equals(last.getIssuerX500Principal()) && !chain.contains(other))
                .toList();
        if (namesakes.size() > MOST_NAMESAKES || namesakes.stream().anyMatch(other -> Chains.hasSigned(other, last))) {
            return "the search ends at " + issuer
                    + "; allowed are 5 intermediate CAs, few CAs of one name, and 256 bytes of policy mappings";
        }
        if (!namesakes.isEmpty()) {
            return "the CA " + issuer
                    + " has another key than the one that has signed; add the CA with that key to ca.crt, or renew the certificate";
        }
        if (chain.size() > 1 && authorities.contains(last)) {
            return "ca.crt has the intermediate CA " + quote(last.getSubjectX500Principal()) + " but not its issuer "
                    + issuer
                    + ", and Valkey needs the root; add the root to ca.crt, or name it in spec.tls.caSecretRef or spec.tls.caConfigMapRef";
        }
        return "neither has the CA " + issuer
                + "; put the root into ca.crt, and intermediate CAs after the certificate in tls.crt";
    }

    private static String quote(X500Principal name) {
        return "\"" + printable(name.getName()) + "\"";
    }

    private static String printable(String text) {
        String plain = text.replaceAll("[^ -~]", "?");
        return plain.length() > LONGEST_TEXT ? plain.substring(0, LONGEST_TEXT) + "..." : plain;
    }
}
