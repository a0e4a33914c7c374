package com.gomomento.valkey.operator.mover.journal;

import com.gomomento.valkey.operator.mover.task.Refusal;
import java.time.Instant;
import java.util.Optional;

/** The newest point that has no write from after a time, and the file that has it. */
record PointChoice(JournalFile file, Point point) {

    /** {@code time} is empty for the latest. {@code oldest} is the number of the journal's first file. */
    static PointChoice of(Optional<Instant> time, JournalFolder folder, long oldest) {
        long newest = folder.lastNumber().orElse(oldest);
        JournalFolder.Read read = folder.read(newest);
        if (time.isEmpty() && read.file().isEmpty()) {
            throw new Refusal(read.fault() + ", so the latest time is not known; name a time");
        }
        while (read.file().isEmpty() && read.number() > oldest) {
            read = folder.read(read.number() - 1);
        }
        JournalFile last = require(read);
        Point latest = last.lastPoint()
                .orElseThrow(
                        () -> new Refusal(
                                folder.location()
                                        + " has no time yet, because its first snapshots were not complete; restore a backup by its name"));
        if (time.isEmpty()) {
            return new PointChoice(last, latest);
        }
        Instant wanted = time.get();
        requireRestorable(wanted, last);
        long number = new FileSearch(folder)
                .first(
                        oldest,
                        last.number(),
                        file -> file.lastPoint()
                                .filter(point -> !point.time().isBefore(wanted))
                                .isPresent());
        JournalFile file = require(folder.read(number));
        return file.points().reversed().stream()
                .filter(point -> !point.time().isAfter(wanted))
                .findFirst()
                .map(point -> new PointChoice(file, point))
                .orElseThrow(() -> new Refusal(
                        "the files before " + folder.location(number) + " are missing; restore another time"));
    }

    private static JournalFile require(JournalFolder.Read read) {
        return read.file().orElseThrow(() -> new Refusal(read.fault() + "; restore another time"));
    }

    private static void requireRestorable(Instant time, JournalFile last) {
        Span all = last.times().orElseThrow();
        if (time.isBefore(all.from()) || time.isAfter(all.until())) {
            throw new Refusal(
                    "the time is " + time + ", allowed is " + all.from() + " to " + all.until() + ", or Latest");
        }
        for (Span gap : last.gaps()) {
            if (gap.encloses(time)) {
                throw new Refusal("the time " + time + " is in a gap of the journal; the nearest times are "
                        + gap.from() + " and " + gap.until());
            }
        }
    }
}
