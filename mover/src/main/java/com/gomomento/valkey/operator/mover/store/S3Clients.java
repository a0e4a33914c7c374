package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Sets the SDK up from what the user wrote. */
final class S3Clients {
    private static final Duration CONNECT = Duration.ofSeconds(10);
    private static final Pattern REGION_IN_HOST =
            Pattern.compile("(?:^|\\.)s3[.-](?:dualstack\\.)?([a-z]{2}(?:-[a-z]+)+-\\d+)\\.");

    private S3Clients() {}

    static S3Client of(StoreSpec.S3 spec) {
        if (!spec.place().bucket().matches("[A-Za-z0-9._-]+")) {
            throw new Refusal(
                    "s3.bucket must be only the bucket's name, without s3:// and without a folder, which belongs in s3.prefix");
        }
        Optional<URI> endpoint = spec.place().endpoint().map(S3Clients::endpoint);
        String region = region(spec.place().region(), endpoint, Optional.ofNullable(System.getenv("AWS_REGION")));
        UrlConnectionHttpClient.Builder http = http(endpoint.orElseGet(() -> amazon("s3", region)));
        if (spec.caFile().isPresent()) {
            TrustManager[] trust =
                    trust(spec.caFile().get(), spec.place().caSecret().orElse(""));
            http.tlsTrustManagersProvider(() -> trust);
        }
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(http)
                .region(Region.of(region))
                .credentialsProvider(S3Credentials.of(spec, region))
                .crossRegionAccessEnabled(
                        endpoint.isEmpty() && spec.place().region().isEmpty())
                .forcePathStyle(spec.place().pathStyle().orElse(endpoint.isPresent()))
                // Many compatible stores know neither the SDK's checksums nor its chunks.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                // After "Expect", the JDK drops the document that names an error.
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false));
        endpoint.ifPresent(builder::endpointOverride);
        return builder.build();
    }

    /** Returns the address of one of Amazon's services, as far as the choice of a proxy needs it. */
    static URI amazon(String service, String region) {
        return URI.create("https://" + service + "." + region.replaceAll("[^a-z0-9-]", "x") + ".amazonaws.com");
    }

    /** Returns the HTTP client for one server. */
    static UrlConnectionHttpClient.Builder http(URI server) {
        ProxyConfiguration.Builder proxy = ProxyConfiguration.builder().useEnvironmentVariablesValues(false);
        new Proxies(System.getenv()).of(server).ifPresent(address -> {
            proxy.endpoint(URI.create("http://" + address.getHost() + ":" + address.getPort()));
            // With HTTPS, the SDK would send the login through the tunnel to the server, and not to the proxy.
            if (address.getUserInfo() != null && server.getScheme().equals("http")) {
                String[] login = (address.getUserInfo() + ":").split(":", 2);
                proxy.username(login[0]).password(login[1].replaceFirst(":$", ""));
            }
        });
        // A silent connection is given up early enough to try another before the store counts as stalled.
        return UrlConnectionHttpClient.builder()
                .proxyConfiguration(proxy.build())
                .connectionTimeout(CONNECT)
                .socketTimeout(StoreLimits.STALL.dividedBy(2));
    }

    /** Parses the endpoint. The error message doesn't repeat the text, which may hold a password. */
    static URI endpoint(String text) {
        String wrong =
                "s3.endpoint is no address such as https://s3.example.com:9000; correct it, and give the credentials in a Secret";
        String bare = text.strip().replaceAll("/+$", "");
        try {
            URI uri = new URI(text.contains("://") ? bare : "https://" + bare);
            String scheme = String.valueOf(uri.getScheme()).toLowerCase(Locale.ROOT);
            if (!scheme.matches("https?")
                    || uri.getHost() == null
                    || uri.getUserInfo() != null
                    || uri.getQuery() != null
                    || uri.getFragment() != null
                    || uri.getPort() > 65535) {
                throw new Refusal(wrong);
            }
            return new URI(scheme + "://" + uri.getRawAuthority().toLowerCase(Locale.ROOT) + uri.getRawPath());
        } catch (URISyntaxException _) {
            throw new Refusal(wrong);
        }
    }

    /** Chooses the region. The SDK's own search is never used, because it would ask the node's metadata service. */
    static String region(Optional<String> given, Optional<URI> endpoint, Optional<String> environment) {
        return given.map(String::strip)
                .filter(region -> !region.isEmpty())
                .or(() -> endpoint.map(uri -> REGION_IN_HOST.matcher(uri.getHost()))
                        .filter(Matcher::find)
                        .map(host -> host.group(1)))
                .or(() -> environment.filter(region -> !region.isBlank() && endpoint.isEmpty()))
                .orElse("us-east-1");
    }

    private static TrustManager[] trust(Path file, String secret) {
        try (InputStream in = Files.newInputStream(file)) {
            KeyStore authorities = KeyStore.getInstance("PKCS12");
            authorities.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                authorities.setCertificateEntry("ca-" + authorities.size(), certificate);
            }
            if (authorities.size() == 0) {
                throw new CertificateException("the file is empty");
            }
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(authorities);
            return factory.getTrustManagers();
        } catch (NoSuchFileException _) {
            throw S3Credentials.lacks(secret, "ca.crt");
        } catch (IOException | GeneralSecurityException e) {
            throw new Failure("the key ca.crt of the Secret " + secret + " holds no certificate in PEM; correct it", e);
        }
    }
}
