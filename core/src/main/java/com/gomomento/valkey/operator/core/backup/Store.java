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
     */
    public record S3(
            String bucket,
            String prefix,
            Optional<String> endpoint,
            Optional<String> region,
            Optional<Boolean> pathStyle,
            Optional<String> credentialsSecret,
            Optional<String> caSecret)
            implements Place {}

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

    private Optional<String> endpoint() {
        return place instanceof S3 s3 ? s3.endpoint() : Optional.empty();
    }
}
