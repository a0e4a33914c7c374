package com.gomomento.valkey.operator.core.backup;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The times that a journal can restore.
 *
 * @param gaps the latest ones, the oldest first
 */
public record JournalTimes(Span all, List<Span> gaps) {

    /** Copies the list. */
    public JournalTimes {
        gaps = List.copyOf(gaps);
    }

    /** Returns whole seconds, each of which can be restored. It is empty while the journal is too short to have one. */
    public Optional<JournalTimes> inWholeSeconds() {
        Span whole = new Span(up(all.from()), down(all.until()));
        return whole.from().isAfter(whole.until())
                ? Optional.empty()
                : Optional.of(new JournalTimes(
                        whole,
                        gaps.stream()
                                .map(gap -> new Span(down(gap.from()), up(gap.until())))
                                .toList()));
    }

    private static Instant down(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }

    private static Instant up(Instant time) {
        return down(time.plusSeconds(1).minusNanos(1));
    }
}
