package com.gomomento.valkey.operator.mover.task;

import com.gomomento.valkey.operator.core.backup.Store;
import java.nio.file.Path;
import java.util.Optional;

/** Where backups are kept, as the user wrote it, and where the pod has mounted what that needs. */
public sealed interface StoreSpec {
    /**
     * S3-compatible storage. The names of its Secrets are used only in messages.
     *
     * @param credentialsDir absent means that the SDK finds the credentials of the pod's service account
     */
    record S3(Store.S3 place, Optional<Path> credentialsDir, Optional<Path> caFile) implements StoreSpec {}

    /** A PersistentVolumeClaim, and where it is mounted. */
    record Volume(String claimName, Path path) implements StoreSpec {}

    /** Reads the part {@code store} of a task. */
    static StoreSpec of(Fields store) {
        if (store.has("volume")) {
            Fields volume = store.object("volume");
            return new Volume(volume.text("claimName"), Path.of(volume.text("path")));
        }
        Fields s3 = store.object("s3");
        Store.S3 place = new Store.S3(
                s3.text("bucket"),
                s3.optionalText("prefix").orElse(""),
                s3.optionalText("endpoint"),
                s3.optionalText("region"),
                s3.optionalFlag("pathStyle"),
                s3.optionalText("credentialsSecret"),
                s3.optionalText("caSecret"),
                s3.optionalText("encryption")
                        .map(algorithm -> new Store.Encryption(algorithm, s3.optionalText("kmsKeyId"))));
        return new S3(place, s3.optionalPath("credentialsDir"), s3.optionalPath("caFile"));
    }
}
