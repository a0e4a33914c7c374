package com.gomomento.valkey.operator.valkey.tls;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is found in a set of TLS files. {@code TlsSecretTest} has the faults for which openssl must issue a certificate. */
class TlsFileCheckTest {
    private final Sample sample = Sample.of("ec");
    private final String chain = sample.own() + sample.intermediate();

    @ParameterizedTest
    @ValueSource(strings = {"rsa", "ec", "ed25519"})
    void soundFilesComeBackInTheSpellingThatServersRead(String algorithm) {
        Sample files = Sample.of(algorithm);
        Examination result = TlsFileCheck.examine(new TlsFiles(
                "subject=valkey\n" + files.own().indent(2) + files.intermediate(),
                files.key(),
                files.root().replace("\n", "\r\n")));
        assertThat(result).isInstanceOfSatisfying(Examination.Sound.class, sound -> {
            assertThat(sound.files().certificate()).isEqualTo(files.own() + files.intermediate());
            assertThat(sound.files().key()).startsWith("-----BEGIN PRIVATE KEY-----\n");
            assertThat(sound.files().authorities()).isEqualTo(files.root());
            assertThat(sound.names()).containsExactly("cache.example", "*.cache.example");
            assertThat(sound.chain())
                    .extracting(Examination.Certificate::pem)
                    .containsExactly(files.own(), files.intermediate(), files.root());
            assertThat(TlsFileCheck.examine(sound.files()))
                    .as("a second look changes nothing")
                    .isEqualTo(sound);
        });
    }

    @Test
    void aFaultNamesItsFile() {
        assertThat(fault("rubbish", sample.key(), sample.root())).isEqualTo("tls.crt is not valid PEM");
        assertThat(fault(chain, sample.own(), sample.root())).isEqualTo("tls.key is not valid PEM");
        assertThat(fault(chain, sample.key(), sample.key())).isEqualTo("ca.crt is not a valid X.509 certificate");
    }

    @Test
    void theKeyMustBelongToTheFirstCertificate() {
        assertThat(fault(sample.intermediate() + sample.own(), sample.key(), sample.root()))
                .isEqualTo("tls.key does not match the first certificate in tls.crt");
    }

    @Test
    void anotherCaIsNoCa() {
        assertThat(fault(chain, sample.key(), Sample.of("rsa").root()))
                .startsWith("tls.crt does not lead to a root CA in ca.crt");
    }

    @Test
    void anEncryptedKeyIsNamedAsSuch() {
        assertThat(fault(chain, sample.key().replace("EC PRIVATE", "ENCRYPTED PRIVATE"), sample.root()))
                .startsWith("tls.key is encrypted");
    }

    private static String fault(String certificate, String key, String authorities) {
        return TlsFileCheck.examine(new TlsFiles(certificate, key, authorities))
                        instanceof Examination.Faulty(String words)
                ? words
                : "no fault";
    }
}
