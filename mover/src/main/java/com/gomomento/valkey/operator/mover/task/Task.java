package com.gomomento.valkey.operator.mover.task;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.MoverTask.Action;
import com.gomomento.valkey.operator.core.backup.Provenance;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;

/** What the operator tells the mover to do. Asking for a part that the task lacks is a {@link Refusal}. */
public final class Task {
    /**
     * A backup in the store.
     *
     * @param name its folder below the store's prefix. A restore also takes {@code Bootstrap.FromStore.NEWEST}.
     * @param id the UID of its ValkeyBackup, absent for a restore by store and name
     */
    public record BackupName(String name, Optional<String> id) {}

    private final Fields fields;

    private Task(Fields fields) {
        this.fields = fields;
    }

    /** Reads the task from its file. */
    public static Task read(Path file) {
        try {
            return parse(Files.readString(file));
        } catch (IOException e) {
            throw new Failure("the mover's task can't be read from " + file, e);
        }
    }

    /** Reads the task from JSON. */
    public static Task parse(String json) {
        return new Task(Fields.parse(json.getBytes(StandardCharsets.UTF_8), "the mover's task"));
    }

    /** Returns what to do. */
    public Action action() {
        return fields.choice("action", Action.class);
    }

    /** Returns the file that gets the final report. */
    public Optional<Path> resultFile() {
        return fields.optionalPath("resultFile");
    }

    /** Returns the operator's cluster. */
    public Cluster cluster() {
        return Cluster.of(fields.object("cluster"));
    }

    /** Returns where the backups are. */
    public StoreSpec store() {
        return StoreSpec.of(fields.object("store"));
    }

    /** Returns the backup, which a restore of plain files doesn't have. */
    public Optional<BackupName> backup() {
        return fields.optionalObject("backup")
                .map(backup -> new BackupName(backup.text("name"), backup.optionalText("id")));
    }

    /** Returns what a new backup's manifest says of its data. The task of an earlier release's operator has none. */
    public Optional<Provenance> provenance() {
        return fields.provenance();
    }

    /** True if a backup may be written whatever else the store holds. */
    public boolean mayWrite() {
        return fields.optionalFlag("mayWrite").orElse(false);
    }

    /** Returns the plain RDB files to restore, as paths below the store's prefix. */
    public List<String> files() {
        return fields.texts("files");
    }

    /** Returns the slots to refill, which a restore into a new cluster doesn't have. */
    public Optional<SlotSet> slots() {
        // An empty text must not turn a refill into a restore, which begins by flushing.
        return fields.has("slots") ? Optional.of(fields.slots("slots")) : Optional.empty();
    }

    /** True if another mover has checked the backup. The servers may then lack this mover's user at first. */
    public boolean checked() {
        return fields.optionalFlag("checked").orElse(false);
    }

    /** Returns the time of a journal, if the task has its name in place of a backup's. */
    public Optional<JournalTime> journalTime() {
        return backup().map(BackupName::name).flatMap(JournalTime::named);
    }

    /** Returns the slots that a journal must not mark, because they are being refilled. */
    public SlotSet closedSlots() {
        return fields.slots("closedSlots");
    }

    /** Returns when lost slots last came back without the data of the journal. */
    public Optional<Instant> lastEmptied() {
        return fields.optionalTime("lastEmptied");
    }

    /** Returns when a standby got its slots. */
    public Instant formedAt() {
        return fields.time("formedAt");
    }

    /** Returns the time before which a journal has expired. It may change at any time. */
    public Optional<Instant> keepFrom() {
        try {
            return Optional.of(annotation(fields.optionalPath("keepFromFile")))
                    .filter(text -> !text.isEmpty())
                    .map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** True once the user asks for the promotion of a standby. */
    public boolean isCutOverAsked() {
        return annotation(fields.optionalPath("cutOverFile")).equals("true");
    }

    /** Reads the file in which the kubelet shows an annotation of the mover's pod. The text is empty without one. */
    public static String annotation(Optional<Path> file) {
        try {
            return file.isPresent() ? Files.readString(file.get()).strip() : "";
        } catch (IOException e) {
            // The kubelet has not written it yet, or is replacing it.
            return "";
        }
    }

    /** Returns the server to import from. */
    public Source source() {
        return Source.of(fields.object("source"));
    }
}
