package com.gomomento.valkey.operator.valkey.tls;

import com.gomomento.valkey.operator.core.access.TlsFiles;
import com.gomomento.valkey.operator.core.access.Trust;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;

/** Makes handshakes with servers. None resumes an earlier session, so each shows the certificate that the server has now. */
public final class TlsSockets {
    private TlsSockets() {}

    /** Returns the encrypted socket, once the server has proven that it belongs to the cluster. */
    public static SSLSocket secure(Socket wire, Trust trust) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    trust.own().stream().map(OwnCertificate::new).toArray(KeyManager[]::new),
                    new TrustManager[] {new Verifier(trust)},
                    null);
            SSLSocket socket =
                    (SSLSocket) context.getSocketFactory().createSocket(wire, trust.host(), wire.getPort(), true);
            socket.startHandshake();
            return socket;
        } catch (GeneralSecurityException e) {
            throw new SSLException("TLS can't be set up", e);
        }
    }

    /** Returns a key manager with a client certificate, for servers that the operator does not run. Both texts are PEM. */
    public static KeyManager identity(String certificate, String key) throws CertificateException {
        List<X509Certificate> chain = Pem.certificates(certificate);
        if (chain.isEmpty() || Pem.key(key, chain.getFirst().getPublicKey()).isEmpty()) {
            throw new CertificateException("these are no certificate and its unencrypted key");
        }
        return new OwnCertificate(new TlsFiles(certificate, key, ""));
    }

    /** The JDK would wrap a plain trust manager in checks that refuse a root CA for the hash of its own signature. */
    private static final class Verifier extends X509ExtendedTrustManager {
        private final Trust trust;

        Verifier(Trust trust) {
            this.trust = trust;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] shown, String authType, Socket socket)
                throws CertificateException {
            checkServerTrusted(shown, authType);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] shown, String authType, SSLEngine engine)
                throws CertificateException {
            checkServerTrusted(shown, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] shown, String authType, Socket socket)
                throws CertificateException {
            checkClientTrusted(shown, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] shown, String authType, SSLEngine engine)
                throws CertificateException {
            checkClientTrusted(shown, authType);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] shown, String authType) throws CertificateException {
            if (!Chains.names(shown[0]).contains("*." + trust.host())) {
                throw new CertificateException("its certificate is not for *." + trust.host());
            }
            List<X509Certificate> trusted = Pem.certificates(trust.trusted());
            // The operator has given this certificate to the servers. It is accepted after its expiry, so that it can
            // be renewed.
            if (trusted.contains(shown[0])) {
                return;
            }
            for (X509Certificate link : Chains.build(List.of(shown), trusted)
                    .orElseThrow(() -> new CertificateException("its certificate is not from a CA of the cluster"))) {
                link.checkValidity();
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] shown, String authType) throws CertificateException {
            throw new CertificateException("the operator has no clients");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    /** The files are parsed only if a server asks for a certificate. The JDK ignores a key of another type than it asked for. */
    private record OwnCertificate(TlsFiles files) implements X509KeyManager {
        private static final String ALIAS = "cluster";

        @Override
        public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
            return ALIAS;
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            try {
                return Pem.certificates(files.certificate()).toArray(X509Certificate[]::new);
            } catch (CertificateException e) {
                throw new IllegalArgumentException("the operator's own certificate can't be read", e);
            }
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return Pem.key(files.key(), getCertificateChain(alias)[0].getPublicKey())
                    .orElseThrow();
        }

        @Override
        public String[] getClientAliases(String keyType, Principal[] issuers) {
            return new String[] {ALIAS};
        }

        @Override
        public String[] getServerAliases(String keyType, Principal[] issuers) {
            return new String[0];
        }

        @Override
        public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            return ALIAS;
        }
    }
}
