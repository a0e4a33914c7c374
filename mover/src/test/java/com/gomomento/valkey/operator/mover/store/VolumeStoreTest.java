package com.gomomento.valkey.operator.mover.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.mover.task.Failure;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.StoreSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeStoreTest {
    private static Store on(Path root) {
        return Store.open(new StoreSpec.Volume("backups", root));
    }

    @Test
    void aFileAppearsOnlyWhenCompletedAndItsGroupCanReadAndDeleteIt(@TempDir Path root) throws IOException {
        int setgid = 1 << 10;
        Files.setAttribute(root, "unix:mode", setgid | 0b111_111_000);
        try (Store store = on(root);
                Store.Upload upload = store.upload("a b/file", 0)) {
            upload.write(new byte[] {1, 2, 3}, 1, 2);
            assertThat(store.size("a b/file")).isEmpty();
            assertThat(store.list("a b", "")).isEmpty();
            upload.complete();
            assertThat(store.read("/a b//./file")).hasBinaryContent(new byte[] {2, 3});
        }
        assertThat((int) Files.getAttribute(root.resolve("a b"), "unix:mode") & (setgid | 0b111_000))
                .isEqualTo(setgid | 0b111_000);
        assertThat((int) Files.getAttribute(root.resolve("a b/file"), "unix:mode") & 0b110_000)
                .isEqualTo(0b110_000);
    }

    @Test
    void anAbortedUploadCannotBeCompleted(@TempDir Path root) {
        try (Store store = on(root);
                Store.Upload upload = store.upload("b/file", 0)) {
            store.unfinished("b", "fi").getFirst().abort().run();
            assertThatThrownBy(upload::complete)
                    .isInstanceOf(Failure.class)
                    .hasMessageContaining("something else has removed it");
            assertThat(root.resolve("b")).isEmptyDirectory();
        }
    }

    @Test
    void creatingReplacesNothing(@TempDir Path root) {
        try (Store store = on(root)) {
            assertThat(store.create("b/file", new byte[] {1}, "b/draft")).isTrue();
            assertThat(store.create("b/file", new byte[] {2}, "b/draft")).isFalse();
            store.deleteIfEmpty("b");
            assertThat(root.resolve("b/file")).hasBinaryContent(new byte[] {1});
            assertThat(store.unfinished("b", "")).isEmpty();
        }
    }

    @Test
    void noPathLeadsOutOfTheVolume(@TempDir Path folder) throws IOException {
        Path root = Files.createDirectory(folder.resolve("volume"));
        Files.writeString(folder.resolve("beside"), "x");
        Files.createSymbolicLink(root.resolve("link"), folder);
        Files.createSymbolicLink(root.resolve("latest.rdb"), Files.writeString(root.resolve("monday..rdb"), "x"));
        try (Store store = on(root)) {
            for (String path : List.of("../beside", "a/../../beside", "link/beside")) {
                assertThatThrownBy(() -> store.read(path))
                        .isInstanceOf(Refusal.class)
                        .hasMessageContaining("leads out of the store");
                assertThatThrownBy(() -> store.delete(path)).isInstanceOf(Refusal.class);
            }
            assertThat(store.size("latest.rdb")).hasValue(1);
            assertThat(store.size("monday..rdb")).hasValue(1);
        }
    }

    /** Otherwise a deletion would report success, and the files would stay for ever. */
    @Test
    void aMissingMountIsNoEmptyStore(@TempDir Path folder) {
        try (Store store = on(folder.resolve("missing"))) {
            assertThatThrownBy(() -> store.list("b", ""))
                    .isInstanceOf(Failure.class)
                    .hasMessageContaining("not mounted");
        }
    }
}
