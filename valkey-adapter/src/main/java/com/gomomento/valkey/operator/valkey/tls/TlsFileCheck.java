package com.gomomento.valkey.operator.valkey.tls;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PSSParameterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds in TLS files what would keep a server from starting, or its peers from accepting it. */
public final class TlsFileCheck {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final int DIGITAL_SIGNATURE = 0;
    private static final int CERTIFICATE_SIGNING = 5;
    private static final int LEAST_RSA_BITS = 2048;
    private static final Map<String, String> SIGNATURES =
            Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");
    private static final String STRONG_HASH = "SHA-?(256|384|512)";

    /** Java takes ten certificates in a handshake, and messages of 32 KiB. */
    private static final int MOST_SHOWN = 10;

    private static final int LONGEST_SHOWN = 30_000;

    private static final String NETSCAPE_TYPE = "2.16.840.1.113730.1.1";
    private static final int NETSCAPE_CLIENT_AND_SERVER = 0xc0;

    private TlsFileCheck() {}

    public static Examination examine(TlsFiles files) {
        try {
            List<X509Certificate> shown = certificates("tls.crt", files.certificate(), false);
            List<X509Certificate> authorities = certificates("ca.crt", files.authorities(), true);
            X509Certificate own = shown.getFirst();
            checkStrength("tls.crt", shown);
            PrivateKey key = key(files.key(), own.getPublicKey());
            List<X509Certificate> chain = Chains.build(shown, authorities)
                    .orElseThrow(() -> new CertificateException(ChainFault.of(shown, authorities)));
            checkStrength("ca.crt", chain);
            checkUsage(chain);
            // A CA's old cross-certificate helps no client any more, and the cluster would count as expired.
            List<X509Certificate> kept = shown.stream()
                    .filter(link -> chain.contains(link)
                            || link.getNotAfter()
                                    .toInstant()
                                    .isAfter(own.getNotBefore().toInstant()))
                    .toList();
            // A server completes a lone certificate with its CAs.
            checkSize(kept.size() == 1 ? chain : kept);
            return new Examination.Sound(
                    new TlsFiles(text(kept), Pem.write(Pem.KEY, key.getEncoded()), text(authorities)),
                    own.getSerialNumber().toString(16),
                    Chains.names(own),
                    facts(chain),
                    facts(authorities),
                    lacking(chain, CLIENT_AUTH));
        } catch (CertificateException e) {
            return new Examination.Faulty(String.valueOf(e.getMessage()));
        }
    }

    /** In a {@code bundle}, a root that Java refuses is left out. A damaged root is an error, because clients may depend on it. */
    private static List<X509Certificate> certificates(String file, String text, boolean bundle)
            throws CertificateException {
        require(Pem.has(text, ""), file + " is not valid PEM");
        List<String> oddities = new ArrayList<>();
        List<X509Certificate> certificates;
        try {
            certificates = Pem.certificates(
                    text, fault -> oddity(fault).map(oddities::add).isPresent() && bundle);
        } catch (CertificateException e) {
            throw new CertificateException(file + oddity(e).orElse(" is not a valid X.509 certificate"), e);
        }
        require(
                !certificates.isEmpty() || !text.contains("BEGIN TRUSTED"),
                file + " has only OpenSSL's TRUSTED CERTIFICATE blocks, allowed are CERTIFICATE blocks");
        require(
                !certificates.isEmpty(),
                file + oddities.stream().findFirst().orElse(" is not a valid X.509 certificate"));
        return certificates;
    }

    /** Explains a certificate that OpenSSL reads and Java does not. Only the exception's message tells these cases apart. */
    private static Optional<String> oddity(CertificateException fault) {
        String words = String.valueOf(fault.getMessage());
        if (words.contains("Empty issuer DN") || words.contains("subject field is empty")) {
            return Optional.of(
                    " has a certificate with an empty issuer or subject, which Java refuses; give it and its CA a commonName");
        }
        if (words.contains("named ECParameters") || words.contains("named curve") || words.contains("Invalid EC key")) {
            return Optional.of(
                    " has an EC key in an unusual form, allowed is an uncompressed point on a curve that is named P-256, P-384 or P-521");
        }
        return Optional.empty();
    }

    private static void checkSize(List<X509Certificate> shown) throws CertificateException {
        int bytes = 0;
        for (X509Certificate certificate : shown) {
            bytes += certificate.getEncoded().length;
        }
        require(
                shown.size() <= MOST_SHOWN && bytes <= LONGEST_SHOWN,
                "tls.crt makes a handshake with " + shown.size() + " certificates and " + bytes + " bytes, allowed are "
                        + MOST_SHOWN + " and " + LONGEST_SHOWN
                        + "; keep only the certificate and its intermediate CAs");
    }

    private static PrivateKey key(String text, PublicKey partner) throws CertificateException {
        require(
                !text.contains("BEGIN ENCRYPTED") && !text.contains(",ENCRYPTED"),
                "tls.key is encrypted, allowed is a key without a passphrase");
        require(Pem.has(text, Pem.KEY), "tls.key is not valid PEM");
        Optional<PrivateKey> key = Pem.key(text, partner).filter(read -> isOfUsualSize(read) && matches(read, partner));
        require(key.isPresent(), "tls.key does not match the first certificate in tls.crt");
        return key.orElseThrow();
    }

