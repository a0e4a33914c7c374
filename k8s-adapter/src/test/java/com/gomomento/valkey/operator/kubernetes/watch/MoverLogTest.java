package com.gomomento.valkey.operator.kubernetes.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.backup.Mover;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A mover is given up only if it alone gives no sign of life. */
class MoverLogTest implements MoverLog.Logs {

    private Optional<String> line = Optional.empty();
    private boolean othersAnswer = true;
    private boolean nodeIsNew = true;
    private long nanos;
    private final MoverLog log = new MoverLog(
            new Mover(
                    MoverUser.RESTORE,
                    "uid",
                    "attempt-1",
                    List.of(),
                    Instant.EPOCH,
                    Optional.empty(),
                    false,
                    MoverReport.of(MoverReport.Stage.CHECKING, "")),
            this,
            () -> nanos);

    @Override
    public Optional<byte[]> ofMover() {
        return line.map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public boolean ofOthers() {
        return othersAnswer;
    }

    @Override
    public boolean mayGiveUpNode() {
        return nodeIsNew;
    }

    private boolean isSilentAfter(int reads, int secondsEach) {
        for (int i = 0; i < reads; i++) {
            nanos += secondsEach * 1_000_000_000L;
            log.read();
        }
        return log.mover().silent();
    }

    @Test
    void itTakesTwoFailedRequestsAndSomeSeconds() {
        assertThat(isSilentAfter(1, 60)).isFalse();
        assertThat(isSilentAfter(1, 1)).isTrue();
    }

    @Test
    void theTimeWithoutTheApiServerDoesNotCount() {
        othersAnswer = false;
        assertThat(isSilentAfter(20, 4)).isFalse();
        othersAnswer = true;
        assertThat(isSilentAfter(6, 1)).isFalse();
        assertThat(isSilentAfter(1, 1)).isTrue();
    }

    @Test
    void aRestoreDoesNotWaitForALogThatNobodyCanRead() {
        nodeIsNew = false;

        assertThat(isSilentAfter(20, 4)).isFalse();
        assertThat(log.mover().report().stage()).isEqualTo(MoverReport.Stage.COPYING);
    }

    @Test
    void aMoverThatWritesNoNewLineHasHalfAMinute() {
        line = Optional.of("{\"state\":\"Running\",\"seconds\":3}");

        assertThat(isSilentAfter(30, 1)).isFalse();
        assertThat(isSilentAfter(2, 1)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{\"state\":\"Running\"}"})
    void aMoverThatStartsSlowlyOrIsOfAnEarlierReleaseIsLeftAlone(String text) {
        line = Optional.of(text);

        assertThat(isSilentAfter(100, 1)).isFalse();
    }
}
