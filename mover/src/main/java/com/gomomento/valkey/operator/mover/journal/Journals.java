package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.backup.BackupFolder;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.JournalTimes;
import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.mover.store.Store;
import com.gomomento.valkey.operator.mover.task.Fields;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The journals in a store. It has several if a cluster was made again, or if clusters share it. */
public final class Journals {

    /** A journal that has times, and its last file. */
    private record Found(JournalFolder folder, JournalFile last, Span times) {

        BackupFolder.Entry entry() {
            Writer writer = last.writer().orElseThrow();
            return new BackupFolder.Entry(
                    folder.name(), writer.cluster(), times.until(), 0, Optional.of(writer.provenance()));
        }

        String words() {
            return folder.name() + " (" + entry().cluster() + ", " + times.from() + " to " + times.until() + ")";
        }
    }

    private Journals() {}

    /** Prints one line of JSON for each journal, like those for backups. */
    public static void print(Store store, Consumer<String> lines) {
        for (Found found : withTimes(folders(store))) {
            new JournalTimes(found.times(), found.last().gaps())
                    .inWholeSeconds()
                    .ifPresent(times -> lines.accept(Fields.JSON
                            .createObjectNode()
                            .put("stored", found.folder().name())
                            .put("takenAt", times.all().until().toString())
                            .put("cluster", found.entry().cluster())
                            .put(
                                    "message",
                                    "a journal of the times since "
                                            + times.all().from() + (times.gaps().isEmpty() ? "" : ", with gaps"))
                            .toString()));
        }
    }

    /** Returns the journal that is meant, or throws a {@link Refusal} that names all. */
    static JournalFolder choose(JournalTime asked, Store store) {
        if (asked.journal().isPresent()) {
            return new JournalFolder(store, asked.journal().get());
        }
        List<JournalFolder> folders = folders(store);
        if (folders.isEmpty()) {
            throw new Refusal(
                    store.location("") + " has no journal; correct the store, or restore a backup by its name");
        }
        if (folders.size() == 1) {
            return folders.getFirst();
        }
        List<Found> all = withTimes(folders);
        List<Found> possible = all.stream()
                .filter(found -> asked.time().stream()
                        .noneMatch(time -> time.isBefore(found.times().from())
                                || time.isAfter(found.times().until())))
                .toList();
        // As with backups, a cluster and the earlier ones whose data it continues count as one.
        if (new BackupFolder("", possible.stream().map(Found::entry).toList()).newest()
                instanceof BackupFolder.Found newest) {
            return new JournalFolder(store, JournalTime.journalIn(newest.name()).orElseThrow());
        }
        throw new Refusal(store.location("")
                + (possible.isEmpty()
                        ? " has no journal with that time"
                        : " has the journals of several clusters; name one in spec.bootstrap.restore.name")
                + all.stream().map(found -> "; it has " + found.words()).collect(Collectors.joining()));
    }

    private static List<JournalFolder> folders(Store store) {
        return store.folders("").stream()
                .flatMap(name -> JournalTime.journalIn(name).stream())
                .map(uid -> new JournalFolder(store, uid))
                .toList();
    }

    private static List<Found> withTimes(List<JournalFolder> folders) {
        return folders.stream()
                .flatMap(folder -> {
                    JournalFile last = folder.lastReadable(folder.lastNumber().orElse(0));
                    return last.times().map(times -> new Found(folder, last, times)).stream();
                })
                .toList();
    }
}
