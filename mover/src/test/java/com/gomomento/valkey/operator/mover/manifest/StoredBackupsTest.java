package com.gomomento.valkey.operator.mover.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Provenance;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import com.gomomento.valkey.operator.mover.task.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which backups a store lists, and which of them is the newest. */
class StoredBackupsTest {
    private final Path folder;
    private final StoreSpec spec;

    StoredBackupsTest(@TempDir Path folder) {
        this.folder = folder;
        this.spec = new StoreSpec.Volume("backups", folder);
    }

    @Test
    void theNewestIsTheOneThatWasTakenLastWhateverItsName() throws IOException {
        write("b", "orders", 1);
        write("a", "orders", 2);
        Files.createDirectory(folder.resolve("unfinished"));

        assertThat(newest()).isEqualTo("a");
    }

    /** A second drill has the name of the first, and would get the old data that the first one has written. */
    @Test
    void aSharedStoreHasNoNewestBackup() throws IOException {
        write("b", "orders", 1);
        write("a", "drill", 2);

        assertThatThrownBy(this::newest).hasMessageContainingAll("several clusters", "shop/orders", "shop/drill");
    }

    @Test
    void aManifestKeepsWhyItsBackupIsNotTheNewest() throws IOException {
        Provenance lost =
                new Provenance("uid", Instant.EPOCH, List.of("older"), Optional.of("first"), true, Optional.of("b"));
        write("a", "orders", 2, Optional.of(lost));
        List<String> lines = new ArrayList<>();

        try (Store store = Store.open(spec)) {
            StoredBackups.print(store, lines::add);
        }

        assertThat(lines).singleElement().asString().contains("DataLost");
        assertThatThrownBy(this::newest).hasMessageContaining("DataLost");
        try (Store store = Store.open(spec)) {
            assertThat(Manifest.read(store, "a").orElseThrow().provenance()).contains(lost);
        }
    }

    @Test
    void aManifestThatCannotBeReadIsListedAndMayBeTheNewest() throws IOException {
        assertThatThrownBy(this::newest).hasMessageContaining("has no backup");
        write("a", "orders", 1);
        Files.writeString(Files.createDirectory(folder.resolve("b")).resolve(Manifest.FILE), "{\"format\": 2}");
        List<String> lines = new ArrayList<>();

        try (Store store = Store.open(spec)) {
            StoredBackups.print(store, lines::add);
        }

        assertThat(lines).hasSize(2);
        assertThat(lines.getFirst()).contains("1970-01-01T00:00:01Z", "shop/orders");
        assertThat(lines.getLast()).contains("has format 2");
        assertThatThrownBy(this::newest).hasMessageContaining("the newest backup is not known");
    }

    @Test
    void theFolderOfAnotherToolIsNoBackup() throws IOException {
        write("a", "orders", 1);
        Files.writeString(
                Files.createDirectory(folder.resolve("export")).resolve(Manifest.FILE), "{\"format\": \"rdb\"}");

        assertThat(newest()).isEqualTo("a");
        try (Store store = Store.open(spec)) {
            assertThatThrownBy(() -> StoredBackups.find(new Task.BackupName("export", Optional.empty()), store))
                    .hasMessageContainingAll("was written by another program", "spec.bootstrap.restore.files");
        }
    }

    private String newest() {
        try (Store store = Store.open(spec)) {
            return StoredBackups.find(new Task.BackupName(Bootstrap.FromStore.NEWEST, Optional.empty()), store)
                    .name();
        }
    }

    private void write(String name, String cluster, long second) throws IOException {
        write(name, cluster, second, Optional.empty());
    }

    private void write(String name, String cluster, long second, Optional<Provenance> provenance) throws IOException {
        Instant at = Instant.ofEpochSecond(second);
        Manifest.Shard shard = new Manifest.Shard(
                0, SlotSet.ALL, "file", 1, "0".repeat(64), at, "9.1.0", 80, List.of(), List.of(), 1, Optional.empty());
        Files.write(
                Files.createDirectory(folder.resolve(name)).resolve(Manifest.FILE),
                new Manifest("id", "shop", cluster, ClusterMode.CLUSTER, at, List.of(shard), provenance).toJson());
    }
}
