package com.gomomento.valkey.operator.valkey.tls;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    private TlsFileCheck() {}

    public static Examination examine(TlsFiles files) {
        try {
            List<X509Certificate> shown = certificates("tls.crt", files.certificate());
            List<X509Certificate> authorities = certificates("ca.crt", files.authorities());
            X509Certificate own = shown.getFirst();
            checkStrength("tls.crt", shown);
            PrivateKey key = key(files.key(), own.getPublicKey());
            List<X509Certificate> chain = Chains.build(shown, authorities).orElse(List.of());
            require(
                    !chain.isEmpty(),
                    "tls.crt does not lead to a root CA in ca.crt; put the root into ca.crt, and intermediate CAs after the certificate in tls.crt");
            checkStrength("ca.crt", chain);
            checkUsage(chain);
            return new Examination.Sound(
                    new TlsFiles(text(shown), Pem.write(Pem.KEY, key.getEncoded()), text(authorities)),
                    own.getSerialNumber().toString(16),
                    Chains.names(own),
                    facts(chain),
                    facts(authorities));
        } catch (CertificateException e) {
            return new Examination.Faulty(String.valueOf(e.getMessage()));
        }
    }

    private static List<X509Certificate> certificates(String file, String text) throws CertificateException {
        require(Pem.has(text, ""), file + " is not valid PEM");
        List<X509Certificate> certificates;
        try {
            certificates = Pem.certificates(text);
        } catch (CertificateException e) {
            certificates = List.of();
        }
        require(!certificates.isEmpty(), file + " is not a valid X.509 certificate");
        return certificates;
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

    /** These are the limits of OpenSSL's security level 2, which the images of Valkey have. */
    private static void checkStrength(String file, List<X509Certificate> certificates) throws CertificateException {
        for (X509Certificate certificate : certificates) {
            boolean strong = switch (certificate.getPublicKey()) {
                case RSAPublicKey rsa ->
                    rsa.getAlgorithm().equals("RSA") && rsa.getModulus().bitLength() >= LEAST_RSA_BITS;
                case ECPublicKey ec -> ec.getParams().toString().matches("secp(256|384|521)r1.*");
                case PublicKey other -> other.getAlgorithm().startsWith("Ed");
            };
            require(
                    strong,
                    file + " has a weak or unusual "
                            + certificate.getPublicKey().getAlgorithm()
                            + " key, allowed is RSA with 2048 bits or more, ECDSA with P-256, P-384 or P-521, or Ed25519");
            require(
                    Chains.isRoot(certificate) || !certificate.getSigAlgName().matches("(MD\\d|SHA1)with.*"),
                    file + " is signed with " + certificate.getSigAlgName() + ", allowed is SHA-256 or stronger");
        }
    }

    private static void checkUsage(List<X509Certificate> chain) throws CertificateException {
        require(may(chain.getFirst(), DIGITAL_SIGNATURE), "tls.crt lacks the key usage digitalSignature");
        for (X509Certificate certificate : chain) {
            boolean own = certificate.equals(chain.getFirst());
            String whose = own ? "tls.crt" : "a CA of tls.crt";
            List<String> usages =
                    Objects.requireNonNullElse(certificate.getExtendedKeyUsage(), List.of(SERVER_AUTH, CLIENT_AUTH));
            require(usages.contains(SERVER_AUTH), whose + " lacks the extended key usage serverAuth");
            require(
                    usages.contains(CLIENT_AUTH),
                    whose + " lacks the extended key usage clientAuth, with which the pods connect to each other");
            require(
                    own
                            || (may(certificate, CERTIFICATE_SIGNING)
                                    && (certificate.getBasicConstraints() >= 0 || certificate.getVersion() == 1)),
                    whose + " may not sign certificates");
        }
    }

    private static boolean may(X509Certificate certificate, int usage) {
        return certificate.getKeyUsage() == null || certificate.getKeyUsage()[usage];
    }

    private static List<Examination.Certificate> facts(List<X509Certificate> certificates) throws CertificateException {
        List<Examination.Certificate> facts = new ArrayList<>();
        for (X509Certificate certificate : certificates) {
            facts.add(new Examination.Certificate(
                    Pem.write(Pem.CERTIFICATE, certificate.getEncoded()),
                    certificate.getNotBefore().toInstant(),
                    certificate.getNotAfter().toInstant()));
        }
        return List.copyOf(facts);
    }

    private static String text(List<X509Certificate> certificates) throws CertificateException {
        return facts(certificates).stream().map(Examination.Certificate::pem).collect(Collectors.joining());
    }

    private static void require(boolean holds, String fault) throws CertificateException {
        if (!holds) {
            throw new CertificateException(fault);
        }
    }
}
