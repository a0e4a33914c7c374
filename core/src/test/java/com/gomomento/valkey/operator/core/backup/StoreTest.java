package com.gomomento.valkey.operator.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.scene.Scene;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Where backups are kept, and which store a restore reads. */
class StoreTest {
    @Test
    void theLocationOfABackupIsItsFolderBelowThePrefix() {
        assertThat(Backups.bucket("s3").location("nightly")).isEqualTo("s3://dumps/orders/nightly");
        assertThat(Backups.bucket("", Optional.empty(), "s3").location("nightly"))
                .isEqualTo("s3://dumps/nightly");
        assertThat(Backups.VOLUME.location("nightly")).isEqualTo("pvc://backups/nightly");
    }

    @Test
    void otherCredentialsLeadToTheSameFiles() {
        assertThat(Backups.bucket("old").isSamePlace(Backups.bucket("new"))).isTrue();
        assertThat(Backups.VOLUME.isSamePlace(new Store(Backups.VOLUME.place(), Optional.of("reader"))))
                .isTrue();
    }

    @Test
    void anotherPrefixEndpointOrKindOfStoreHasOtherFiles() {
        assertThat(List.of(
                        Backups.bucket("carts", Optional.empty(), "s3"),
                        Backups.bucket("orders", Optional.of("https://minio:9000"), "s3"),
                        Backups.VOLUME))
                .noneMatch(Backups.bucket("s3")::isSamePlace);
    }

    @Test
    void aRestoreUsesTheServiceAccountOfTheBackupUnlessItNamesAnother() {
        Store written = new Store(Backups.VOLUME.place(), Optional.of("writer"));
        Backup backup = Backups.named("nightly", Scene.NOW, Backups.completed("uid-1", written, Scene.NOW));

        assertThat(new Bootstrap.FromBackup("nightly", Optional.empty()).store(backup))
                .isEqualTo(written);
        assertThat(new Bootstrap.FromBackup("nightly", Optional.of("reader")).store(backup))
                .isEqualTo(new Store(written.place(), Optional.of("reader")));
    }

    @Test
    void onlyARestoreOfABackupAsksForAValkeyBackup() {
        assertThat(new Bootstrap.FromBackup("nightly", Optional.empty()).backupName())
                .contains("nightly");
        assertThat(new Bootstrap.FromStore(Backups.VOLUME, "weekly").backupName())
                .contains("weekly");
        assertThat(new Bootstrap.FromFiles(Backups.VOLUME, List.of("dump.rdb")).backupName())
                .isEmpty();
        assertThat(new Bootstrap.Import(Backups.REDIS, false).backupName()).isEmpty();
    }
}
