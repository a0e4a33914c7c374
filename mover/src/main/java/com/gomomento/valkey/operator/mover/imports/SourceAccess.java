package com.gomomento.valkey.operator.mover.imports;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.observe.NodeLine;
import com.gomomento.valkey.operator.core.secret.PasswordBytes;
import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Source;
import com.gomomento.valkey.operator.mover.wire.ClusterNodes;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Endpoint;
import com.gomomento.valkey.operator.mover.wire.Login;
import com.gomomento.valkey.operator.mover.wire.ServerError;
import com.gomomento.valkey.operator.mover.wire.Tls;
import com.gomomento.valkey.operator.valkey.tls.TlsSockets;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** The address, TLS settings and password for the source's servers. It also explains to the user which of them is wrong. */
final class SourceAccess {
    private static final String DEFAULT_PORT = "6379";
    private static final String FIELD = "spec.bootstrap.import";
    private static final Pattern ADDRESS = Pattern.compile(
            "(?:(?:redis|valkey)(?<tls>s)?://)?(?:\\[(?<ip>[0-9a-fA-F:.]+)]|(?<host>[\\w.-]+))(?::(?<port>\\d{1,5}))?(?:/0?)?");

    private final Source source;
    private final Bootstrap.Source spec;
    private final Optional<SSLContext> context;
    private final Endpoint seed;

    SourceAccess(Source source) {
        this.source = source;
        this.spec = source.spec();
        Matcher address = ADDRESS.matcher(spec.address().strip());
        int port = address.matches()
                ? Integer.parseInt(Objects.requireNonNullElse(address.group("port"), DEFAULT_PORT))
                : 0;
        if (port < 1 || port > 0xffff) {
            // The address is not quoted, because it may hold a password.
            throw new Refusal(FIELD + ".address must be host:port, or a redis:// or rediss:// URL without a password"
                    + " and without a database; all databases are imported");
        }
        String host = Objects.requireNonNullElse(address.group("ip"), address.group("host"));
        context = spec.tls() || address.group("tls") != null ? Optional.of(context()) : Optional.empty();
        seed = new Endpoint(host, port, tls(spec.serverName().orElse(host)), login());
    }

    /** Returns the server that the spec names. */
    Endpoint seed() {
        return seed;
    }

    /**
     * Returns the endpoint of a node of a cluster. If the node announces a name, the port in {@code CLUSTER NODES} may be that of a load
     * balancer behind this name, as with {@code spec.external}. Then nothing listens there at the node's own address.
     */
    Endpoint find(NodeLine node, Duration timeout) {
        Endpoint listed = seed.at(node.ip().orElse(seed.host()), node.port());
        if (node.hostname().isEmpty() && context.isEmpty()) {
            return listed;
        }
        try {
            return reach(listed, node, timeout);
        } catch (IOException e) {
            return node.hostname().stream()
                    .flatMap(name -> Stream.of(seed.at(listed.host(), seed.port()), seed.at(name, node.port())))
                    .filter(other -> !other.equals(listed))
                    .flatMap(other -> ifNode(other, node, timeout).stream())
                    .findFirst()
                    .orElseThrow(() -> explain(listed, e));
        }
    }

    /** Connects once. The node's certificate may be for the name in the spec or for its own. */
    private Endpoint reach(Endpoint endpoint, NodeLine node, Duration timeout) throws IOException {
        try {
            Connection.open(endpoint, timeout).close();
            return endpoint;
        } catch (SSLHandshakeException e) {
            if (spec.serverName().isPresent()) {
                throw e;
            }
            return new Endpoint(
                    endpoint.host(), endpoint.port(), tls(node.hostname().orElse(endpoint.host())), seed.login());
        }
    }

