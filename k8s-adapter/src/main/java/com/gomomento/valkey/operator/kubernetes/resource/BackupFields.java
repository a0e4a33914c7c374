package com.gomomento.valkey.operator.kubernetes.resource;

import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.MoverResources;
import com.gomomento.valkey.operator.core.backup.Schedule;
import com.gomomento.valkey.operator.core.backup.Store;
import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.SecretText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code spec.backup}, {@code spec.bootstrap} and {@code spec.mover}. */
final class BackupFields {

    private static final Pattern AGE_PART = Pattern.compile("\\G\\s*(\\d{1,6})\\s*([wdhms])");

    private static final Map<String, Duration> UNITS = Map.of(
            "w", Duration.ofDays(7),
            "d", Duration.ofDays(1),
            "h", Duration.ofHours(1),
            "m", Duration.ofMinutes(1),
            "s", Duration.ofSeconds(1));

    private static final SortedMap<String, BackupSpec.OnShardLoss> ON_SHARD_LOSS = new TreeMap<>(Map.of(
            "Empty", BackupSpec.OnShardLoss.EMPTY,
            "Restore", BackupSpec.OnShardLoss.RESTORE,
            "Wait", BackupSpec.OnShardLoss.WAIT));

    private BackupFields() {}

    /** A schedule or an age that can't be read is left out and reported, so that the cluster is still reconciled. */
    static Optional<BackupSpec> backup(Fields spec) {
        if (!spec.has("backup")) {
            return Optional.empty();
        }
        Fields backup = spec.object("backup");
        Fields retention = backup.object("retention");
        Optional<String> cron = backup.text("schedule");
        Optional<String> timeZone = backup.text("timeZone");
        Optional<Integer> count = retention.integer("count");
        Optional<String> maxAge = retention.text("maxAge");
        boolean suspended = backup.flag("suspend");
        List<String> faults = new ArrayList<>();
        Optional<Schedule> schedule = unlessUnreadable(() -> cron.map(text -> CronSchedule.of(text, timeZone)), faults);
        Optional<BackupSpec.Retention> kept = unlessUnreadable(
                () -> Optional.of(new BackupSpec.Retention(count, maxAge.map(BackupFields::age))), faults);
        Store store = store(backup);
        boolean continuous = backup.flag("continuous");
        if (continuous && (cron.isEmpty() || !(store.place() instanceof Store.S3))) {
            faults.add("spec.backup.continuous is true, which is allowed only with store.s3 and a schedule");
            continuous = false;
        }
        return Optional.of(new BackupSpec(
                store,
                suspended ? Optional.empty() : schedule,
                kept.orElse(BackupSpec.Retention.FOR_EVER),
                backup.word("onShardLoss", ON_SHARD_LOSS).orElse(BackupSpec.OnShardLoss.DEFAULT),
                faults.stream().reduce((first, second) -> first + "; " + second),
                continuous));
    }

