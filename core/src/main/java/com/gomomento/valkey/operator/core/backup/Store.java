package com.gomomento.valkey.operator.core.backup;

import java.util.Optional;

/**
 * Where backups are kept, and with which ServiceAccount the mover accesses them.
 *
 * @param serviceAccountName of the mover's pod; empty for a pod without any token
 */
public record Store(Place place, Optional<String> serviceAccountName) {
    /** A bucket or a volume. */
    public sealed interface Place {}

    /**
     * A bucket of S3-compatible storage.
     *
     * @param prefix without a slash at either end; may be empty
     * @param pathStyle empty for path style with an endpoint only
     * @param credentialsSecret empty if the credentials come from the service account
     * @param encryption empty if the bucket's default applies
     */
    public record S3(
            String bucket,
            String prefix,
            Optional<String> endpoint,
            Optional<String> region,
            Optional<Boolean> pathStyle,
            Optional<String> credentialsSecret,
            Optional<String> caSecret,
            Optional<Encryption> encryption)
            implements Place {

        /** Creates a bucket whose own default of encryption applies. */
        public S3(
                String bucket,
                String prefix,
                Optional<String> endpoint,
                Optional<String> region,
                Optional<Boolean> pathStyle,
                Optional<String> credentialsSecret,
                Optional<String> caSecret) {
            this(bucket, prefix, endpoint, region, pathStyle, credentialsSecret, caSecret, Optional.empty());
        }

        private S3 at(String otherPrefix) {
            return new S3(bucket, otherPrefix, endpoint, region, pathStyle, credentialsSecret, caSecret, encryption);
        }
    }

    /**
     * The server-side encryption that each upload asks for. Reading needs none of it.
     *
     * @param algorithm the value of the header {@code x-amz-server-side-encryption}
     */
    public record Encryption(String algorithm, Optional<String> kmsKeyId) {}

    /** A PersistentVolumeClaim in the cluster's namespace. */
    public record Volume(String claimName) implements Place {}

    /** Returns the folder of a backup, for people to read. */
    public String location(String backup) {
        return switch (place) {
            case S3 s3 -> "s3://" + s3.bucket() + "/" + (s3.prefix().isEmpty() ? "" : s3.prefix() + "/") + backup;
            case Volume(String claim) -> "pvc://" + claim + "/" + backup;
        };
    }

    /** True if both hold the same files, whatever their credentials are. */
    public boolean isSamePlace(Store other) {
        return location("").equals(other.location("")) && endpoint().equals(other.endpoint());
    }

    /** Returns this store with the credentials of another; empty unless both are in one bucket or on one volume. */
    public Optional<Store> reachedLike(Store other) {
        Place mine =
                place instanceof S3 kept && other.place instanceof S3 newer ? newer.at(kept.prefix()) : other.place;
        return Optional.of(new Store(mine, other.serviceAccountName)).filter(this::isSamePlace);
    }

    private Optional<String> endpoint() {
        return place instanceof S3 s3 ? s3.endpoint() : Optional.empty();
    }
}