    /** The JDK limits only the modulus of an RSA key. Signing with other numbers of any size would take minutes. */
    private static boolean isOfUsualSize(PrivateKey key) {
        if (key instanceof RSAPrivateCrtKey rsa) {
            return Stream.of(
                            rsa.getPrimeP(),
                            rsa.getPrimeQ(),
                            rsa.getPrimeExponentP(),
                            rsa.getPrimeExponentQ(),
                            rsa.getCrtCoefficient(),
                            rsa.getPrivateExponent())
                    .allMatch(number -> number.compareTo(rsa.getModulus()) < 0);
        }
        return !(key instanceof RSAPrivateKey rsa) || rsa.getPrivateExponent().compareTo(rsa.getModulus()) < 0;
    }

    private static boolean matches(PrivateKey key, PublicKey partner) {
        try {
            Signature signature =
                    Signature.getInstance(SIGNATURES.getOrDefault(partner.getAlgorithm(), partner.getAlgorithm()));
            signature.initSign(key);
            signature.update(partner.getEncoded());
            byte[] signed = signature.sign();
            signature.initVerify(partner);
            signature.update(partner.getEncoded());
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /**
     * The lower limits are those of OpenSSL's security level 2, which the images of Valkey have. Anything unusual, such as Ed448 or
     * SHA-3, fails in the handshake of some server with Java, or in the exporter.
     */
    private static void checkStrength(String file, List<X509Certificate> certificates) throws CertificateException {
        for (X509Certificate certificate : certificates) {
            boolean strong = switch (certificate.getPublicKey()) {
                case RSAPublicKey rsa ->
                    rsa.getAlgorithm().equals("RSA") && rsa.getModulus().bitLength() >= LEAST_RSA_BITS;
                case ECPublicKey ec -> ec.getParams().toString().matches("secp(256|384|521)r1.*");
                case PublicKey other -> algorithm(other).equals("Ed25519");
            };
            require(
                    strong,
                    file + " has a weak or unusual "
                            + algorithm(certificate.getPublicKey())
                            + " key, allowed is RSA with 2048 bits or more, ECDSA with P-256, P-384 or P-521, or Ed25519");
            String signature = signature(certificate);
            require(
                    signature.matches(STRONG_HASH + "with(RSA|ECDSA|RSASSA-PSS)|Ed25519") || Chains.isRoot(certificate),
                    file + " is signed with " + signature + ", allowed is SHA-256, SHA-384, SHA-512 or Ed25519");
        }
    }

    private static String algorithm(PublicKey key) {
        return key instanceof EdECPublicKey edwards ? edwards.getParams().getName() : key.getAlgorithm();
    }

    private static String signature(X509Certificate certificate) {
        String name = certificate.getSigAlgName();
        if (!name.equals("RSASSA-PSS") || certificate.getSigAlgParams() == null) {
            return name;
        }
        try {
            AlgorithmParameters parameters = AlgorithmParameters.getInstance(name);
            parameters.init(certificate.getSigAlgParams());
            return parameters.getParameterSpec(PSSParameterSpec.class).getDigestAlgorithm() + "with" + name;
        } catch (GeneralSecurityException | IOException e) {
            return name;
        }
    }

    private static void checkUsage(List<X509Certificate> chain) throws CertificateException {
        require(may(chain.getFirst(), DIGITAL_SIGNATURE), "tls.crt lacks the key usage digitalSignature");
        Optional<String> noServer = lacking(chain, SERVER_AUTH);
        require(noServer.isEmpty(), noServer.orElse("") + " lacks the extended key usage serverAuth");
        // The extension is a string of up to 8 bits, so they are its last byte.
        byte[] type = chain.getFirst().getExtensionValue(NETSCAPE_TYPE);
        require(
                type == null || (type[type.length - 1] & NETSCAPE_CLIENT_AND_SERVER) == NETSCAPE_CLIENT_AND_SERVER,
                "tls.crt has an nsCertType that is not for both servers and clients; have it issued without one");
        for (X509Certificate authority : chain.subList(1, chain.size())) {
            require(
                    may(authority, CERTIFICATE_SIGNING)
                            && (authority.getBasicConstraints() >= 0 || authority.getVersion() == 1),
                    "a CA of tls.crt may not sign certificates");
        }
    }

    /** Names the first link of the chain that has extended key usages, but not this one. */
    private static Optional<String> lacking(List<X509Certificate> chain, String usage) throws CertificateException {
        for (X509Certificate certificate : chain) {
            if (certificate.getExtendedKeyUsage() != null
                    && !certificate.getExtendedKeyUsage().contains(usage)) {
                return Optional.of(certificate.equals(chain.getFirst()) ? "tls.crt" : "a CA of tls.crt");
            }
        }
        return Optional.empty();
    }

    private static boolean may(X509Certificate certificate, int usage) {
        return certificate.getKeyUsage() == null || certificate.getKeyUsage()[usage];
    }

    private static List<Examination.Certificate> facts(List<X509Certificate> certificates) throws CertificateException {
        List<Examination.Certificate> facts = new ArrayList<>();
        for (X509Certificate certificate : certificates) {
            // Many clusters may name one large bundle, which is booked to their namespace once.
            facts.add(new Examination.Certificate(
                    Pem.write(Pem.CERTIFICATE, certificate.getEncoded()).intern(),
                    certificate.getNotBefore().toInstant(),
                    certificate.getNotAfter().toInstant()));
        }
        return List.copyOf(facts);
    }

    private static String text(List<X509Certificate> certificates) throws CertificateException {
        return facts(certificates).stream()
                .map(Examination.Certificate::pem)
                .collect(Collectors.joining())
                .intern();
    }

    private static void require(boolean holds, String fault) throws CertificateException {
        if (!holds) {
            throw new CertificateException(fault);
        }
    }
}
