package com.gomomento.valkey.operator.core.volume;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The text in which the operator and its pods tell each other about volumes: a line {@code name=value} for each fact. Unknown names are
 * ignored, so a later release can add some.
 */
final class KeyValueText {

    /** Marks a set of slots that is written as a bitmap. Its ranges could take 90 kB, and a termination message has 4 kB. */
    private static final String BITMAP = "~";

    private static final int LONGEST_RANGES = 1000;

    private final Map<String, String> values = new HashMap<>();

    private KeyValueText(String text) {
        text.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> values.put(pair[0], pair[1]));
    }

    /** Returns what {@code reader} makes of a text; empty if that lacks a fact or has a wrong one. */
    static <T> Optional<T> parse(String text, Function<KeyValueText, T> reader) {
        try {
            return Optional.of(reader.apply(new KeyValueText(text)));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    String text(String name) {
        return Optional.ofNullable(values.get(name))
                .orElseThrow(() -> new IllegalArgumentException(name + " is missing"));
    }

    long number(String name) {
        Check.that(Check.isDigits(text(name), 18), name + " is no number");
        return Long.parseLong(text(name));
    }

    /** Reads so many numbers with a space between them. They may be negative. */
    List<Long> numbers(String name, int count) {
        List<Long> numbers =
                Stream.of(text(name).split(" ", -1)).map(Long::valueOf).toList();
        Check.that(numbers.size() == count, name + " has not " + count + " numbers");
        return numbers;
    }

    SlotSet slots(String name) {
        return slotsOf(text(name));
    }

    /** Reads what {@link Writer#put(String, List)} has written. */
    List<OpenSlot> openSlots(String name) {
        List<OpenSlot> open = new ArrayList<>();
        for (String word : text(name).split(" ", -1)) {
            if (!word.isEmpty()) {
                String[] parts = word.split(":", 3);
                Check.that(parts.length == 3, name + " has no peer");
                NodeId peer = new NodeId(parts[1]);
                numbers(slotsOf(parts[2])).forEach(slot -> open.add(new OpenSlot(slot, parts[0].equals("to"), peer)));
            }
        }
        open.sort(Comparator.comparingInt(OpenSlot::slot));
        return open;
    }

    private static SlotSet slotsOf(String text) {
        List<SlotRange> ranges = new ArrayList<>();
        if (text.startsWith(BITMAP)) {
            BitSet.valueOf(Base64.getDecoder().decode(text.substring(1))).stream()
                    .forEach(slot -> ranges.add(new SlotRange(slot, slot)));
        } else if (!text.isEmpty()) {
            for (String range : text.split(",", -1)) {
                ranges.add(SlotRange.parse(range));
            }
        }
        return SlotSet.of(ranges);
    }

    private static String textOf(SlotSet slots) {
        String ranges = slots.toString();
        if (ranges.length() <= LONGEST_RANGES) {
            return ranges;
        }
        BitSet bits = new BitSet();
        numbers(slots).forEach(bits::set);
        return BITMAP + Base64.getEncoder().encodeToString(bits.toByteArray());
    }

    private static IntStream numbers(SlotSet slots) {
        return slots.ranges().stream().flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()));
    }

    /** Builds a text that {@link #parse} reads. */
    static final class Writer {

        private final StringJoiner lines = new StringJoiner("\n");

        Writer put(String name, Object value) {
            lines.add(name + "=" + value.toString().replace('\n', ' ').replace('\r', ' '));
            return this;
        }

        Writer put(String name, SlotSet slots) {
            return put(name, textOf(slots));
        }

        Writer put(String name, List<OpenSlot> open) {
            SortedMap<String, SlotSet> byPeer = new TreeMap<>();
            open.forEach(slot -> byPeer.merge(
                    (slot.outgoing() ? "to:" : "from:") + slot.peer(), SlotSet.of(slot.slot()), SlotSet::plus));
            return put(
                    name,
                    byPeer.entrySet().stream()
                            .map(peer -> peer.getKey() + ":" + textOf(peer.getValue()))
                            .collect(Collectors.joining(" ")));
        }

        String text() {
            return lines.toString();
        }
    }
}
