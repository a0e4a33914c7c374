package com.gomomento.valkey.operator.harness.week;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.harness.scenario.Reply;
import com.gomomento.valkey.operator.harness.week.Ledger.Excuse;
import com.gomomento.valkey.operator.harness.week.Ledger.Found;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The checker of production weeks can fail, and excuses no more than it is told. */
class LedgerTest {

    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
    private static final Found WHOLE = new Found.Whole();
    private static final Found ABSENT = new Found.Absent();
    private static final Excuse CRASH =
            new Excuse.LastMoments(Set.of("10.0.0.1"), NOON.minusSeconds(3), NOON.plusSeconds(3));

    private final Ledger ledger = new Ledger();

    @Test
    void aLostWriteAndAnUndoneDeletionAreFound() {
        note(true, NOON, "10.0.0.1");
        assertThat(check(ABSENT)).singleElement().asString().endsWith("is lost");

        note(false, NOON, "10.0.0.1");
        assertThat(check(WHOLE)).singleElement().asString().endsWith("is back");
    }

    @Test
    void aCrashExcusesOnlyTheLastMomentsOfItsServer() {
        note(true, NOON, "10.0.0.1");
        assertThat(check(ABSENT, CRASH)).isEmpty();

        note(true, NOON, "10.0.0.2");
        assertThat(check(ABSENT, CRASH)).hasSize(1);

        note(true, NOON.minusSeconds(4), "10.0.0.1");
        assertThat(check(ABSENT, CRASH)).hasSize(1);
    }

    @Test
    void aRollbackExcusesNothingThatItsBackupMustHaveAndNoOtherSlot() {
        note(true, NOON, "10.0.0.1");
        assertThat(check(ABSENT, new Excuse.Rollback(_ -> true, NOON.minusSeconds(1))))
                .isEmpty();

        note(true, NOON, "10.0.0.1");
        assertThat(check(ABSENT, new Excuse.Rollback(_ -> true, NOON.plusSeconds(1))))
                .hasSize(1);

        note(true, NOON, "10.0.0.1");
        assertThat(check(ABSENT, new Excuse.Rollback(slot -> slot != Write.slot(1), Instant.MIN)))
                .hasSize(1);
    }

    @Test
    void aWriteWithoutAnAnswerMayHaveHappenedButMustStayOnceItWasSeen() {
        ledger.note(new Ledger.Entry(1, Write.STRING, true, NOON, Optional.empty()));

        assertThat(check(WHOLE)).isEmpty();
        assertThat(check(ABSENT)).hasSize(1);
    }

    @Test
    void noCrashExcusesHalfAScriptOrOneThatRanTwice() {
        Reply one = new Reply.Text("1");
        for (List<Reply> queue : List.of(List.<Reply>of(), List.of(one, one))) {
            note(true, NOON, "10.0.0.1");
            Found found = Write.SCRIPT.judge(1, List.of(new Reply.Amount(1), one, one, new Reply.Items(queue)));

            assertThat(check(found, CRASH)).singleElement().asString().contains("instead of [1, 1, [1]]");
        }
    }

    private void note(boolean present, Instant at, String by) {
        ledger.note(new Ledger.Entry(1, Write.STRING, present, at, Optional.of(by)));
    }

    private List<String> check(Found found, Excuse... excuses) {
        return ledger.check(Map.of(1, found), List.of(excuses), NOON.plusSeconds(60))
                .problems();
    }
}
