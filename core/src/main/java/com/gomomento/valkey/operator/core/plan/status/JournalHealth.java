package com.gomomento.valkey.operator.core.plan.status;

import com.gomomento.valkey.operator.core.backup.BackupAction;
import com.gomomento.valkey.operator.core.backup.JournalStatus;
import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.MoverReport;
import com.gomomento.valkey.operator.core.backup.MoverUser;
import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.core.plan.rule.Draft;
import com.gomomento.valkey.operator.core.plan.situation.Journaling;
import com.gomomento.valkey.operator.core.plan.situation.Situation;
import com.gomomento.valkey.operator.core.port.Journal;
import java.time.Duration;
import java.util.Optional;

/** {@code status.backup.continuous}, and why a journal is behind. */
final class JournalHealth {

    /** An idle cluster has a file a minute. */
    private static final Duration MOST_BEHIND = Duration.ofMinutes(2);

    private JournalHealth() {}

    static Optional<JournalStatus> status(Optional<JournalStatus> before, Situation situation, Draft draft) {
        if (!situation.spec().keepsJournal()) {
            return Optional.empty();
        }
        String location = situation
                .spec()
                .backup()
                .orElseThrow()
                .store()
                .location(JournalTime.FOLDER + situation.metadata().uid());
        JournalStatus last = before.filter(known -> known.location().equals(location))
                .orElseGet(() -> new JournalStatus(location, Optional.empty(), ""));
        if (!Journaling.isWanted(situation)) {
            return Optional.of(new JournalStatus(location, last.times(), ""));
        }
        JournalStatus next = Journaling.mover(situation)
                .map(mover -> with(mover.reportAt(situation.now()), last))
                .orElseGet(() -> new JournalStatus(
                        location,
                        last.times(),
                        situation
                                .ledger()
                                .whyRefused(BackupAction.Start.key(MoverUser.JOURNAL))
                                .orElse(last.message())));
        lastGap(next)
                .filter(gap -> !lastGap(last).equals(Optional.of(gap)))
                .ifPresent(gap -> draft.tell(
                        Journal.Level.WARN,
                        "operator.backup",
                        "journal has a gap",
                        "from",
                        gap.from(),
                        "until",
                        gap.until()));
        return Optional.of(next);
    }

    /** A mover that starts knows nothing yet, so the times and the fault of the last one stay. */
    private static JournalStatus with(MoverReport report, JournalStatus last) {
        return report.stage() == MoverReport.Stage.FOLLOWING
                ? new JournalStatus(last.location(), report.journal(), report.message())
                : new JournalStatus(
                        last.location(),
                        report.journal().or(last::times),
                        report.message().isEmpty() ? last.message() : report.message());
    }

    private static Optional<Span> lastGap(JournalStatus status) {
        return status.times().flatMap(times -> times.gaps().reversed().stream().findFirst());
    }

    /** Returns a sentence if the store lacks the writes of the last minutes. */
    static Optional<String> fault(JournalStatus status, Situation situation) {
        if (!Journaling.isWanted(situation)) {
            return Optional.empty();
        }
        String why = status.message().isEmpty() ? "" : ": " + status.message();
        if (status.until().isEmpty()) {
            return why.isEmpty() ? Optional.empty() : Optional.of("the journal has not begun" + why);
        }
        return status.until()
                .filter(until -> until.plus(MOST_BEHIND).isBefore(situation.now()))
                .map(until -> "the journal lacks the writes since " + until + why);
    }
}
