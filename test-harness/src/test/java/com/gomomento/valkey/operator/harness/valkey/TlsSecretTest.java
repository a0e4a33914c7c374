package com.gomomento.valkey.operator.harness.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.access.TlsSecret;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.valkey.GlideValkeyPort;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each fault of a TLS Secret has its sentence, and files work in the forms in which people have them. */
@Tag("needs-programs")
class TlsSecretTest {
    private static final String HOST = "cache.shop.svc.example.org";
    private static final String USUAL = Authority.extensions(HOST);
    private static final Duration DAY = Duration.ofDays(1);
    private static final ClusterDeclaration CLUSTER = ClusterDeclaration.builder(
                    new ClusterKey("shop", "cache"), "uid", "small", 1, 0)
            .tlsSecret(Optional.of("s"))
            .build()
            .withSurroundings("", "example.org");

    private final Authority ca;
    private final TlsFiles good;

    TlsSecretTest(@TempDir Path folder) {
        ca = Authority.root(folder);
        good = ca.issue(HOST, DAY);
    }

    private static String fault(Map<String, String> data) {
        Catalog catalog = Catalog.of(Map.of(), Map.of())
                .withSecrets(new TreeMap<>(Map.of("s", new Catalog.Secret(new TreeMap<>(data)))));
        try (GlideValkeyPort port = new GlideValkeyPort()) {
            return TlsSecret.validate(CLUSTER, catalog, port.tls().orElseThrow()::examine, Instant.now())
                            instanceof Examination.Faulty(String sentence)
                    ? sentence
                    : "";
        }
    }

    private static String with(TlsFiles files, String key, String content) {
        Map<String, String> data = new HashMap<>(files.data(""));
        data.put(key, content);
        return fault(data);
    }

    private String issued(String algorithm, String extensions) {
        return fault(
                ca.issue("valkey", algorithm, extensions, Duration.ZERO, DAY).data(""));
    }

    @Test
    void theSentencesOfV06() {
        assertThat(fault(Map.of())).isEqualTo("TLS Secret \"s\" has no data");
        assertThat(with(good, "ca.crt", "")).startsWith("TLS Secret \"s\" missing required key \"ca.crt\"; ");
        assertThat(with(good, "tls.crt", good.certificate().substring(0, 300)))
                .isEqualTo("TLS Secret \"s\": tls.crt is not valid PEM");
        assertThat(with(good, "tls.crt", good.key().replace("PRIVATE KEY", "CERTIFICATE")))
                .isEqualTo("TLS Secret \"s\": tls.crt is not a valid X.509 certificate");
        assertThat(issued(Authority.P256, "subjectAltName=DNS:" + HOST))
                .isEqualTo("TLS cert in Secret \"s\" missing SAN \"*." + HOST + "\"");
    }

    @Test
    void keysThatNoServerCanUse() {
        assertThat(with(good, "tls.key", ca.issue(HOST, DAY).key())).contains("tls.key does not match");
        assertThat(with(good, "tls.key", ca.convert(good.key(), "-aes128 -passout pass:secret")))
                .contains("tls.key is encrypted");
        assertThat(issued("RSA -pkeyopt rsa_keygen_bits:1024", USUAL)).contains("weak or unusual RSA key");
        assertThat(issued("EC -pkeyopt ec_paramgen_curve:secp256k1", USUAL)).contains("weak or unusual EC key");
    }

    @Test
    void certificatesThatPeersWouldRefuse() {
        assertThat(issued(Authority.P256, USUAL.replace(",clientAuth", "")))
                .contains("lacks the extended key usage clientAuth");
        assertThat(issued(Authority.P256, USUAL.replace("serverAuth,", "")))
                .contains("lacks the extended key usage serverAuth");
        assertThat(fault(ca.issue("valkey", Authority.P256, USUAL, DAY.multipliedBy(-2), DAY.negated())
                        .data("")))
                .contains("expired at");
        assertThat(fault(ca.issue("valkey", Authority.P256, USUAL, DAY, DAY.plus(DAY))
                        .data("")))
                .contains("is not valid before");
        TlsFiles below = ca.intermediate().issue(HOST, DAY);
        int second = below.certificate().lastIndexOf("-----BEGIN");
        assertThat(fault(below.data(""))).isEmpty();
        assertThat(List.of(
                        with(below, "tls.crt", below.certificate().substring(0, second)),
                        with(below, "ca.crt", below.certificate().substring(second))))
                .allMatch(sentence -> sentence.contains("does not lead to a root CA"));
        assertThat(with(good, "tls.crt", good.certificate().repeat(200))).contains("allowed is up to 65536");
    }

    @Test
    void otherSpellings() {
        for (String algorithm : List.of("RSA", Authority.P256, "EC -pkeyopt ec_paramgen_curve:P-384")) {
            TlsFiles files = ca.issue("valkey", algorithm, USUAL, Duration.ZERO, DAY);
            assertThat(with(files, "tls.key", ca.convert(files.key(), "-traditional")))
                    .as(algorithm)
                    .isEmpty();
        }
        assertThat(issued("ED25519", USUAL.replace("cache", "CACHE"))).isEmpty();
        good.data("")
                .forEach((key, text) -> assertThat(List.of(
                                text.replace("\n", "\r\n"),
                                "ï»¿" + text,
                                "Bag Attributes\n" + text.indent(2),
                                text.strip()))
                        .allMatch(form -> with(good, key, form).isEmpty()));
    }

    @Test
    void damagedFilesNeverThrow() {
        Random random = new Random(1);
        for (int i = 0; i < 300; i++) {
            String key = TlsFiles.KEYS.get(i % 3);
            StringBuilder text = new StringBuilder(good.data("").getOrDefault(key, ""));
            text.setCharAt(random.nextInt(text.length()), (char) random.nextInt('+', 'z'));
            assertThat(with(good, key, text.toString())).matches("|TLS .*");
        }
    }
}
