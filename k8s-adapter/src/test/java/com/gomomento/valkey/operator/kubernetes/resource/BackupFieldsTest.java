package com.gomomento.valkey.operator.kubernetes.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.gomomento.valkey.operator.core.backup.Backup;
import com.gomomento.valkey.operator.core.backup.BackupSpec;
import com.gomomento.valkey.operator.core.backup.BackupStatus;
import com.gomomento.valkey.operator.core.backup.Bootstrap;
import com.gomomento.valkey.operator.core.backup.Store;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Schedules and ages as people write them, and a status that reads as it was written. */
class BackupFieldsTest {
    private static final Instant SATURDAY = Instant.parse("2026-03-28T12:00:30Z");

    @ParameterizedTest
    @CsvSource({
        "'0 3 * * *', UTC, 2026-03-29T03:00:00Z",
        "'  0  3 * *  ? ', europe/berlin, 2026-03-29T01:00:00Z",
        "'30 2 * * *', Europe/Berlin, 2026-03-30T00:30:00Z",
        "@Daily, Asia/Kolkata, 2026-03-28T18:30:00Z",
        "'*/15 * * * *', UTC, 2026-03-28T12:15:00Z",
        "'0 0 * * mon-fri', UTC, 2026-03-30T00:00:00Z",
        "'0 0 * * 7', UTC, 2026-03-29T00:00:00Z",
        "'0 0 1 * 0', UTC, 2026-03-29T00:00:00Z",
        "'0 0 29 feb *', UTC, 2028-02-29T00:00:00Z",
    })
    void readsSchedules(String schedule, String zone, Instant next) {
        assertThat(spec(Map.of("schedule", schedule, "timeZone", zone))
                        .schedule()
                        .orElseThrow()
                        .after(SATURDAY))
                .contains(next);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "61 * * * *",
                "* * * *",
                "0 0 3 * * *",
                "0 0 30 2 *",
                "*/0 * * * *",
                "1- * * * *",
                "daily",
                ",, * * * *",
                " "
            })
    void tellsOfOtherSchedules(String schedule) {
        BackupSpec spec = spec(Map.of("schedule", schedule));

        assertThat(spec.schedule()).isEmpty();
        assertThat(spec.fault().orElseThrow()).startsWith("spec.backup.schedule is '" + schedule + "', ");
    }

    @ParameterizedTest
    @CsvSource({"30d, PT720H", "1d12h, PT36H", "' 2w 90m ', PT337H30M"})
    void readsAges(String text, Duration age) {
        assertThat(spec(Map.of("retention", Map.of("maxAge", text))).retention().maxAge())
                .contains(age);
    }

    /** A month must never be taken for a minute. */
    @ParameterizedTest
    @ValueSource(strings = {"3M", "3months", "30", "0d", "-1d", "1.5d"})
    void deletesNothingByAnAgeThatItCannotRead(String text) {
        BackupSpec spec = spec(Map.of("retention", Map.of("count", 1, "maxAge", text)));

        assertThat(spec.retention()).isEqualTo(BackupSpec.Retention.FOR_EVER);
        assertThat(spec.fault().orElseThrow()).contains("maxAge is '" + text + "', allowed");
    }

    @ParameterizedTest
    @CsvSource({
        "time, latest, @Latest",
        "time, 2027-03-01 10:30+01:00, @2027-03-01T09:30:00Z",
        "time, 2027-03-01t09:30:00.5z, @2027-03-01T09:30:00.500Z",
        "name, journal_7d0e-3f6a, 7d0e-3f6a@Latest",
    })
    void readsTimes(String field, String text, String name) {
        assertThat(restore(Map.of(field, text)).backupName()).contains(name);
    }

    @Test
    void readsAStandbyAndRefusesADayThatDoesNotExist() {
        assertThat(restore(Map.of("follow", true)))
                .isInstanceOf(Bootstrap.Standby.class)
                .matches(standby -> !standby.isToCutOver());
        assertThat(restore(Map.of("follow", false))).matches(Bootstrap::isToCutOver);
        assertThat(restore(Map.of("follow", false, "name", "monday"))).isInstanceOf(Bootstrap.FromStore.class);
        assertThatThrownBy(() -> restore(Map.of("time", "2027-02-30T00:00:00Z")))
                .hasMessageContaining("time is '2027-02-30T00:00:00Z', allowed is");
    }

    private static Bootstrap restore(Map<String, Object> fields) {
        Map<String, Object> restore = new HashMap<>(fields);
        restore.put("store", Map.of("s3", Map.of("bucket", "b")));
        return BackupFields.bootstrap(Fields.root(Map.of("bootstrap", Map.of("restore", restore))))
                .orElseThrow();
    }

    @Test
    void aValkeyBackupReadsAsItWasWritten() {
        Store store = new Store(
                new Store.S3(
                        "bucket",
                        "a/b",
                        Optional.of("http://s3"),
                        Optional.of("here"),
                        Optional.of(false),
                        Optional.of("keys"),
                        Optional.of("ca")),
                Optional.of("account"));
        BackupStatus status = new BackupStatus(
                BackupStatus.State.COMPLETED,
                "done",
                Optional.of(new BackupStatus.Origin("c1", store, List.of())),
                Optional.of(new BackupStatus.Content(SATURDAY, 1L << 33, 1L << 40)),
                2,
                Optional.of(SATURDAY),
                true);
        CustomObject object = new CustomObject(
                "shop",
                "nightly",
                "u1",
                1,
                false,
                Map.of("spec", Map.of("clusterRef", "orders"), "status", BackupEncoder.status("nightly", status)));
        Map<String, Object> metadata = Map.of(
                "resourceVersion",
                "7",
                "creationTimestamp",
                SATURDAY.toString(),
                "annotations",
                Map.of(Backup.KEEP, "yes"));

        assertThat(ResourceDecoder.backup(object, metadata))
                .isEqualTo(new Decoded.Usable<>(
                        new Backup("nightly", "u1", "7", SATURDAY, "orders", false, Optional.of(true), status)));
    }

    @Test
    void anUnwrittenOnShardLossIsNotEmpty() {
        assertThat(spec(Map.of()).onShardLoss()).isEqualTo(BackupSpec.OnShardLoss.DEFAULT);
    }

    private static BackupSpec spec(Map<String, Object> fields) {
        Map<String, Object> backup = new HashMap<>(fields);
        backup.put("store", Map.of("volume", Map.of("claimName", "backups")));
        return BackupFields.backup(Fields.root(Map.of("backup", backup))).orElseThrow();
    }
}
