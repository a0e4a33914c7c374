package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.backup.Ancestry;
import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.JournalStatus;
import com.gomomento.valkey.operator.core.backup.JournalTimes;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a ValkeyBackup, and what the status of a ValkeyCluster says of backups, restores and imports. */
final class BackupDecoder {
    private BackupDecoder() {}

    static Backup backup(CustomObject object, Fields metadata, Fields root) {
        Fields status = root.object("status");
        return new Backup(
                object.name(),
                object.uid(),
                metadata.text("resourceVersion").orElse(""),
                metadata.time("creationTimestamp").orElse(Instant.EPOCH),
                root.object("spec").requiredText("clusterRef"),
                metadata.object("labels").has(BackupEncoder.SCHEDULED),
                // Whoever writes something else there does not want the backup deleted.
                metadata.object("annotations")
                        .text(Backup.KEEP)
                        .map(value -> !value.strip().equalsIgnoreCase("false")),
                new BackupStatus(
                        status.word("state", words(BackupStatus.State.values())).orElse(BackupStatus.State.PENDING),
                        status.text("message").orElse(""),
                        status.text("clusterUID")
                                .map(uid -> new BackupStatus.Origin(
                                        uid,
                                        BackupFields.store(status),
                                        Ancestry.parse(status.text("ancestry").orElse(""))
                                                .ancestors())),
                        status.time("takenAt")
                                .map(at -> new BackupStatus.Content(at, count(status, "keys"), count(status, "bytes"))),
                        status.integer("failures").orElse(0),
                        status.time("retryAt"),
                        status.flag("leftovers")));
    }

    static Optional<BackupSummary> summary(Fields status) {
        Fields backup = status.object("backup");
        return status.has("backup")
                ? Optional.of(new BackupSummary(
                        backup.time("lastSuccess"),
                        backup.text("lastBackup"),
                        backup.time("next"),
                        backup.time("lastLoss"),
                        backup.time("lastEmptied"),
                        journal(backup.object("continuous"))))
                : Optional.empty();
    }

    private static Optional<JournalStatus> journal(Fields journal) {
        List<Span> gaps = journal.objects("gaps").stream()
                .flatMap(gap -> span(gap).stream())
                .toList();
        return journal.text("location")
                .map(location -> new JournalStatus(
                        location,
                        span(journal).map(all -> new JournalTimes(all, gaps)),
                        journal.text("message").orElse("")));
    }

    private static Optional<Span> span(Fields span) {
        return span.time("from").flatMap(from -> span.time("until").map(until -> new Span(from, until)));
    }

    static Optional<Fill> fill(Fields status) {
        return Stream.of(MoverUser.RESTORE, MoverUser.IMPORT)
                .filter(user -> status.has(user.purpose()))
                .map(user -> fill(user, status.object(user.purpose())))
                .reduce((first, second) -> first.isUnfinished() ? first : second);
    }

    private static Fill fill(MoverUser user, Fields fill) {
        return new Fill(
                user,
                fill.text("slots")
                        .map(slots -> new Fill.Lost(
                                slots(slots),
                                fill.integers("shards").stream()
                                        .map(ShardId::new)
                                        .toList())),
                fill.requiredWord("state", words(Fill.State.values())),
                fill.text("message").orElse(""),
                fill.text("backup"),
                new Fill.Attempt(
                        fill.integer("attempt").orElse(0),
                        fill.text("inputs").orElse(""),
                        fill.integer("failures").orElse(0),
                        fill.time("retryAt")),
                new MoverReport.Progress(
                        count(fill, "copiedKeys"),
                        count(fill, "copiedBytes"),
                        count(fill, "totalBytes"),
                        count(fill, "lagBytes"),
                        count(fill, "crossSlotCommands"),
                        Stream.concat(fill.time("takenAt").stream(), fill.time("reached").stream())
                                .findFirst(),
                        count(fill, "lagSeconds")),
                fill.has("inPlace") ? Optional.of(inPlace(fill.object("inPlace"))) : Optional.empty());
    }

    private static Fill.InPlace inPlace(Fields restore) {
        Ancestry.Source source = Ancestry.parse(restore.requiredText("location"))
                .source()
                .orElseThrow(() -> new UnreadableFieldException("status.restore.inPlace.location names no store"));
        return new Fill.InPlace(
                source.store(),
                restore.text("backupUID"),
                restore.requiredText("undoBackup"),
                restore.time("completedAt"));
    }

    static Optional<RestoreRequest> request(Fields status) {
        Fields request = status.object("restoreRequest");
        return request.text("request")
                .map(text -> new RestoreRequest(
                        text,
                        request.requiredWord("state", words(RestoreRequest.State.values())),
                        request.text("message").orElse(""),
                        request.time("latest"),
                        request.text("undoBackup"),
                        request.text("checked").orElse(""),
                        request.integer("failures").orElse(0),
                        new RestoreRequest.Attempt(
                                request.integer("attempt").orElse(0),
                                request.text("inputs").orElse(""),
                                request.flag("started")),
                        request.text("newest")));
    }

    private static SlotSet slots(String text) {
        return SlotSet.of(Stream.of(text.split(",")).map(SlotRange::parse).toList());
    }

    private static long count(Fields fields, String name) {
        return fields.wholeNumber(name).orElse(0);
    }

    private static <E extends Enum<E>> Map<String, E> words(E[] states) {
        Map<String, E> words = new LinkedHashMap<>();
        Stream.of(states).forEach(state -> words.put(BackupEncoder.word(state), state));
        return words;
    }
}
