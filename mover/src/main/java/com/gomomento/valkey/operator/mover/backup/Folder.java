package com.gomomento.valkey.operator.mover.backup;

import com.gomomento.valkey.operator.mover.manifest.Manifest;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.task.Refusal;
import com.gomomento.valkey.operator.mover.task.Task;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of one backup, and how the runs of several movers share them. A run's files are named {@code ID.RUN.WHAT}.
 *
 * <p>An old mover may live beside a new one, and wake up at any time. No manifest may then name a file that the other has deleted.
 * So each side first writes, and then reads what the other writes:
 *
 * <ul>
 *   <li>A run that wants to write the manifest creates {@code finishing}, and then looks whether it still has {@code running}.
 *   <li>A run that wants to remove another's files deletes its {@code running}, then looks for its {@code finishing}, and then for a
 *       manifest that names the files.
 * </ul>
 *
 * <p>At least one of them sees the other. This needs a store that shows a write at once, but no conditional write.
 */
final class Folder {
    static final String RUNNING = "running";
    static final String FINISHING = "finishing";
    static final String DRAFT = "manifest";

    private final Store store;
    private final String name;
    private final String id;
    private final Pattern own;

    Folder(Store store, Task task) {
        Task.BackupName backup = task.backup().orElseThrow(() -> new Refusal("the mover's task names no backup"));
        this.store = store;
        this.name = backup.name();
        this.id = backup.id()
                .filter(text -> text.matches("[A-Za-z0-9-]+"))
                .orElseThrow(() -> new Refusal("the mover's task has no UID of a ValkeyBackup"));
        if (name.contains("/") || name.equals(".") || name.equals("..")) {
            throw new Refusal("'" + name + "' is no name of a ValkeyBackup");
        }
        this.own = Pattern.compile(
                Pattern.quote(id) + "\\.([0-9a-f]{16})\\.(shard-\\d+\\.rdb|running|finishing|manifest)");
    }

    String id() {
        return id;
    }

    String file(String run, String what) {
        return id + "." + run + "." + what;
    }

    String path(String file) {
        return name + "/" + file;
    }

    String location() {
        return store.location(name);
    }

    /** Returns this backup's manifest. Throws a {@link Refusal} if the folder holds the manifest of another backup. */
    Optional<Manifest> manifest() {
        Optional<Manifest> manifest = Manifest.read(store, name);
        if (manifest.isPresent() && !manifest.get().id().equals(id)) {
            throw new Refusal(location() + " already holds another backup, which is never overwritten;"
                    + " create a ValkeyBackup of another name");
        }
        return manifest;
    }

    /** Writes the manifest. Returns false if the folder already had one. */
    boolean publish(String run, Manifest manifest) {
        return store.create(Manifest.path(name), manifest.toJson(), path(file(run, DRAFT)));
    }

    /** Deletes the manifest if it says that it is this backup's, in whichever format. */
    void deleteManifest() {
        if (store.readSmall(Manifest.path(name)).filter(this::hasThisId).isPresent()) {
            store.delete(Manifest.path(name));
        }
    }

    private boolean hasThisId(byte[] manifest) {
        try {
            return Fields.parse(manifest, "").text("id").equals(id);
        } catch (Refusal e) {
            return false;
        }
    }

    boolean hasAllFilesOf(Manifest manifest) {
        return manifest.shards().stream()
                .allMatch(shard -> store.size(path(shard.file())).orElse(-1) == shard.bytes());
    }

    void mark(String run, String mark) {
        try (Store.Upload upload = store.upload(path(file(run, mark)), 0)) {
            upload.complete();
        }
    }

    boolean isMarked(String run, String mark) {
        return store.size(path(file(run, mark))).isPresent();
    }

    void unmark(String run, String mark) {
        store.delete(path(file(run, mark)));
    }

    /** Returns the runs that have a file or an upload. */
    Set<String> runs() {
        Set<String> runs = new TreeSet<>();
        Stream.concat(
                        store.list(name, id + ".").stream(),
                        store.unfinished(name, id + ".").stream().map(Store.Unfinished::name))
                .map(own::matcher)
                .filter(Matcher::matches)
                .forEach(file -> runs.add(file.group(1)));
        return runs;
    }

    /** Ends the other runs, and removes their files. The files of a run that may still write the manifest stay. */
    void clearOthers(String run) {
        for (String other : runs()) {
            if (!other.equals(run)) {
                unmark(other, RUNNING);
                boolean finishing = isMarked(other, FINISHING);
                if (manifest().filter(manifest -> isBy(other, manifest)).isPresent()) {
                    remove(other, file -> !file.endsWith(".rdb"));
                } else if (!finishing) {
                    remove(other);
                }
            }
        }
    }

    boolean isBy(String run, Manifest manifest) {
        return manifest.shards().stream().anyMatch(shard -> shard.file().startsWith(file(run, "")));
    }

    void remove(String run) {
        remove(run, _ -> true);
    }

    /** Aborts the uploads first, because an upload could still become a file. */
    private void remove(String run, Predicate<String> which) {
        Predicate<String> chosen = own.asMatchPredicate().and(which);
        store.unfinished(name, file(run, "")).stream()
                .filter(upload -> chosen.test(upload.name()))
                .forEach(upload -> upload.abort().run());
        store.list(name, file(run, "")).stream().filter(chosen).forEach(file -> store.delete(path(file)));
    }

    void deleteIfEmpty() {
        store.deleteIfEmpty(name);
    }
}
