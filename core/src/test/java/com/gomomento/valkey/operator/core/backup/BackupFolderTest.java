package com.gomomento.valkey.operator.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which backup of a folder is the newest, and who may write there. A wrong answer restores an empty or an old cluster after a disaster. */
class BackupFolderTest {

    private static final String ORDERS = "shop/orders";
    private static final String UNDO = "orders-before-restore-20261201-093000-0a1b2";
    private static final Provenance FIRST = writer("first", 0, List.of(), "");

    private final List<BackupFolder.Entry> backups = new ArrayList<>();

    @Test
    void backupsFromUnderALossArePassedOverUntilItIsAcknowledged() {
        add("good", 1, 1000, FIRST);
        add("empty", 2, 0, marked(true, ""));
        add("filling", 3, 899, marked(true, ""));
        assertThat(newest()).isEqualTo("good");

        add("acknowledged", 4, 5, FIRST);
        assertThat(folder().newest()).isEqualTo(new BackupFolder.Found("acknowledged", Optional.empty()));
    }

    @Test
    void aClusterThatWentOnAfterASmallLossIsNotSetBackUnasked() {
        add("spring", 1, 1000, FIRST);
        add("autumn", 2, 900, marked(true, ""));

        assertThat(question()).contains("DataLost", "autumn (", "spring (");
    }

    @Test
    void afterARestoreTheRestoredBackupIsTheNewest() {
        add("good", 1, 1000, FIRST);
        add("flushed", 2, 0, FIRST);
        add(UNDO, 3, 0, marked(false, "good"));

        assertThat(newest()).isEqualTo("good");
    }

    @Test
    void aRestoreThatMayHaveBeenCalledOffDropsNoWholeBackup() {
        add("monday", 1, 1000, FIRST);
        add("tuesday", 2, 1000, FIRST);
        add(UNDO, 3, 1000, marked(false, "monday"));

        assertThat(question()).contains("tuesday (", "monday (");
    }

    @Test
    void anUndoneRestoreHasNoNewestBackup() {
        add("good", 1, 1000, FIRST);
        add(UNDO, 2, 0, marked(false, "good"));
        add(UNDO.replace("0a1b2", "fffff"), 3, 1000, marked(false, UNDO));

        assertThat(question()).contains("has the data from before a restore");
    }

    @Test
    void theUndoBackupOfAnEarlierReleaseIsKnownByItsName() {
        addOld("good", ORDERS, 1);
        addOld(UNDO, ORDERS, 2);

        assertThat(newest()).isEqualTo("good");
    }

    @Test
    void aClusterAndThoseThatContinueItAreOne() {
        addOld("old", ORDERS, 1);
        add("first", 2, 1000, FIRST);
        Provenance fromGit = writer("second", 3, List.of(), "first");
        assertThat(refusal(ORDERS, writer("second", 3, List.of("first"), ""))).isEmpty();
        assertThat(refusal(ORDERS, writer("second", 3, List.of(), "old"))).isEmpty();
        assertThat(refusal(ORDERS, fromGit)).isEmpty();

        add("second", 4, 1000, fromGit);
        assertThat(newest()).isEqualTo("second");
    }

    @Test
    void aClusterThatBeganEmptyIsAnotherOneWhateverItsName() {
        add("good", 1, 1000, FIRST);
        Provenance empty = writer("second", 2, List.of(), "");

        assertThat(refusal(ORDERS, empty)).get().asString().endsWith("share-backup-folder=shop/orders");
        assertThat(refusal(ORDERS, writer("third", 3, List.of("second"), ""))).isPresent();
        assertThat(folder().refusal(UNDO, ORDERS, empty)).isEmpty();
        add(UNDO, 3, 0, empty);
        assertThat(refusal(ORDERS, empty)).isPresent();
        add("allowed", 4, 0, empty);
        assertThat(question()).contains("several clusters", "allowed (", "good (");
    }

    @Test
    void aCopyWithAnotherNameHasToAsk() {
        assertThat(refusal(ORDERS, FIRST)).isEmpty();
        add("good", 1, 1000, FIRST);
        Provenance copy = writer("copy", 2, List.of("first"), "good");

        assertThat(refusal("drill/orders", copy)).isPresent();
        assertThat(folder().refusal(UNDO, "drill/orders", copy)).isPresent();
        addOld("first-drill", "drill/orders", 1);
        assertThat(refusal("drill/orders", writer("copy", 2, List.of(), "good")))
                .isPresent();
    }

    @Test
    void aCopyOfTheSameNameShowsOnceTheOriginalWritesAgain() {
        add("good", 1, 1000, FIRST);
        Provenance twin = writer("twin", 2, List.of(), "good");
        add("later", 3, 1000, FIRST);
        assertThat(refusal(ORDERS, twin)).isPresent();

        add("stale", 4, 1000, twin);
        assertThat(question()).contains("several clusters", "stale (", "later (");
        assertThat(refusal(ORDERS, FIRST)).isEmpty();
    }

    @Test
    void aClusterGoesOnWritingWhereItWroteUnderAnEarlierRelease() {
        addOld("own", ORDERS, 1);
        addOld("other", "shop/jobs", 2);

        assertThat(refusal(ORDERS, FIRST)).isEmpty();
        assertThat(refusal(ORDERS, writer("second", 3, List.of("first"), ""))).isEmpty();
        assertThat(refusal(ORDERS, writer("second", 3, List.of(), ""))).isPresent();
    }

    private static Provenance writer(String uid, long formedAt, List<String> continues, String restoredFrom) {
        return new Provenance(
                uid, Instant.ofEpochSecond(formedAt), continues, unlessEmpty(restoredFrom), false, Optional.empty());
    }

    private static Provenance marked(boolean afterLoss, String goesBackTo) {
        return new Provenance("first", Instant.EPOCH, List.of(), Optional.empty(), afterLoss, unlessEmpty(goesBackTo));
    }

    private static Optional<String> unlessEmpty(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }

    private void add(String name, long second, long keys, Provenance provenance) {
        backups.add(new BackupFolder.Entry(name, ORDERS, Instant.ofEpochSecond(second), keys, Optional.of(provenance)));
    }

    private void addOld(String name, String cluster, long second) {
        backups.add(new BackupFolder.Entry(name, cluster, Instant.ofEpochSecond(second), 1000, Optional.empty()));
    }

    private BackupFolder folder() {
        return new BackupFolder("s3://bucket/", backups);
    }

    private String newest() {
        return ((BackupFolder.Found) folder().newest()).name();
    }

    private String question() {
        return ((BackupFolder.Unclear) folder().newest()).question();
    }

    private Optional<String> refusal(String cluster, Provenance writer) {
        return folder().refusal("next", cluster, writer);
    }
}
