package com.gomomento.valkey.operator.valkey.tls;

import com.gomomento.valkey.operator.valkey.Mutations;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/** The four blocks of a file in {@code samples}: a certificate for {@code cache.example}, its two CAs, and its key. */
record Sample(String own, String intermediate, String root, String key) {

    static Sample of(String algorithm) {
        String text = Mutations.sample(algorithm + ".pem");
        String[] blocks = text.substring(text.indexOf("-----BEGIN")).split("(?=-----BEGIN)", -1);
        return new Sample(blocks[0], blocks[1], blocks[2], blocks[3]);
    }

    static List<X509Certificate> read(String... blocks) throws CertificateException {
        return Pem.certificates(String.join("", blocks));
    }
}
