package com.gomomento.valkey.operator.valkey.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PEM as people and tools write it. */
class PemTest {
    private final Sample sample = Sample.of("ec");

    @Test
    void readsCertificatesInTheirOrderAndSkipsOtherBlocks() throws CertificateException {
        assertThat(Sample.read(sample.key(), sample.root(), sample.own()))
                .extracting(certificate -> certificate.getSubjectX500Principal().getName())
                .containsExactly("CN=root", "CN=valkey");
    }

    @Test
    void textAroundABlockAndLineEndsDoNotMatter() throws CertificateException {
        for (String form : List.of(
                sample.own().replace("\n", "\r\n"),
                "Bag Attributes\n" + sample.own().indent(4),
                sample.own().strip())) {
            assertThat(Pem.has(form, Pem.CERTIFICATE)).isTrue();
            assertThat(Pem.certificates(form)).isEqualTo(Sample.read(sample.own()));
        }
    }

    @Test
    void aBlockThatIsCutOffSpoilsTheWholeText() {
        assertThat(Pem.has(sample.own() + sample.root().substring(0, 100), Pem.CERTIFICATE))
                .isFalse();
        assertThat(Pem.has(sample.own(), Pem.KEY)).isFalse();
        assertThat(Pem.has("", "")).isFalse();
    }

    @Test
    void writesWhatOpensslWrites() throws CertificateException {
        assertThat(Pem.write(
                        Pem.CERTIFICATE, Sample.read(sample.own()).getFirst().getEncoded()))
                .isEqualTo(sample.own());
    }

    /** The samples have their keys in PKCS #1, SEC 1 and PKCS #8. */
    @ParameterizedTest
    @ValueSource(strings = {"rsa", "ec", "ed25519"})
    void readsAKeyInEachFormAndAgainAsPkcs8(String algorithm) throws CertificateException {
        Sample files = Sample.of(algorithm);
        PublicKey partner = Sample.read(files.own()).getFirst().getPublicKey();
        PrivateKey key = Pem.key(files.own() + files.key(), partner).orElseThrow();
        assertThat(key.getAlgorithm()).isEqualTo(partner.getAlgorithm());
        assertThat(Pem.key(Pem.write(Pem.KEY, key.getEncoded()), partner)).contains(key);
    }

    @Test
    void aKeyOfAnotherAlgorithmIsNoKey() throws CertificateException {
        assertThat(Pem.key(
                        Sample.of("rsa").key(),
                        Sample.read(sample.own()).getFirst().getPublicKey()))
                .isEmpty();
    }
}
