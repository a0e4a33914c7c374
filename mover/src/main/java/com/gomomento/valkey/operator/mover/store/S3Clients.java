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
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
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
        if (!spec.bucket().matches("[A-Za-z0-9._-]+")) {
            throw new Refusal(
                    "s3.bucket must be only the bucket's name, without s3:// and without a folder, which belongs in s3.prefix");
        }
        Optional<URI> endpoint = spec.endpoint().map(S3Clients::endpoint);
        // A silent connection is given up early enough to try another before the store counts as stalled.
        UrlConnectionHttpClient.Builder http = UrlConnectionHttpClient.builder()
                .connectionTimeout(CONNECT)
                .socketTimeout(StoreLimits.STALL.dividedBy(2));
        if (spec.caFile().isPresent()) {
            TrustManager[] trust = trust(spec.caFile().get(), spec.caSecret().orElse(""));
            http.tlsTrustManagersProvider(() -> trust);
        }
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(http)
                .region(Region.of(region(spec.region(), endpoint, Optional.ofNullable(System.getenv("AWS_REGION")))))
                .crossRegionAccessEnabled(endpoint.isEmpty() && spec.region().isEmpty())
                .forcePathStyle(spec.pathStyle().orElse(endpoint.isPresent()))
                // Many compatible stores know neither the SDK's checksums nor its chunks.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false));
        endpoint.ifPresent(builder::endpointOverride);
        if (spec.credentialsDir().isPresent()) {
            Path folder = spec.credentialsDir().get();
            String secret = spec.credentialsSecret().orElse("");
            // Read for each request, because a session's token may be renewed during a long task.
            builder.credentialsProvider(() -> credentials(folder, secret));
        }
        return builder.build();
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

    static AwsCredentials credentials(Path folder, String secret) {
        String id = key(folder, secret, "AWS_ACCESS_KEY_ID").orElseThrow(() -> lacks(secret, "AWS_ACCESS_KEY_ID"));
        String key =
                key(folder, secret, "AWS_SECRET_ACCESS_KEY").orElseThrow(() -> lacks(secret, "AWS_SECRET_ACCESS_KEY"));
        return key(folder, secret, "AWS_SESSION_TOKEN")
                .<AwsCredentials>map(token -> AwsSessionCredentials.create(id, key, token))
                .orElseGet(() -> AwsBasicCredentials.create(id, key));
    }

    private static Optional<String> key(Path folder, String secret, String name) {
        try {
            String value = Files.readString(folder.resolve(name)).strip();
            // The JDK would quote such a header in its error.
            if (value.chars().anyMatch(Character::isISOControl)) {
                throw new Failure(
                        "the key " + name + " of the Secret " + secret + " has more than one line; correct it");
            }
            return Optional.of(value).filter(text -> !text.isEmpty());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new Failure("the key " + name + " of the Secret " + secret + " can't be read as text; correct it", e);
        }
    }

    private static Failure lacks(String secret, String key) {
        return new Failure(
                "the Secret " + secret + " is missing or has no key " + key + "; create it in the cluster's namespace");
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
            throw lacks(secret, "ca.crt");
        } catch (IOException | GeneralSecurityException e) {
            throw new Failure("the key ca.crt of the Secret " + secret + " holds no certificate in PEM; correct it", e);
        }
    }
}
