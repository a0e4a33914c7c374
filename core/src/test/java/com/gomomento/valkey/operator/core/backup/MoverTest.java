package com.gomomento.valkey.operator.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.SecretText;
import com.gomomento.valkey.operator.core.scene.Scene;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the operator concludes from a mover's pod, and how the mover logs in. */
class MoverTest {
    private static final Instant LATE = Scene.NOW.plusSeconds(301);

    @Test
    void aPodHasFiveMinutesToStart() {
        Mover mover = mover(MoverReport.Stage.STARTING, "ImagePullBackOff");

        assertThat(mover.reportAt(Scene.NOW.plusSeconds(300))).isEqualTo(mover.report());
        assertThat(mover.reportAt(LATE))
                .isEqualTo(MoverReport.of(
                        MoverReport.Stage.FAILED, "the mover's pod did not start within 5 minutes: ImagePullBackOff"));
        assertThat(mover(MoverReport.Stage.STARTING, "").reportAt(LATE).message())
                .endsWith("kubectl get events says why");
    }

    @ParameterizedTest
    @EnumSource(names = {"CHECKING", "COPYING", "FOLLOWING", "CUTTING_OVER"})
    void aMoverWorksWithoutATimeLimitUntilItsPodIsDeleted(MoverReport.Stage stage) {
        Mover mover = mover(stage, "");
        assertThat(mover.isAtWork()).isTrue();
        assertThat(mover.reportAt(LATE)).isEqualTo(mover.report());

        Mover deleted = Backups.terminating(mover, LATE);

        assertThat(deleted.isAtWork()).isFalse();
        assertThat(deleted.reportAt(Scene.NOW))
                .isEqualTo(MoverReport.of(MoverReport.Stage.FAILED, "the mover's pod was deleted"));
    }

    @ParameterizedTest
    @EnumSource(names = {"COMPLETED", "FAILED", "REFUSED"})
    void theResultOfAMoverCountsEvenIfItsPodIsDeleted(MoverReport.Stage stage) {
        Mover mover = mover(stage, "the last words");

        assertThat(mover.isAtWork()).isFalse();
        assertThat(Backups.terminating(mover, LATE).reportAt(LATE)).isEqualTo(mover.report());
    }

    @Test
    void theUsersHaveTheNamesOfTheSecurityModel() {
        assertThat(MoverUser.values())
                .extracting(MoverUser::username)
                .containsExactly("_operator-backup", "_operator-restore", "_operator-import", "_operator-journal");
    }

    @Test
    void aBackupCannotWriteAndARefillCannotReadOrFlush() {
        assertThat(MoverUser.BACKUP.rights().split(" ", -1))
                .contains("resetkeys", "-@all", "+psync")
                .noneMatch(rule -> rule.startsWith("~") || rule.startsWith("+@"));
        List<String> selectors = List.of(MoverUser.REFILL_RIGHTS.split(" \\(", -1));
        assertThat(selectors.subList(1, selectors.size()))
                .allMatch(rules -> rules.matches("~\\{\\*}mover-scratch:\\*( %W~\\*)? [^~]*"));
        assertThat(selectors.getFirst().split(" ", -1))
                .contains("-@all", "+restore")
                .doesNotContain("+get", "+dump", "+scan", "+psync", "+flushall", "+function|flush")
                .noneMatch(rule -> rule.startsWith("+@"));
    }

    @Test
    void eachUserAndAttemptHasItsOwnPasswordThatHidesTheOperators() {
        SecretText operator = SecretText.of("operator-pw");

        assertThat(List.of(
                        MoverUser.RESTORE.password(operator, 1),
                        MoverUser.RESTORE.password(operator, 2),
                        MoverUser.IMPORT.password(operator, 1),
                        MoverUser.RESTORE.password(SecretText.of("rotated"), 1)))
                .extracting(SecretText::reveal)
                .doesNotHaveDuplicates()
                .noneMatch(password -> password.contains("operator-pw"));
    }

    private static Mover mover(MoverReport.Stage stage, String message) {
        return Backups.mover(MoverUser.RESTORE, stage, message);
    }
}
