package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.volume.Storage;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Reads {@code spec.storage}. */
final class StorageFields {
    static final SortedMap<String, Storage.Fsync> FSYNC =
            Check.sortedCopy(Map.of("EverySecond", Storage.Fsync.EVERY_SECOND, "Always", Storage.Fsync.ALWAYS));

    static final SortedMap<String, Storage.WhenDeleted> WHEN_DELETED =
            Check.sortedCopy(Map.of("Retain", Storage.WhenDeleted.RETAIN, "Delete", Storage.WhenDeleted.DELETE));

    private StorageFields() {}

    /** A field that can't be read is an error. If it were left out, the spec would ask to remove the volumes. */
    static Optional<Storage> of(Fields spec) {
        if (!spec.has("storage")) {
            return Optional.empty();
        }
        Fields storage = spec.object("storage");
        String size =
                storage.scalar("size").orElseThrow(() -> new UnreadableFieldException("spec.storage.size is missing"));
        Check.that(
                Storage.bytes(size).orElse(0L) >= Storage.LEAST_BYTES,
                "spec.storage.size is '" + size + "', allowed is a quantity of " + (Storage.LEAST_BYTES >> 20)
                        + "Mi or more, such as 10Gi");
        return Optional.of(new Storage(
                size,
                storage.text("storageClassName"),
                storage.word("fsync", FSYNC).orElse(Storage.Fsync.EVERY_SECOND),
                storage.word("whenDeleted", WHEN_DELETED).orElse(Storage.WhenDeleted.RETAIN)));
    }
}
