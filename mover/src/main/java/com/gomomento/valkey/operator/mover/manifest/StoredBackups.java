package com.gomomento.valkey.operator.mover.manifest;

import com.gomomento.valkey.operator.core.backup.BackupFolder;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Provenance;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Cluster;
import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Task;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import tools.jackson.databind.node.ObjectNode;

/**
 * The backups in a store, as their manifests describe them.
 *
 * @param location how messages name the store
 * @param unreadable why a manifest was refused, by the name of its backup
 */
public record StoredBackups(String location, List<Named> readable, SortedMap<String, String> unreadable) {
    /** A backup's folder has the name of a ValkeyBackup. Other folders, such as {@code lost+found}, may be closed to the mover. */
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]*");

    private static final int READ_AT_ONCE = 8;

    /**
     * A backup, and the name of its folder.
     *
     * @param note why it was chosen in place of newer ones
     */
    public record Named(String name, Manifest manifest, Optional<String> note) {
        private BackupFolder.Entry entry() {
            return new BackupFolder.Entry(
                    name,
                    manifest.namespace() + "/" + manifest.cluster(),
                    manifest.takenAt(),
                    manifest.keys(),
                    manifest.provenance());
        }
    }

    /** Prints one line of JSON for each backup. The kubectl plugin reads these lines in the mover's log. */
    public static void print(Store store, Consumer<String> lines) {
        StoredBackups all = read(store);
        for (Named backup : all.readable) {
            BackupFolder.Entry entry = backup.entry();
            ObjectNode line = line(backup.name())
                    .put(
                            "takenAt",
                            entry.takenAt().truncatedTo(ChronoUnit.SECONDS).toString())
                    .put("cluster", entry.cluster())
                    .put("shards", backup.manifest().shards().size())
                    .put("keys", entry.keys())
                    .put("bytes", backup.manifest().bytes());
            entry.flaw().ifPresent(flaw -> line.put("message", flaw));
            lines.accept(line.toString());
        }
        all.unreadable.forEach(
                (name, why) -> lines.accept(line(name).put("message", why).toString()));
    }

    private static ObjectNode line(String name) {
        return Fields.JSON.createObjectNode().put("stored", name);
    }

    /** Returns the backup that a restore asks for. The refusal of a wrong name has the right ones. */
    public static Named find(Task.BackupName wanted, Store store) {
        if (wanted.name().equals(Bootstrap.FromStore.NEWEST)) {
            return read(store).newest();
        }
        String location = store.location(Manifest.path(wanted.name()));
        Manifest manifest = Manifest.read(store, wanted.name())
                .orElseThrow(() -> new Refusal(location
                        + " does not exist, so the store has no complete backup of this name; name another backup"
                        + read(store).folder().choices()));
        if (!wanted.id().orElse(manifest.id()).equals(manifest.id())) {
            throw new Refusal(location + " belongs to another ValkeyBackup of the same name; "
                    + "to use it all the same, restore by store and name");
        }
        return new Named(wanted.name(), manifest, Optional.empty());
    }

    /** Throws a {@link Refusal} if the backup or the journal of this name would be a cluster's first one in the folder of another cluster. */
    public static void requireOwnFolder(String name, Cluster cluster, Provenance writer, Store store) {
        Optional<String> refusal =
                read(store).folder().refusal(name, cluster.namespace() + "/" + cluster.name(), writer);
        if (refusal.isPresent()) {
            throw new Refusal(refusal.get());
        }
    }

    /** Reads all manifests of a store. */
    public static StoredBackups read(Store store) {
        SortedMap<String, String> unreadable = Collections.synchronizedSortedMap(new TreeMap<>());
        List<Named> readable = store.folders("").stream()
                .filter(NAME.asMatchPredicate())
                .gather(Gatherers.mapConcurrent(READ_AT_ONCE, name -> {
                    try {
                        return Manifest.read(store, name).map(manifest -> new Named(name, manifest, Optional.empty()));
                    } catch (Manifest.Foreign e) {
                        return Optional.<Named>empty();
                    } catch (Refusal e) {
                        unreadable.put(name, String.valueOf(e.getMessage()));
                        return Optional.<Named>empty();
                    }
                }))
                .flatMap(Optional::stream)
                .toList();
        return new StoredBackups(store.location(""), readable, unreadable);
    }

    private BackupFolder folder() {
        return new BackupFolder(location, readable.stream().map(Named::entry).toList());
    }

    private Named newest() {
        if (!unreadable.isEmpty()) {
            throw new Refusal("the newest backup is not known, so name one" + folder().choices() + "; "
                    + unreadable.firstEntry().getValue());
        }
        return switch (folder().newest()) {
            case BackupFolder.Unclear(String question) -> throw new Refusal(question);
            case BackupFolder.Found(String name, Optional<String> note) ->
                readable.stream()
                        .filter(backup -> backup.name().equals(name))
                        .map(backup -> new Named(name, backup.manifest(), note))
                        .findFirst()
                        .orElseThrow();
        };
    }
}
