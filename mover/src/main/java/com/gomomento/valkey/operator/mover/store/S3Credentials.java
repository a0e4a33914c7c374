package com.gomomento.valkey.operator.mover.store;

import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;

/**
 * Chooses the one source of credentials that the pod has. The SDK's chain would hide the failure of a service account's role, and go on
 * with the role of the Kubernetes node.
 */
final class S3Credentials {
    private S3Credentials() {}

    /** The role of the pod's service account has given no credentials. Its cause says why. */
    static final class RoleFailure extends SdkException {
        private static final long serialVersionUID = 1L;

        private RoleFailure(RuntimeException cause) {
            super(SdkException.builder().message(cause.getMessage()).cause(cause));
        }
    }

    /** Returns the source. {@code region} is that of the token service, unless the pod names another. */
    static AwsCredentialsProvider of(StoreSpec.S3 spec, String region) {
        if (spec.credentialsDir().isPresent()) {
            // Read for each request, because a session's token may be renewed during a long task.
            return () -> read(
                    spec.credentialsDir().get(),
                    spec.place().credentialsSecret().orElse(""));
        }
        if (variable("AWS_ACCESS_KEY_ID").isPresent()) {
            return EnvironmentVariableCredentialsProvider.create();
        }
        if (variable("AWS_WEB_IDENTITY_TOKEN_FILE").isPresent()) {
            return ofRole(webIdentity(variable("AWS_REGION").orElse(region)));
        }
        if (variable("AWS_CONTAINER_CREDENTIALS_FULL_URI").isPresent()) {
            return ofRole(ContainerCredentialsProvider.builder().build());
        }
        // It ends at the role of the Kubernetes node, unless the pod has AWS_EC2_METADATA_DISABLED.
        return DefaultCredentialsProvider.builder().build();
    }

    /** The SDK's own client for the token service would ignore the proxy, and ask the node's metadata service for a region. */
    private static AwsCredentialsProvider webIdentity(String region) {
        URI service =
                variable("AWS_ENDPOINT_URL_STS").map(URI::create).orElseGet(() -> S3Clients.amazon("sts", region));
        return StsWebIdentityTokenFileCredentialsProvider.builder()
                .stsClient(StsClient.builder()
                        .httpClientBuilder(S3Clients.http(service))
                        .region(Region.of(region))
                        .credentialsProvider(AnonymousCredentialsProvider.create())
                        .build())
                .build();
    }

    private static AwsCredentialsProvider ofRole(AwsCredentialsProvider role) {
        return () -> {
            try {
                return role.resolveCredentials();
            } catch (RuntimeException e) {
                throw new RoleFailure(e);
            }
        };
    }

    private static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isBlank());
    }

    private static AwsCredentials read(Path folder, String secret) {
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

    static Failure lacks(String secret, String key) {
        return new Failure(
                "the Secret " + secret + " is missing or has no key " + key + "; create it in the cluster's namespace");
    }
}
