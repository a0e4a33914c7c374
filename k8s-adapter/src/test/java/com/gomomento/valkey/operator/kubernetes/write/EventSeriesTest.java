package com.gomomento.valkey.operator.kubernetes.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventSeriesTest {
    private static final Instant NOW = Instant.parse("2026-11-30T12:00:00Z");
    private final EventSeries series = new EventSeries();

    @Test
    void aStormMakesElevenEventsWithTwentyFiveWritesAndIsCounted() {
        List<EventSeries.Entry> writes = IntStream.range(0, 1000)
                .boxed()
                .flatMap(i -> series.add("Blocked", "pod " + i, NOW).stream())
                .toList();

        assertThat(writes).hasSize(25);
        assertThat(writes.stream().map(EventSeries.Entry::id).distinct()).hasSize(11);
        assertThat(series.add("Blocked", "last", NOW.plusSeconds(300)))
                .contains(
                        new EventSeries.Entry(writes.getLast().id(), "(combined from similar events): last", 991, NOW));
        assertThat(series.add("Blocked", "anew", NOW.plusSeconds(1000)).map(EventSeries.Entry::message))
                .contains("anew");
    }
}
