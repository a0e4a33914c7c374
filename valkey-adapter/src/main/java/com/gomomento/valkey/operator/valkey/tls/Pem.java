package com.gomomento.valkey.operator.valkey.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes PEM. Text around the blocks, indentation and the kind of line ends don't matter. */
final class Pem {
    static final String CERTIFICATE = "CERTIFICATE";
    static final String KEY = "PRIVATE KEY";

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([A-Za-z0-9+/=\\s]+)-----END \\1-----");
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final byte NO_LENGTH = (byte) 0x80;

    private Pem() {}

    /** True if the text has blocks whose label ends like this, and no block of it is cut off or damaged. */
    static boolean has(String text, String label) {
        return BLOCK.matcher(text).results().anyMatch(block -> block.group(1).endsWith(label))
                && !BLOCK.matcher(text).replaceAll("").contains("-----BEGIN");
    }

    static List<X509Certificate> certificates(String text) throws CertificateException {
        return certificates(text, _ -> false);
    }

    /** Leaves out the certificates whose fault is {@code harmless}. */
    static List<X509Certificate> certificates(String text, Predicate<CertificateException> harmless)
            throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> certificates = new ArrayList<>();
        for (Matcher block = BLOCK.matcher(text); block.find(); ) {
            if (block.group(1).equals(CERTIFICATE)) {
                try {
                    certificates.add((X509Certificate)
                            factory.generateCertificate(new ByteArrayInputStream(decode(block.group(2)))));
                } catch (CertificateException e) {
                    if (!harmless.test(e)) {
                        throw e;
                    }
                }
            }
        }
        return certificates;
    }

    /** Reads a key in PKCS #8, PKCS #1 or SEC 1; empty unless it is of the same kind as {@code partner}. */
    static Optional<PrivateKey> key(String text, PublicKey partner) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> block.group(1).endsWith(KEY))
                .findFirst()
                .flatMap(block -> {
                    byte[] der = decode(block.group(2));
                    try {
                        return Optional.of(KeyFactory.getInstance(partner.getAlgorithm())
                                .generatePrivate(new PKCS8EncodedKeySpec(
                                        block.group(1).equals(KEY) ? der : asPkcs8(der, partner))));
                    } catch (GeneralSecurityException e) {
                        return Optional.empty();
                    }
                });
    }

    static String write(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der) + "\n-----END " + label + "-----\n";
    }

    /**
     * Returns an empty array, which every DER parser refuses, for bad base64 and for anything but a sequence with a definite length. The JDK would
     * read a sequence without a length by recursion, and anything else as PEM once more.
     */
    private static byte[] decode(String base64) {
        try {
            byte[] der = Base64.getMimeDecoder().decode(base64);
            return der.length > 2 && der[0] == SEQUENCE && der[1] != NO_LENGTH ? der : new byte[0];
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** Wraps a PKCS #1 or SEC 1 key in PKCS #8 (RFC 5208), which is all that the JDK reads. The algorithm is copied from the public key. */
    private static byte[] asPkcs8(byte[] key, PublicKey partner) {
        byte[] info = partner.getEncoded();
        int algorithm = 2 + (info[1] < 0 ? info[1] & 0x7f : 0);
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        content.writeBytes(new byte[] {2, 1, 0});
        content.write(info, algorithm, 2 + (info[algorithm + 1] & 0x7f));
        content.writeBytes(der(OCTET_STRING, key));
        return der(SEQUENCE, content.toByteArray());
    }

    private static byte[] der(int tag, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length > 0xff) {
            out.write(0x82);
            out.write(content.length >> 8);
        } else if (content.length > 0x7f) {
            out.write(0x81);
        }
        out.write(content.length);
        out.writeBytes(content);
        return out.toByteArray();
    }
}
