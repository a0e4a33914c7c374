package com.gomomento.valkey.operator.sim.store;

import com.gomomento.valkey.operator.core.backup.JournalTime;
import com.gomomento.valkey.operator.core.backup.JournalTimes;
import com.gomomento.valkey.operator.core.backup.Span;
import com.gomomento.valkey.operator.core.model.SlotSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** The journal of one cluster in the store. The model keeps the keys of each point, where a real journal has the writes that lead there. */
public final class StoredJournal {

    private static final Duration OLDEST_MARK = Duration.ofMinutes(1);

    /**
     * A state that can be restored.
     *
     * @param marks when each slot was last read, for sets of slots
     */
    public record Point(Instant time, Map<SlotSet, Instant> marks, SortedMap<Long, Long> keys) {

        /** Returns the time up to which it has every write. */
        public Instant reached() {
            return Collections.min(marks.values());
        }
    }

    private final List<Point> points = new ArrayList<>();
    private final List<Span> gaps = new ArrayList<>();
    private final Set<Instant> losses = new TreeSet<>();
    private String writer = "";

    /** Lets this mover write from now on, and no earlier one. */
    public void open(String mover, Optional<Instant> lastEmptied) {
        writer = mover;
        lastEmptied.ifPresent(losses::add);
    }

    /** True unless a later mover has opened it. */
    public boolean isWrittenBy(String mover) {
        return writer.equals(mover);
    }

    /** Returns how many losses it notes. A standby would stop at each. */
    public int losses() {
        return losses.size();
    }

    /** Returns its newest point. */
    public Optional<Point> last() {
        return points.isEmpty() ? Optional.empty() : Optional.of(points.getLast());
    }

    /** Adds a point. */
    public void add(Point point) {
        last().map(Point::reached)
                .filter(reached -> reached.plus(OLDEST_MARK).isBefore(point.reached()))
                .ifPresent(reached -> gaps.add(new Span(reached, point.time())));
        points.add(point);
    }

    /** Deletes the points before a time, unless it has no later one. */
    public void keepFrom(Instant time) {
        if (last().filter(point -> point.time().isAfter(time)).isPresent()) {
            points.removeIf(point -> point.time().isBefore(time));
            gaps.removeIf(gap -> !gap.until().isAfter(time));
        }
    }

    /** Returns what its mover reports. */
    public Optional<JournalTimes> times() {
        return last().flatMap(point ->
                new JournalTimes(new Span(points.getFirst().time(), point.reached()), gaps).inWholeSeconds());
    }

    /** Returns the point that a time means, unless it can't be restored. */
    public Optional<Point> find(JournalTime asked) {
        return asked.time().isEmpty()
                ? last()
                : asked.time()
                        .filter(time -> asked.exact()
                                || (last().filter(point -> !time.isAfter(point.reached()))
                                                .isPresent()
                                        && gaps.stream().noneMatch(gap -> gap.encloses(time))))
                        .flatMap(time -> points.reversed().stream()
                                .filter(point -> !point.time().isAfter(time))
                                .findFirst());
    }
}
