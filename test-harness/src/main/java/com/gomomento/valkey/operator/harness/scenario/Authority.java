package com.gomomento.valkey.operator.harness.scenario;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** A CA that issues real certificates with openssl. */
public final class Authority {
    /** What {@code openssl genpkey} takes for the usual key. */
    public static final String P256 = "EC -pkeyopt ec_paramgen_curve:P-256";

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final String OF_A_CA = "basicConstraints=critical,CA:TRUE\nkeyUsage=keyCertSign\n";

    private final Path folder;
    private final String root;
    private final String intermediates;

    private Authority(Path folder, String root, String intermediates) {
        this.folder = folder;
        this.root = root;
        this.intermediates = intermediates;
    }

    /** Makes a root CA in a new folder. Python refuses one without a key usage. */
    public static Authority root(Path folder) {
        return new Authority(
                folder,
                shell(
                        folder,
                        "openssl req -x509 -newkey " + P256 + " -noenc -keyout ca.key -out ca.crt -days 999 -subj /CN="
                                + folder.getFileName() + " -addext keyUsage=keyCertSign 2>log; cat ca.crt",
                        ""),
                "");
    }

    /** Makes a CA below this one. */
    public Authority intermediate() {
        TlsFiles own = issue("intermediate", P256, OF_A_CA, Duration.ZERO, Duration.ofDays(900));
        shell(folder.resolve("below"), "cp ../tls.key ca.key; cp ../tls.crt ca.crt", "");
        return new Authority(folder.resolve("below"), root, own.certificate());
    }

    /** The extensions that the certificate of a cluster needs, with further DNS names. */
    public static String extensions(String host, String... more) {
        return "extendedKeyUsage=serverAuth,clientAuth\nsubjectAltName=DNS:" + host + ",DNS:*." + host
                + Stream.of(more).map(name -> ",DNS:" + name).collect(Collectors.joining()) + "\n";
    }

    /** Issues the certificate of a cluster. */
    public TlsFiles issue(String host, Duration life) {
        return issue("valkey", P256, extensions(host), Duration.ZERO, life);
    }

    /** Issues any certificate. Both times count from now. */
    public TlsFiles issue(String commonName, String algorithm, String extensions, Duration begin, Duration end) {
        String certificate = shell(
                folder,
                """
    cat >extensions
    : >index
    printf '[own]\\ndatabase=index\\nserial=serial\\npolicy=any\\n[any]\\ncommonName=supplied\\n' >config
    openssl genpkey -quiet -out tls.key -algorithm %s
    openssl req -new -key tls.key -subj /CN=%s -out request
    openssl ca -batch -notext -config config -name own -cert ca.crt -keyfile ca.key -outdir . -rand_serial -md sha256 \
        -extfile extensions -startdate %s -enddate %s -in request -out tls.crt 2>log || cat log
    cat tls.crt
    """.formatted(
                                algorithm,
                                commonName,
                                TIME.format(Instant.now().plus(begin)),
                                TIME.format(Instant.now().plus(end))),
                extensions);
        return new TlsFiles(certificate + intermediates, shell(folder, "cat tls.key", ""), root);
    }

    /** Writes a key in another form, with these options of {@code openssl pkey}. */
    public String convert(String key, String options) {
        return shell(folder, "openssl pkey " + options, key);
    }

    /** For a client that trusts this CA and has no certificate. */
    public SSLContext trusted() {
        try {
            return trusting(root);
        } catch (GeneralSecurityException | IOException e) {
            throw new ScenarioFailure("openssl has made a CA that Java can't read", e);
        }
    }

    /** For a client that trusts these CAs and has no certificate. */
    public static SSLContext trusting(String authorities) throws GeneralSecurityException, IOException {
        return client(new TlsFiles("", "", authorities));
    }

    /** For a client with these files. Its key is {@link #P256}. */
    public static SSLContext client(TlsFiles files) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        if (!files.key().isEmpty()) {
            byte[] key = Base64.getMimeDecoder().decode(files.key().replaceAll("-----.*-----", ""));
            store.setKeyEntry(
                    "own",
                    KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
                    new char[0],
                    read(files.certificate()).toArray(X509Certificate[]::new));
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trustManagers(files.authorities()), null);
        return context;
    }

    /** For a client that trusts these CAs and takes no {@link SSLContext}. */
    public static TrustManager[] trustManagers(String authorities) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (X509Certificate authority : read(authorities)) {
            store.setCertificateEntry(authority.getSerialNumber().toString(), authority);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        return trust.getTrustManagers();
    }

    /** Reads certificates. */
    public static List<X509Certificate> read(String pem) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
                .stream()
                .map(X509Certificate.class::cast)
                .toList();
    }

    private static String shell(Path folder, String script, String input) {
        return HostCommand.run(
                60, List.of("sh", "-ec", "mkdir -p \"$0\"; cd \"$0\"; " + script, folder.toString()), input);
    }
}
