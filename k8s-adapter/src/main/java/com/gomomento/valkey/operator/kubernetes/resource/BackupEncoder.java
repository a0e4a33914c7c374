package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.backup.Ancestry;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.BackupSummary;
import com.gomomento.valkey.operator.core.backup.Fill;
import com.gomomento.valkey.operator.core.backup.JournalStatus;
import com.gomomento.valkey.operator.core.backup.JournalTimes;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.RestoreRequest;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.model.ClusterKey;
import com.gomomento.valkey.operator.core.model.ShardId;
import com.gomomento.valkey.operator.core.plan.ClusterStatus;
import com.gomomento.valkey.operator.core.plan.Markers;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes ValkeyBackups, and what the status of a ValkeyCluster says of backups, restores and imports. As in {@link ResourceEncoder}, a null removes a field. */
public final class BackupEncoder {
    /** The label of a ValkeyBackup that the schedule has asked for. */
    static final String SCHEDULED = Markers.PREFIX + "scheduled";

    private BackupEncoder() {}

    /** Returns a ValkeyBackup of the schedule. It has no owner, so that it outlives its cluster. */
    public static Map<String, Object> scheduled(ClusterKey cluster, String name) {
        return Map.of(
                "apiVersion", ValkeyKind.API_VERSION,
                "kind", ValkeyKind.BACKUP.kind(),
                "metadata",
                        Map.of(
                                "name",
                                name,
                                "namespace",
                                cluster.namespace(),
                                "labels",
                                Map.of(SCHEDULED, cluster.name())),
                "spec", Map.of("clusterRef", cluster.name()));
    }

    /** Returns the {@code status} of the ValkeyBackup with this name. */
    public static Map<String, Object> status(String name, BackupStatus status) {
        Optional<Store> store = status.origin().map(BackupStatus.Origin::store);
        Map<String, Object> json = new TreeMap<>();
        json.put("state", word(status.state()));
        put(json, "message", text(status.message()));
        put(json, "clusterUID", status.origin().map(BackupStatus.Origin::clusterUid));
        put(
                json,
                "ancestry",
                status.origin().flatMap(origin -> text(new Ancestry(origin.ancestors(), Optional.empty()).text())));
        put(json, "store", store.map(known -> place(known.place())));
        put(json, "serviceAccountName", store.flatMap(Store::serviceAccountName));
        put(json, "location", store.map(known -> known.location(name)));
        put(json, "takenAt", status.content().map(BackupStatus.Content::takenAt).map(Instant::toString));
        put(json, "keys", status.content().map(BackupStatus.Content::keys));
        put(json, "bytes", status.content().map(BackupStatus.Content::bytes));
        put(json, "failures", positive(status.failures()));
        put(json, "retryAt", status.retryAt().map(Instant::toString));
        put(json, "leftovers", status.leftovers() ? Optional.of(true) : Optional.empty());
        return json;
    }

    /** Adds {@code backup}, {@code restoreRequest}, {@code restore} and {@code import} to the status of a ValkeyCluster. */
    static void addTo(Map<String, Object> json, ClusterStatus status) {
        put(json, "backup", status.backup().map(BackupEncoder::summary));
        put(json, "restoreRequest", status.restoreRequest().map(BackupEncoder::request));
        for (MoverUser user : List.of(MoverUser.RESTORE, MoverUser.IMPORT)) {
            put(
                    json,
                    user.purpose(),
                    status.fill().filter(fill -> fill.user() == user).map(BackupEncoder::fill));
        }
    }

