package com.gomomento.valkey.operator.mover.manifest;

import com.gomomento.valkey.operator.core.backup.Provenance;
import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.wire.Position;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file that marks a folder as a complete backup. A parsed manifest covers each slot exactly once.
 *
 * @param id the UID of the ValkeyBackup
 * @param takenAt when the first shard's snapshot began: every write before it is in the backup
 * @param provenance empty if an earlier release has written the backup
 */
public record Manifest(
        String id,
        String namespace,
        String cluster,
        ClusterMode mode,
        Instant takenAt,
        List<Shard> shards,
        Optional<Provenance> provenance) {

    /** Its name in the folder of its backup. */
    public static final String FILE = "manifest.json";

    /** The version of the stored format. It rises only if an older reader would restore something wrong. */
    public static final int FORMAT = 1;

    /**
     * One shard's plain RDB file.
     *
     * @param slots all of them in Standalone mode; the file's keys of other slots are no part of the backup
     * @param file its name in the backup's folder
     * @param sha256 of the whole file, in hexadecimal
     * @param databases as the server counted just after the snapshot began, so under writes they differ a little from the file
     * @param modules the names of the modules that the server had loaded, whether or not a key needs them
     * @param memoryBytes what the keys, the values and their tables took in the server, without its buffers
     * @param position the file has the writes up to there, so a journal can go on from it; empty if an earlier release has written the backup
     */
    public record Shard(
            int index,
            SlotSet slots,
            String file,
            long bytes,
            String sha256,
            Instant takenAt,
            String serverVersion,
            int rdbVersion,
            List<Database> databases,
            List<String> modules,
            long memoryBytes,
            Optional<Position> position) {

        /** Reads what {@link #writeTo} has written. */
        public static Shard of(Fields shard) {
            String file = shard.text("file");
            if (file.contains("/")) {
                throw shard.wrong("file");
            }
            if (!shard.text("sha256").matches("[0-9a-f]{64}")) {
                throw shard.wrong("sha256");
            }
            return new Shard(
                    shard.smallNumber("index"),
                    shard.slots("slots"),
                    file,
                    shard.number("bytes"),
                    shard.text("sha256"),
                    shard.time("takenAt"),
                    shard.text("serverVersion"),
                    shard.smallNumber("rdbVersion"),
                    shard.objects("databases").stream()
                            .map(database -> new Database(database.smallNumber("index"), database.number("keys")))
                            .toList(),
                    shard.texts("modules"),
                    shard.number("memoryBytes"),
                    shard.has("replicationId") ? Optional.of(Position.of(shard)) : Optional.empty());
        }

        /** Adds its fields to an object of a stored format. */
        public void writeTo(ObjectNode entry) {
            entry.put("index", index)
                    .put("slots", text(slots))
                    .put("file", file)
                    .put("bytes", bytes)
                    .put("sha256", sha256)
                    .put("takenAt", takenAt.toString())
                    .put("serverVersion", serverVersion)
                    .put("rdbVersion", rdbVersion)
                    .put("keys", keys())
                    .put("memoryBytes", memoryBytes);
            position.ifPresent(known -> known.writeTo(entry));
            ArrayNode counts = entry.putArray("databases");
            databases.forEach(database ->
                    counts.addObject().put("index", database.index()).put("keys", database.keys()));
            modules.forEach(entry.putArray("modules")::add);
        }
        /** Returns the number of keys in all databases, which is as exact as {@link #databases}. */
        public long keys() {
            return databases.stream().mapToLong(Database::keys).sum();
        }
    }

    /** A database that had keys. */
    public record Database(int index, long keys) {}

    /** A file of this name that another program has written. */
    static final class Foreign extends Refusal {
        Foreign(String location) {
            super(location + " was written by another program, so its folder is no backup of this operator;"
                    + " a restore reads such a folder if spec.bootstrap.restore.files names it");
        }
    }

    /** True if a mover has written this file, even if it is damaged or of a later format. */
    public static boolean isOurs(Store store, String path) {
        if (store.size(path).orElse(0) > Store.SMALL_FILE) {
            return false;
        }
        String text = new String(store.readSmall(path).orElse(new byte[0]), StandardCharsets.UTF_8);
        return Stream.of("format", "namespace", "takenAt").allMatch(field -> text.contains('"' + field + '"'));
    }

    /** Returns the path of a backup's manifest in its store. */
    public static String path(String backupName) {
        return backupName + "/" + FILE;
    }

    /** Reads a backup's manifest, or nothing if it has none. One that is damaged or of a later format is a {@link Refusal}. */
    public static Optional<Manifest> read(Store store, String backupName) {
        return store.readSmall(path(backupName)).map(json -> parse(json, store.location(path(backupName))));
    }

    /** Parses a manifest, which messages call by its location. */
    public static Manifest parse(byte[] json, String location) {
        Fields fields = Fields.parse(json, location);
        if (!fields.has("takenAt") && !fields.isNumber("format")) {
            throw new Foreign(location);
        }
        long format = fields.number("format");
        if (format != FORMAT) {
            throw new Refusal(location + " has format " + format + ", and this release reads format " + FORMAT
                    + "; use the release of the operator that wrote it, or a later one");
        }
        Manifest manifest = new Manifest(
                fields.text("id"),
                fields.text("namespace"),
                fields.text("cluster"),
                fields.choice("mode", ClusterMode.class),
                fields.time("takenAt"),
                fields.objects("shards").stream().map(Shard::of).toList(),
                fields.provenance());
        if (!coverEachSlotOnce(manifest.shards.stream().map(Shard::slots).toList())) {
            throw new Refusal(location + " is damaged: its shards don't cover each slot exactly once");
        }
        return manifest;
    }

    /** Tells whether each slot is in exactly one of the sets. */
    public static boolean coverEachSlotOnce(List<SlotSet> slots) {
        return slots.stream().mapToInt(SlotSet::size).sum() == SlotSet.COUNT
                && SlotSet.union(slots).equals(SlotSet.ALL);
    }

    /** Returns the number of keys in all shards. */
    public long keys() {
        return shards.stream().mapToLong(Shard::keys).sum();
    }

    /** Returns the size of all shards' files. */
    public long bytes() {
        return shards.stream().mapToLong(Shard::bytes).sum();
    }

    /** Returns the file's content. */
    public byte[] toJson() {
        ObjectNode root = Fields.JSON
                .createObjectNode()
                .put("format", FORMAT)
                .put("id", id)
                .put("namespace", namespace)
                .put("cluster", cluster)
                .put("mode", mode.word())
                .put("takenAt", takenAt.toString());
        provenance.ifPresent(known -> root.set("provenance", Fields.JSON.valueToTree(known.fields())));
        ArrayNode list = root.putArray("shards");
        shards.forEach(shard -> shard.writeTo(list.addObject()));
        return (root.toPrettyString() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Formats slots for the stored format. {@code SlotSet.toString} is for people and may change. */
    public static String text(SlotSet slots) {
        return slots.ranges().stream()
                .map(range -> range.first() == range.last()
                        ? Integer.toString(range.first())
                        : range.first() + "-" + range.last())
                .collect(Collectors.joining(","));
    }

    /** Returns a digest for the checksum of a shard's file. */
    public static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
