import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Reads the login and the CA for each connection, so a client follows a new password and a new CA. */
final class MountedFiles implements X509TrustManager {
    static String login(String key) {
        try {
            return Files.readString(Path.of(System.getenv("VALKEY_LOGIN"), key));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        try (var file = Files.newInputStream(Path.of(System.getenv("VALKEY_CA")))) {
            var roots = KeyStore.getInstance(KeyStore.getDefaultType());
            roots.load(null, null);
            for (var root : CertificateFactory.getInstance("X.509").generateCertificates(file)) {
                roots.setCertificateEntry("root" + roots.size(), root);
            }
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(roots);
            ((X509TrustManager) factory.getTrustManagers()[0]).checkServerTrusted(chain, type);
        } catch (IOException | GeneralSecurityException e) {
            throw new CertificateException(e);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("only servers are trusted");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
