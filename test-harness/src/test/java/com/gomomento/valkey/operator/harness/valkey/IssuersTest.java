package com.gomomento.valkey.operator.harness.valkey;

import static com.gomomento.valkey.operator.harness.valkey.IssuerShapes.CERT_MANAGER;
import static com.gomomento.valkey.operator.harness.valkey.IssuerShapes.NAMES;
import static com.gomomento.valkey.operator.harness.valkey.IssuerShapes.P256;
import static com.gomomento.valkey.operator.harness.valkey.IssuerShapes.files;
import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.MountedCertificates;
import com.gomomento.valkey.operator.core.access.Renewal;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.declare.CaSource;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.Tls.ClientAuth;
import com.gomomento.valkey.operator.harness.scenario.Issued;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an issuer writes and no cluster can use is refused with its cause. {@link IssuersIT} has what works. */
@Tag("needs-programs")
class IssuersTest {
    private final IssuerShapes shapes;
    private final String root;

    IssuersTest(@TempDir Path folder) {
        shapes = new IssuerShapes(folder);
        root = shapes.root.certificate();
    }

    private static String fault(Examination judged) {
        return judged instanceof Examination.Faulty(String sentence) ? sentence : "no fault";
    }

    private static String fault(TlsFiles files) {
        return fault(IssuerShapes.judge(files, ClusterMode.CLUSTER, ClientAuth.NONE));
    }

    private static TlsFiles with(TlsFiles files, String authorities) {
        return new TlsFiles(files.certificate(), files.key(), authorities);
    }

    @Test
    void selfSignedWithoutASubject() {
        Issued self = Issued.selfSigned(shapes.folder, "/", P256, CERT_MANAGER, "");
        assertThat(fault(files(self, "", self.certificate())))
                .contains("tls.crt has a certificate with an empty issuer", "commonName");
    }

    @Test
    void eachGapOfAChainIsNamed() {
        Issued own = shapes.intermediate.signs("/CN=valkey", P256, NAMES, "");
        String middle = shapes.intermediate.certificate();
        String stranger = Issued.root(shapes.folder, "stranger").certificate();
        assertThat(fault(files(own, middle, middle)))
                .as("Vault's intermediate mount")
                .contains(
                        "has the intermediate CA \"CN=intermediate\" but not its issuer \"CN=root\"", "caConfigMapRef");
        assertThat(fault(files(own, "", root))).contains("neither has the CA \"CN=intermediate\"");
        assertThat(fault(files(own, middle, own.certificate()))).contains("neither has the CA \"CN=root\"");
        assertThat(fault(files(own, middle + root, stranger))).contains("its root \"CN=root\" is only in tls.crt");
        assertThat(fault(files(own, middle, Issued.root(shapes.folder, "root").certificate())))
                .contains("\"CN=root\" has another key");
        String ended = shapes.root
                .signs("/CN=intermediate", shapes.intermediate.key(), Issued.CA, Issued.days(-9, -5))
                .certificate();
        assertThat(fault(files(own, ended, root))).contains("put the renewed intermediate CA into tls.crt");
        String bridge = Issued.root(shapes.folder, "root")
                .signs("/CN=root", shapes.root.key(), Issued.CA, "")
                .certificate();
        assertThat(fault(files(own, middle, bridge)))
                .as("it only looks like a root")
                .contains("Valkey needs the root");
    }

    @Test
    void theConstraintsOfARootCount() {
        Issued elsewhere = Issued.selfSigned(
                shapes.folder, "/CN=a", P256, Issued.CA + "nameConstraints=critical,permitted;DNS:example.com", "");
        assertThat(fault(files(elsewhere.signs("/CN=valkey", P256, NAMES, ""), "", elsewhere.certificate())))
                .contains("name constraints");
        Issued flat = Issued.selfSigned(shapes.folder, "/CN=b", P256, "basicConstraints=CA:TRUE,pathlen:0", "");
        Issued below = flat.signs("/CN=c", P256, Issued.CA, "");
        assertThat(fault(files(below.signs("/CN=valkey", P256, NAMES, ""), below.certificate(), flat.certificate())))
                .contains("pathLenConstraint");
    }

    @Test
    void publicCasAndOpenShift() {
        TlsFiles files = shapes.onlyForServers();
        assertThat(fault(with(files, ""))).contains("missing required key \"ca.crt\"", "caConfigMapRef");
        assertThat(fault(files))
                .contains("tls.crt lacks the extended key usage clientAuth", "OpenShift")
                .doesNotContain("to none");
        assertThat(fault(IssuerShapes.judge(files, ClusterMode.STANDALONE, ClientAuth.OPTIONAL)))
                .contains("set spec.tls.clientAuth to none");
        assertThat(fault(shapes.ofRoot(P256, "subjectAltName=DNS:*.cache.example.com", "")))
                .contains("missing SAN \"" + IssuerShapes.HOST + "\"", "public CAs issue no name");
    }