    static String word(Enum<?> state) {
        return Stream.of(state.name().split("_"))
                .map(part -> part.charAt(0) + part.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    private static Map<String, Object> request(RestoreRequest request) {
        Map<String, Object> json = new TreeMap<>(Map.of("request", request.text(), "state", word(request.state())));
        put(json, "message", text(request.message()));
        put(json, "latest", request.latest().map(Instant::toString));
        put(json, "undoBackup", request.undoBackup());
        put(json, "newest", request.newest());
        put(json, "checked", text(request.checked()));
        put(json, "failures", positive(request.failures()));
        put(json, "attempt", positive(request.attempt().number()));
        put(json, "inputs", text(request.attempt().inputs()));
        put(json, "started", Optional.of(request.attempt().started()).filter(Boolean::booleanValue));
        return json;
    }

    private static Map<String, Object> inPlace(Fill.InPlace restore, Optional<String> backup) {
        Ancestry.Source source = new Ancestry.Source(restore.store(), backup, List.of(), false, Optional.empty());
        Map<String, Object> json = new TreeMap<>(Map.of(
                "location", new Ancestry(List.of(), Optional.of(source)).text(), "undoBackup", restore.undoBackup()));
        put(json, "backupUID", restore.id());
        put(json, "completedAt", restore.completedAt().map(Instant::toString));
        return json;
    }

    private static Map<String, Object> summary(BackupSummary summary) {
        Map<String, Object> json = new TreeMap<>();
        put(json, "lastSuccess", summary.lastSuccess().map(Instant::toString));
        put(json, "lastBackup", summary.lastBackup());
        put(json, "next", summary.next().map(Instant::toString));
        put(json, "lastLoss", summary.lastLoss().map(Instant::toString));
        put(json, "lastEmptied", summary.lastEmptied().map(Instant::toString));
        put(json, "continuous", summary.continuous().map(BackupEncoder::journal));
        return json;
    }

    private static Map<String, Object> journal(JournalStatus journal) {
        Map<String, Object> json = new TreeMap<>(Map.of("location", journal.location()));
        put(json, "from", journal.times().map(times -> times.all().from().toString()));
        put(json, "until", journal.until().map(Instant::toString));
        put(
                json,
                "gaps",
                journal.times()
                        .map(JournalTimes::gaps)
                        .filter(gaps -> !gaps.isEmpty())
                        .map(gaps -> gaps.stream()
                                .map(gap -> Map.of(
                                        "from",
                                        gap.from().toString(),
                                        "until",
                                        gap.until().toString()))
                                .toList()));
        put(json, "message", text(journal.message()));
        return json;
    }

    private static Map<String, Object> fill(Fill fill) {
        MoverReport.Progress counts = fill.progress();
        Map<String, Object> json = new TreeMap<>(Map.of(
                "state",
                word(fill.state()),
                "attempt",
                fill.attempt().number(),
                "copiedKeys",
                counts.keys(),
                "copiedBytes",
                counts.bytes()));
        put(json, "message", text(fill.message()));
        put(json, "backup", fill.backup());
        Optional<String> time = counts.takenAt().map(Instant::toString);
        put(json, "takenAt", fill.replaysJournal() ? Optional.empty() : time);
        put(json, "reached", fill.replaysJournal() ? time : Optional.empty());
        put(json, "lagSeconds", positive(counts.lagSeconds()));
        put(json, "slots", fill.lost().map(lost -> lost.slots().toString()));
        put(
                json,
                "shards",
                fill.lost()
                        .map(lost -> lost.shards().stream().map(ShardId::index).toList()));
        put(json, "inputs", text(fill.attempt().inputs()));
        put(json, "failures", positive(fill.attempt().failures()));
        put(json, "retryAt", fill.attempt().retryAt().map(Instant::toString));
        put(json, "totalBytes", positive(counts.totalBytes()));
        boolean imports = fill.user() == MoverUser.IMPORT;
        put(json, "inPlace", fill.inPlace().map(restore -> inPlace(restore, fill.backup())));
        put(json, "lagBytes", Optional.of(counts.lagBytes()).filter(bytes -> imports || bytes > 0));
        put(
                json,
                "crossSlotCommands",
                Optional.of(counts.crossSlotCommands()).filter(commands -> imports || commands > 0));
        return json;
    }

    private static Map<String, Object> place(Store.Place place) {
        return switch (place) {
            case Store.Volume(String claim) -> Map.of("volume", Map.of("claimName", claim));
            case Store.S3 s3 -> {
                Map<String, Object> json = new TreeMap<>(Map.of("bucket", s3.bucket()));
                put(json, "pathStyle", s3.pathStyle());
                put(json, "prefix", text(s3.prefix()));
                put(json, "endpoint", s3.endpoint());
                put(json, "region", s3.region());
                put(json, "credentialsSecretRef", s3.credentialsSecret().map(name -> Map.of("name", name)));
                put(json, "caSecretRef", s3.caSecret().map(name -> Map.of("name", name)));
                put(json, "encryption", s3.encryption().map(BackupEncoder::encryption));
                yield Map.of("s3", json);
            }
        };
    }

    private static Map<String, Object> encryption(Store.Encryption encryption) {
        Map<String, Object> json = new TreeMap<>(Map.of("algorithm", encryption.algorithm()));
        put(json, "kmsKeyID", encryption.kmsKeyId());
        return json;
    }

    private static Optional<String> text(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private static Optional<Long> positive(long number) {
        return number > 0 ? Optional.of(number) : Optional.empty();
    }

    private static void put(Map<String, Object> json, String name, Optional<?> value) {
        json.put(name, value.orElse(null));
    }
}