    private static <T> Optional<T> unlessUnreadable(Supplier<Optional<T>> reader, List<String> faults) {
        try {
            return reader.get();
        } catch (UnreadableFieldException | IllegalArgumentException e) {
            faults.add(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private static Duration age(String text) {
        String plain = text.strip();
        Matcher part = AGE_PART.matcher(plain);
        Duration age = Duration.ZERO;
        int end = 0;
        while (part.find()) {
            age = age.plus(
                    Objects.requireNonNull(UNITS.get(part.group(2))).multipliedBy(Long.parseLong(part.group(1))));
            end = part.end();
        }
        if (end < plain.length() || age.isZero()) {
            throw new UnreadableFieldException(
                    "spec.backup.retention.maxAge is '" + text + "', allowed is a time above 0 such as 36h or 30d");
        }
        return age;
    }

    /** Reads the fields {@code store} and {@code serviceAccountName} of an object. */
    static Store store(Fields parent) {
        Fields store = parent.object("store");
        Fields s3 = store.object("s3");
        Optional<String> claim = store.object("volume").text("claimName");
        return new Store(
                store.has("s3") || claim.isEmpty()
                        ? new Store.S3(
                                s3.requiredText("bucket"),
                                s3.text("prefix").orElse("").replaceAll("^/+|/+$", ""),
                                s3.text("endpoint"),
                                s3.text("region"),
                                s3.has("pathStyle") ? Optional.of(s3.flag("pathStyle")) : Optional.empty(),
                                secret(s3, "credentialsSecretRef"),
                                secret(s3, "caSecretRef"),
                                s3.object("encryption")
                                        .text("algorithm")
                                        .map(algorithm -> new Store.Encryption(
                                                algorithm,
                                                s3.object("encryption").text("kmsKeyID"))))
                        : new Store.Volume(claim.get()),
                parent.text("serviceAccountName"));
    }

    static MoverResources moverResources(Fields spec) {
        Fields resources = spec.object("mover").object("resources");
        return new MoverResources(resources.scalar("cpu"), resources.scalar("memory"));
    }

    static Optional<Bootstrap> bootstrap(Fields spec) {
        Fields bootstrap = spec.object("bootstrap");
        Fields from = bootstrap.object("import");
        Optional<Bootstrap> imports = bootstrap.has("import")
                ? Optional.of(new Bootstrap.Import(source(from), from.flag("cutOver")))
                : Optional.empty();
        // A bootstrap that names nothing is an error, because the user does not want an empty cluster.
        boolean restores = bootstrap.has("restore") || (spec.has("bootstrap") && imports.isEmpty());
        return restores ? Optional.of(restore(bootstrap.object("restore"))) : imports;
    }

    private static Bootstrap restore(Fields restore) {
        Optional<String> backupRef = restore.text("backupRef");
        Optional<String> newest = restore.flag("newest") ? Optional.of(Bootstrap.FromStore.NEWEST) : Optional.empty();
        Optional<String> name = restore.text("name").or(() -> newest);
        List<String> files = restore.texts("files");
        Optional<Store> store = restore.has("store") ? Optional.of(store(restore)) : Optional.empty();
        boolean follows = restore.flag("follow");
        Optional<String> time = restore.text("time");
        if (backupRef.isPresent()) {
            return new Bootstrap.FromBackup(backupRef.get(), restore.text("serviceAccountName"));
        }
        boolean ofJournal = time.isPresent()
                || follows
                || (restore.has("follow") && name.isEmpty() && files.isEmpty())
                || name.filter(folder -> folder.startsWith(JournalTime.FOLDER)).isPresent();
        if (ofJournal && store.isPresent()) {
            return ofJournal(
                    store.get(),
                    name,
                    time.orElse(JournalTime.LATEST),
                    restore.has("follow") ? Optional.of(follows) : Optional.empty());
        }
        Check.that(
                store.isPresent() && (name.isPresent() || !files.isEmpty()),
                "spec.bootstrap.restore names no data; allowed are backupRef, and store with name, newest, files, time or follow");
        return name.isPresent()
                ? new Bootstrap.FromStore(store.orElseThrow(), name.get())
                : new Bootstrap.FromFiles(store.orElseThrow(), files);
    }

    private static Bootstrap ofJournal(Store store, Optional<String> folder, String text, Optional<Boolean> follow) {
        JournalTime time = JournalTime.written(text)
                .orElseThrow(() -> new UnreadableFieldException(
                        "spec.bootstrap.restore.time is '" + text + "', " + JournalTime.ALLOWED));
        Optional<String> journal = folder.flatMap(JournalTime::journalIn);
        Check.that(
                folder.isEmpty() || journal.isPresent(),
                "spec.bootstrap.restore.name is '" + folder.orElse("")
                        + "', allowed with time or follow is only the folder of a journal, such as journal_UID");
        Check.that(
                !follow.orElse(false) || time.time().isEmpty(),
                "spec.bootstrap.restore.time is '" + text + "', allowed with follow is only Latest");
        Bootstrap.FromStore source =
                new Bootstrap.FromStore(store, time.in(journal).name());
        return follow.isPresent() && time.time().isEmpty() ? new Bootstrap.Standby(source, !follow.get()) : source;
    }

    private static Bootstrap.Source source(Fields from) {
        String address = from.requiredText("address").strip();
        // The address is shown in the status, and a password must not be.
        Check.that(
                !address.contains("@"),
                "spec.bootstrap.import.address has a username or password; allowed are only host and port");
        return new Bootstrap.Source(
                address,
                from.flag("tls") || address.toLowerCase(Locale.ROOT).matches("(rediss|valkeys)://.*"),
                from.text("serverName"),
                secret(from, "caSecretRef"),
                secret(from, "certificateSecretRef"),
                secret(from, "credentialsSecretRef"),
                from.text("method"),
                from.integer("pauseSeconds").orElse(Bootstrap.Source.DEFAULT_PAUSE_SECONDS),
                from.object("credentialsSecretRef").text("key").orElse(SecretText.PASSWORD_KEY));
    }

    private static Optional<String> secret(Fields parent, String name) {
        return parent.object(name).text("name");
    }
}