    /** The operator once accepted each of these, and then could not reach the servers. */
    @Test
    void whatFailsInAHandshake() {
        assertThat(fault(shapes.ofRoot("ED448", NAMES, ""))).contains("weak or unusual Ed448 key");
        assertThat(fault(shapes.ofRoot(P256, NAMES, "-md sha224"))).contains("is signed with SHA224withECDSA");
        assertThat(fault(shapes.ofRoot(P256, NAMES, "-md sha3-256"))).contains("is signed with SHA3-256withECDSA");
        Issued rsa = Issued.selfSigned(shapes.folder, "/CN=rsa", "RSA", Issued.CA, "");
        assertThat(fault(files(
                        rsa.signs("/CN=valkey", P256, NAMES, "-md sha1 -sigopt rsa_padding_mode:pss"),
                        "",
                        rsa.certificate())))
                .contains("is signed with SHA-1withRSASSA-PSS");
        assertThat(fault(shapes.ofRoot(P256, NAMES + "nsCertType=server", ""))).contains("nsCertType");
        assertThat(fault(files(shapes.root.signs("/CN=valkey", P256, NAMES, ""), root.repeat(10), root)))
                .contains("with 11 certificates");
        assertThat(fault(shapes.ofRoot(P256, NAMES.strip() + (",DNS:" + "a".repeat(60) + ".example").repeat(500), "")))
                .contains("allowed are 10 and 30000");
    }

    @Test
    void formsThatJavaDoesNotRead() {
        assertThat(fault(shapes.ofRoot(P256 + " -pkeyopt ec_param_enc:explicit", NAMES, "")))
                .contains("EC key in an unusual form");
        TlsFiles usual = shapes.usual();
        assertThat(fault(with(usual, root.replace("CERTIFICATE", "TRUSTED CERTIFICATE"))))
                .contains("TRUSTED CERTIFICATE blocks");
        assertThat(fault(with(usual, root + usual.key().replace("PRIVATE KEY", "CERTIFICATE"))))
                .as("damage is not skipped")
                .endsWith("ca.crt is not a valid X.509 certificate");
    }

    @Test
    void ofALargeBundleServersGetOnlyWhatTheyNeed() throws IOException {
        TlsFiles files = with(shapes.usual(), IssuerShapes.publicCas() + root);
        assertThat(mounted(files, ClientAuth.NONE).proven().authorities()).isEqualTo(root);
        MountedCertificates asking = mounted(files, ClientAuth.REQUIRED);
        assertThat(asking.proven().authorities()).contains(root).hasSizeGreaterThan(128 << 10);
        assertThat(asking.forClients()).isEqualTo(root);
        assertThat(asking.trusted()).isEqualTo(files.certificate() + root);

        TlsFiles larger = with(files, root.repeat((300 << 10) / root.length()));
        assertThat(mounted(larger, ClientAuth.NONE).proven().authorities()).isEqualTo(root);
        assertThat(fault(IssuerShapes.judge(larger, ClusterMode.CLUSTER, ClientAuth.OPTIONAL)))
                .contains("allowed is up to 262144 unless");
        assertThat(fault(with(files, larger.authorities().repeat(2)))).contains("allowed is up to 524288");
    }

    private static MountedCertificates mounted(TlsFiles files, ClientAuth clientAuth) {
        return Renewal.first(
                (Examination.Sound) IssuerShapes.judge(files, ClusterMode.CLUSTER, clientAuth), Instant.now());
    }

    @ParameterizedTest
    @EnumSource
    void anotherObjectTakesThePlaceOfCaCrt(CaSource.Kind kind) {
        CaSource source = new CaSource(kind, "trust", "roots.pem");
        Map<String, Map<String, String>> objects =
                new HashMap<>(Map.of("s", with(shapes.usual(), "rubbish").data("")));
        Supplier<String> fault =
                () -> fault(IssuerShapes.judge(objects, ClusterMode.CLUSTER, ClientAuth.NONE, Optional.of(source)));
        assertThat(fault.get())
                .isEqualTo(kind.word() + " \"trust\" of spec.tls." + kind.field() + " not found in namespace \"shop\"");
        objects.put(source.catalogName(), Map.of("service-ca.crt", root));
        assertThat(fault.get()).endsWith("has no text under the key \"roots.pem\"; its keys are [service-ca.crt]");
        objects.put(source.catalogName(), Map.of("roots.pem", "rubbish"));
        assertThat(fault.get())
                .endsWith("\"roots.pem\" of " + kind.word() + " \"trust\" as ca.crt: ca.crt is not valid PEM");
        objects.put(source.catalogName(), Map.of("roots.pem", root));
        assertThat(fault.get()).isEqualTo("no fault");
    }
}
