package com.gomomento.valkey.operator.harness.valkey;

import com.gomomento.valkey.operator.core.access.Examination;
import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.access.TlsSecret;
import com.gomomento.valkey.operator.core.declare.CaSource;
import com.gomomento.valkey.operator.core.declare.Catalog;
import com.gomomento.valkey.operator.core.declare.ClusterDeclaration;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.Reach;
import com.gomomento.valkey.operator.core.model.Tls;
import com.gomomento.valkey.operator.harness.scenario.Authority;
import com.gomomento.valkey.operator.harness.scenario.Issued;
import com.gomomento.valkey.operator.valkey.tls.TlsFileCheck;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** TLS files in the shapes that the sources of cert-manager, trust-manager and OpenShift's service CA give them. openssl makes them. */
final class IssuerShapes {
    static final String HOST = "cache.shop.svc.cluster.local";
    static final String NAMES = "subjectAltName=DNS:" + HOST + ",DNS:*." + HOST + "\n";
    static final String P256 = Authority.P256;

    /** cert-manager's defaults: no subject, which makes the names critical, and no extended key usage. */
    static final String CERT_MANAGER = NAMES.replace("=", "=critical,")
            + "basicConstraints=critical,CA:FALSE\nkeyUsage=critical,digitalSignature,keyEncipherment\n";

    final Path folder;
    final Issued root;
    final Issued intermediate;

    IssuerShapes(Path folder) {
        this.folder = folder;
        this.root = Issued.root(folder, "root");
        this.intermediate = root.signs("/CN=intermediate", P256, Issued.CA, "");
    }

    /** Judges files as the TLS Secret of a cluster. */
    static Examination judge(TlsFiles files, ClusterMode mode, Tls.ClientAuth clientAuth) {
        return judge(Map.of("s", files.data("")), mode, clientAuth, Optional.empty());
    }

    /** Judges the Secret {@code s} among these objects. */
    static Examination judge(
            Map<String, Map<String, String>> objects,
            ClusterMode mode,
            Tls.ClientAuth clientAuth,
            Optional<CaSource> source) {
        ClusterDeclaration cluster = ClusterDeclaration.builder(new ClusterKey("shop", "cache"), "uid", "small", 1, 0)
                .tlsSecret(Optional.of("s"))
                .tls(new Tls(clientAuth, false))
                .caSource(source)
                .reach(mode == ClusterMode.STANDALONE ? Reach.STANDALONE : Reach.DEFAULT)
                .build();
        SortedMap<String, Catalog.Secret> secrets = new TreeMap<>();
        objects.forEach((name, data) -> secrets.put(name, new Catalog.Secret(new TreeMap<>(data))));
        return TlsSecret.validate(
                cluster, Catalog.of(Map.of(), Map.of()).withSecrets(secrets), TlsFileCheck::examine, Instant.now());
    }

    static TlsFiles files(Issued own, String intermediates, String authorities) {
        return new TlsFiles(own.certificate() + intermediates, own.key(), authorities);
    }

    /** Returns the public CAs of this machine, each after a comment, as Red Hat writes them. */
    static String publicCas() throws IOException {
        return Files.readString(Path.of("/etc/ssl/certs/ca-certificates.crt"), StandardCharsets.ISO_8859_1)
                .replace("-----BEGIN", "\n# Főtanúsítvány, a CA with a long name\n-----BEGIN");
    }

    TlsFiles ofRoot(String key, String extensions, String options) {
        return files(root.signs("/CN=valkey", key, extensions, options), "", root.certificate());
    }

    TlsFiles usual() {
        return ofRoot(P256, NAMES, "");
    }

    /** As a public CA issues it, if it could have these names. They fit both modes. */
    TlsFiles onlyForServers() {
        String extensions =
                "subjectAltName=DNS:*.shop.svc.cluster.local,DNS:*." + HOST + "\nextendedKeyUsage=serverAuth";
        return files(
                intermediate.signs("/CN=valkey", P256, extensions, ""), intermediate.certificate(), root.certificate());
    }

    Map<String, TlsFiles> accepted() throws IOException {
        Map<String, TlsFiles> shapes = new LinkedHashMap<>();
        Issued self = Issued.selfSigned(folder, "/CN=valkey", "RSA", CERT_MANAGER, "");
        shapes.put("SelfSigned, PKCS #1", new TlsFiles(self.certificate(), self.traditionalKey(), self.certificate()));
        Issued p521 = root.signs("/", "EC -pkeyopt ec_paramgen_curve:P-521", CERT_MANAGER, "-md sha512");
        shapes.put("CA, P-521 in SEC 1", new TlsFiles(p521.certificate(), p521.traditionalKey(), root.certificate()));
        Issued edwards = Issued.selfSigned(folder, "/CN=edwards", "ED25519", Issued.CA, "");
        shapes.put("CA, Ed25519", files(edwards.signs("/", "ED25519", CERT_MANAGER, ""), "", edwards.certificate()));
        Issued vault = intermediate.signs(
                "/CN=valkey", "EC -pkeyopt ec_paramgen_curve:P-384", Authority.extensions(HOST), "-md sha384");
        shapes.put("Vault, with the root", files(vault, intermediate.certificate(), root.certificate()));

        Issued old = Issued.selfSigned(folder, "/CN=old", self.key(), Issued.CA, "-md md5");
        String crossed = old.signs("/CN=root", root.key(), Issued.CA, Issued.days(-9, -5))
                .certificate();
        String odd = Issued.selfSigned(folder, "/CN=expired", P256, Issued.CA, Issued.days(-9, -5))
                        .certificate()
                + Issued.selfSigned(folder, "/CN=early", P256, Issued.CA, Issued.days(5, 9))
                        .certificate()
                + Issued.selfSigned(folder, "/CN=explicit", P256 + " -pkeyopt ec_param_enc:explicit", Issued.CA, "")
                        .certificate()
                + Issued.selfSigned(folder, "/CN=weak", "RSA -pkeyopt rsa_keygen_bits:1024", Issued.CA, "-md sha1")
                        .certificate();
        shapes.put(
                "ACME with an expired cross-certificate, and a public bundle with odd roots",
                files(
                        vault,
                        intermediate.certificate() + crossed,
                        (publicCas() + odd + root.certificate()).replace("\n", "\r\n")));
        shapes.put(
                "RSASSA-PSS below a root that has signed itself with MD5",
                files(
                        old.signs(
                                "/CN=valkey",
                                P256,
                                NAMES,
                                "-sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:digest"),
                        "",
                        old.certificate()));

        // OpenShift keeps the name of its CA, and signs the old key with the new one.
        Issued rotated = Issued.root(folder, "root");
        String bridge = rotated.signs("/CN=root", root.key(), Issued.CA, "").certificate();
        shapes.put(
                "a CA that has changed its key",
                files(root.signs("/CN=valkey", P256, NAMES, ""), "", rotated.certificate() + bridge));
        Issued bounded = Issued.selfSigned(
                folder,
                "/CN=bounded",
                P256,
                "basicConstraints=critical,CA:TRUE,pathlen:0\nnameConstraints=critical,permitted;DNS:.cluster.local",
                "");
        shapes.put(
                "a root with constraints",
                files(bounded.signs("/CN=valkey", P256, NAMES, ""), "", bounded.certificate()));
        return shapes;
    }
}
