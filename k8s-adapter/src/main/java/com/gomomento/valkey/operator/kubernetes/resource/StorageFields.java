package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.volume.Storage;
import com.gomomento.valkey.operator.core.volume.UnusedVolume;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The fields about volumes: {@code spec.storage} and {@code status.unusedVolumes}. */
final class StorageFields {
    static final SortedMap<String, Storage.Fsync> FSYNC =
            Check.sortedCopy(Map.of("EverySecond", Storage.Fsync.EVERY_SECOND, "Always", Storage.Fsync.ALWAYS));

    static final SortedMap<String, Storage.WhenDeleted> WHEN_DELETED =
            Check.sortedCopy(Map.of("Retain", Storage.WhenDeleted.RETAIN, "Delete", Storage.WhenDeleted.DELETE));

    static final SortedMap<String, UnusedVolume.Writes> LOST_WRITES = Check.sortedCopy(Map.of(
            "None",
            UnusedVolume.Writes.NONE,
            "Unknown",
            UnusedVolume.Writes.UNKNOWN,
            "Likely",
            UnusedVolume.Writes.LIKELY));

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
                storage.word("whenDeleted", WHEN_DELETED).orElse(Storage.WhenDeleted.RETAIN),
                storage.integer("keepUnusedSeconds").map(Duration::ofSeconds).orElse(Storage.KEEP_UNUSED)));
    }

    /** Reads {@code status.unusedVolumes}. */
    static List<UnusedVolume> unused(Fields status) {
        return status.objects("unusedVolumes").stream()
                .map(line -> new UnusedVolume(
                        line.requiredText("name"),
                        new ShardId(line.requiredInteger("shard")),
                        line.requiredWord("lostWrites", LOST_WRITES),
                        line.time("expiresAt")))
                .toList();
    }

    /** Writes {@code status.unusedVolumes}; empty if there are none. */
    static Optional<List<Map<String, Object>>> json(List<UnusedVolume> volumes) {
        return Optional.of(volumes.stream().map(StorageFields::json).toList()).filter(lines -> !lines.isEmpty());
    }

    private static Map<String, Object> json(UnusedVolume volume) {
        Map<String, Object> line = new LinkedHashMap<>();
        line.put("name", volume.name());
        line.put("shard", volume.shard().index());
        LOST_WRITES.forEach((word, writes) -> {
            if (writes == volume.lostWrites()) {
                line.put("lostWrites", word);
            }
        });
        volume.expiresAt().ifPresent(time -> line.put("expiresAt", time.toString()));
        return line;
    }
}