    /** Accepts a guessed address only if the server there has the node's id. */
    private Optional<Endpoint> ifNode(Endpoint guess, NodeLine node, Duration timeout) {
        try {
            Endpoint endpoint = reach(guess, node, timeout);
            try (Connection connection = Connection.open(endpoint, timeout)) {
                return ClusterNodes.read(connection).myself().id().equals(node.id())
                        ? Optional.of(endpoint)
                        : Optional.empty();
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns what to tell the user about a request that failed. */
    Failure explain(Endpoint endpoint, IOException e) {
        String code = e instanceof ServerError error ? error.code() : "";
        String what;
        if (code.equals("WRONGPASS")) {
            what = "refuses the username or password in the Secret "
                    + spec.credentialsSecret().orElse("");
        } else if (code.equals("NOAUTH")) {
            what = "asks for a password; name its Secret and its key in " + FIELD + ".credentialsSecretRef";
        } else if (code.equals("NOPERM")) {
            what = "denies its user a right that the import needs (" + e.getMessage() + ")";
        } else if (!code.isEmpty()) {
            what = "answers with an error (" + e.getMessage() + ")";
        } else if (e instanceof SSLException) {
            what = "fails the TLS handshake (" + e.getMessage() + "); check tls, serverName, caSecretRef and"
                    + " certificateSecretRef in " + FIELD;
        } else {
            what = "can't be reached (" + (e instanceof UnknownHostException ? "unknown host" : e.getMessage())
                    + "); check address and tls in " + FIELD + ", and the network policies";
        }
        return new Failure("the source " + endpoint + " " + what, e);
    }

    private Optional<Login> login() {
        return source.credentialsDir().map(folder -> {
            Path usernameFile = folder.resolve("username");
            Optional<String> secret = spec.credentialsSecret();
            String username = Files.exists(usernameFile)
                    ? read(usernameFile, "username", secret).strip()
                    : "";
            String password = PasswordBytes.withoutLineBreak(
                    read(folder.resolve(spec.passwordKey()), spec.passwordKey(), secret));
            return new Login(username.isEmpty() ? Optional.empty() : Optional.of(username), password);
        });
    }

    private Optional<Tls> tls(String name) {
        return context.map(ssl -> plain -> {
            SSLSocket socket = (SSLSocket) ssl.getSocketFactory().createSocket(plain, name, plain.getPort(), true);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return socket;
        });
    }

    private SSLContext context() {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            // Without a store, the JDK's public CAs count.
            trust.init(source.caFile().map(this::authorities).orElse(null));
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    source.certFile().isPresent() && source.keyFile().isPresent()
                            ? new KeyManager[] {identity()}
                            : new KeyManager[0],
                    trust.getTrustManagers(),
                    null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new Failure("TLS can't be set up for the source", e);
        }
    }

    private KeyStore authorities(Path caFile) {
        byte[] pem = read(caFile, "ca.crt", spec.caSecret()).getBytes(UTF_8);
        String wrong = "ca.crt in the Secret " + spec.caSecret().orElse("") + " is no certificate in PEM";
        try {
            KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            for (Certificate authority :
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem))) {
                store.setCertificateEntry("ca-" + store.size(), authority);
            }
            if (store.size() == 0) {
                throw new Failure(wrong);
            }
            return store;
        } catch (GeneralSecurityException | IOException e) {
            throw new Failure(wrong, e);
        }
    }

    private KeyManager identity() {
        try {
            return TlsSockets.identity(
                    read(source.certFile().orElseThrow(), "tls.crt", spec.certificateSecret()),
                    read(source.keyFile().orElseThrow(), "tls.key", spec.certificateSecret()));
        } catch (GeneralSecurityException e) {
            throw new Failure(
                    "tls.crt and tls.key in the Secret "
                            + spec.certificateSecret().orElse("")
                            + " are no certificate and its unencrypted key in PEM",
                    e);
        }
    }

    private static String read(Path file, String key, Optional<String> secret) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new Failure(
                    "the Secret " + secret.orElse("") + " is missing, or has no text under the key " + key, e);
        }
    }
}
