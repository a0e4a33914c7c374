package com.gomomento.valkey.operator.kubernetes.objects;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import com.gomomento.valkey.operator.kubernetes.http.Json;
import com.gomomento.valkey.operator.kubernetes.http.KubeObject;
import com.gomomento.valkey.operator.kubernetes.resource.BackupEncoder;
import com.gomomento.valkey.operator.kubernetes.resource.Decoded;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps a copy of a Completed ValkeyBackup's status and UID in an annotation, which backup tools restore. Without it, a restored ValkeyBackup
 * would look like the request for a new backup.
 */
public final class BackupNotes {

    private static final String ANNOTATION = Markers.PREFIX + "completed";

    private static final BackupStatus UNKNOWN = BackupStatus.NEW.in(
            BackupStatus.State.FAILED,
            "it was restored without its status, and is not taken again; if the store has its files, restore them with spec.bootstrap.restore.store and name",
            false);

    private BackupNotes() {}

    /** Returns the annotations for a Completed backup. */
    public static Map<String, String> of(Backup backup) {
        Map<String, Object> status = new TreeMap<>(BackupEncoder.status(backup.name(), backup.status()));
        status.values().removeIf(Objects::isNull);
        Map<String, Object> note =
                Map.of("name", backup.name(), "uid", backup.note().original().orElse(backup.uid()), "status", status);
        return Map.of(ANNOTATION, Json.text(note));
    }

    /** Reads a ValkeyBackup. If it has no status, the one in its annotation counts. */
    public static Decoded<Backup> read(KubeObject object) {
        Decoded<Backup> decoded = MirrorEntries.backup(object);
        if (!(decoded instanceof Decoded.Usable<Backup>(Backup backup))) {
            return decoded;
        }
        boolean hasStatus = object.at("status").has("state");
        Optional<Backup> noted =
                noted(object).filter(copy -> !hasStatus || copy.status().equals(backup.status()));
        if (noted.isPresent()) {
            Optional<String> original = Optional.of(noted.get().uid()).filter(uid -> !uid.equals(backup.uid()));
            return with(backup, backup.keep(), noted.get().status(), new Backup.Note(original, hasStatus));
        }
        boolean restored = object.metadata().at("labels").has(CopyGuard.RESTORED);
        if (!restored || (hasStatus && !backup.status().equals(UNKNOWN))) {
            return with(backup, backup.keep(), backup.status(), new Backup.Note(Optional.empty(), !backup.isGood()));
        }
        // Its name may be the only record of good files in the store, so it is not deleted with the other failed
        // backups.
        return with(
                backup,
                backup.keep().or(() -> Optional.of(true)),
                UNKNOWN,
                new Backup.Note(Optional.empty(), hasStatus));
    }

    /** Returns the backup as its annotation has it. Empty if the annotation was copied from another backup, or can't be read. */
    private static Optional<Backup> noted(KubeObject object) {
        try {
            String text = object.metadata().at("annotations").text(ANNOTATION).orElse("{}");
            KubeObject note = new KubeObject(Json.read(text.getBytes(StandardCharsets.UTF_8)));
            Map<String, Object> metadata = Map.of(
                    "name", note.text("name").orElse(""),
                    "uid", note.text("uid").orElse(""));
            KubeObject copy = new KubeObject(Map.of(
                    "metadata", metadata,
                    "spec", object.at("spec").fields(),
                    "status", note.at("status").fields()));
            return MirrorEntries.backup(copy) instanceof Decoded.Usable<Backup>(Backup backup)
                            && backup.isGood()
                            && backup.name().equals(object.objectName().name())
                    ? Optional.of(backup)
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Decoded<Backup> with(Backup backup, Optional<Boolean> keep, BackupStatus status, Backup.Note note) {
        return new Decoded.Usable<>(new Backup(
                backup.name(),
                backup.uid(),
                backup.version(),
                backup.createdAt(),
                backup.clusterRef(),
                backup.scheduled(),
                keep,
                status,
                note));
    }
}
