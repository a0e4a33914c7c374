package com.gomomento.valkey.operator.mover.task;

import java.nio.file.Path;
import java.util.Optional;

/** Where backups are kept, as the user wrote it. */
public sealed interface StoreSpec {
    /**
     * S3-compatible storage. The components that end in {@code Secret} are names of Secrets, used only in messages.
     *
     * @param credentialsDir absent means that the SDK finds the credentials of the pod's service account
     */
    record S3(
            String bucket,
            String prefix,
            Optional<String> endpoint,
            Optional<String> region,
            Optional<Boolean> pathStyle,
            Optional<String> credentialsSecret,
            Optional<Path> credentialsDir,
            Optional<String> caSecret,
            Optional<Path> caFile,
            Optional<String> encryption,
            Optional<String> kmsKeyId)
            implements StoreSpec {}

    /** A PersistentVolumeClaim, and where it is mounted. */
    record Volume(String claimName, Path path) implements StoreSpec {}

    /** Reads the part {@code store} of a task. */
    static StoreSpec of(Fields store) {
        if (store.has("volume")) {
            Fields volume = store.object("volume");
            return new Volume(volume.text("claimName"), Path.of(volume.text("path")));
        }
        Fields s3 = store.object("s3");
        return new S3(
                s3.text("bucket"),
                s3.optionalText("prefix").orElse(""),
                s3.optionalText("endpoint"),
                s3.optionalText("region"),
                s3.optionalFlag("pathStyle"),
                s3.optionalText("credentialsSecret"),
                s3.optionalPath("credentialsDir"),
                s3.optionalText("caSecret"),
                s3.optionalPath("caFile"),
                s3.optionalText("encryption"),
                s3.optionalText("kmsKeyId"));
    }
}
