package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.mover.task.Refusal;
import java.time.Instant;

/** The newest point that has no write from after a time, and the file that has it. */
record PointChoice(JournalFile file, Point point) {

    static PointChoice of(JournalTime asked, JournalFolder folder) {
        long newest = folder.lastNumber()
                .orElseThrow(() -> new Refusal(folder.location() + " has no journal; restore a backup by its name"));
        JournalFolder.Read read = folder.read(newest);
        if (asked.time().isEmpty() && read.file().isEmpty()) {
            throw new Refusal(read.fault() + ", so the latest time is not known; name a time");
        }
        JournalFile last = folder.lastReadable(newest);
        PointChoice latest = latest(last, folder);
        if (asked.time().isEmpty()) {
            return latest;
        }
        Instant wanted = asked.time().get();
        requireRestorable(wanted, asked.exact(), last);
        long number = new FileSearch(folder)
                .first(
                        folder.firstNumber().orElse(newest),
                        last.number(),
                        file -> file.lastPoint()
                                .filter(point -> !point.time().isBefore(wanted))
                                .isPresent());
        JournalFolder.Read found = folder.read(number);
        JournalFile file = found.file().orElseThrow(() -> new Refusal(found.fault() + "; restore another time"));
        return file.points().reversed().stream()
                .filter(point -> !point.time().isAfter(wanted))
                .findFirst()
                .filter(point -> !asked.exact() || point.time().equals(wanted))
                .map(point -> new PointChoice(file, point))
                .orElseThrow(() -> new Refusal(
                        "the files before " + folder.location(number) + " are missing; restore another time"));
    }

    static PointChoice latest(JournalFile last, JournalFolder folder) {
        return new PointChoice(
                last,
                last.lastPoint()
                        .orElseThrow(
                                () -> new Refusal(
                                        folder.location()
                                                + " has no time yet, because its first snapshots were not complete; restore a backup by its name")));
    }

    /** The time of a point is later than its oldest mark. So an exact time may lie in a gap, or after the end. */
    private static void requireRestorable(Instant time, boolean exact, JournalFile last) {
        Span all = last.times().orElseThrow();
        if (time.isBefore(all.from()) || (!exact && time.isAfter(all.until()))) {
            throw new Refusal(
                    "the time is " + time + ", allowed is " + all.from() + " to " + all.until() + ", or Latest");
        }
        for (Span gap : last.gaps()) {
            if (!exact && gap.encloses(time)) {
                throw new Refusal("the time " + time + " is in a gap of the journal; the nearest times are "
                        + gap.from() + " and " + gap.until());
            }
        }
    }
}
