package com.gomomento.valkey.operator.kubernetes.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.volume.Storage;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StorageFieldsTest {

    @Test
    void readsAllFields() {
        assertThat(read(Map.of(
                        "size",
                        "1.5Gi",
                        "storageClassName",
                        "fast",
                        "fsync",
                        "Always",
                        "whenDeleted",
                        "Delete",
                        "keepUnusedSeconds",
                        60)))
                .contains(new Storage(
                        "1.5Gi",
                        Optional.of("fast"),
                        Storage.Fsync.ALWAYS,
                        Storage.WhenDeleted.DELETE,
                        Duration.ofMinutes(1)));
    }

    @Test
    void readsAPlainNumberAndFillsInTheDefaults() {
        assertThat(read(Map.of("size", 10_000_000_000L, "storageClassName", "")))
                .contains(Storage.of("10000000000"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"10", "127Mi", "10GB", "-1Gi", "9Ei"})
    void refusesASizeThatNoServerCouldUse(String size) {
        assertThatThrownBy(() -> read(Map.of("size", size)))
                .hasMessage(
                        "spec.storage.size is '" + size + "', allowed is a quantity of 128Mi or more, such as 10Gi");
    }

    @Test
    void neverTakesAnEmptyStorageForNone() {
        assertThatThrownBy(() -> read(Map.of())).hasMessage("spec.storage.size is missing");
        assertThat(StorageFields.of(Fields.root(Map.of()))).isEmpty();
    }

    private static Optional<Storage> read(Map<String, Object> storage) {
        return StorageFields.of(Fields.root(Map.of("storage", storage)));
    }
}
