package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.model.SlotSizes;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads how much data each slot of a server holds. Servers count only the keys of each slot, so every key counts as much as an
 * average one of the same server.
 */
public final class SlotSizesReader {

    /** The questions for one round trip. A server that owns all slots answers the second with 0.6 MB, in up to 12 ms. */
    public static final List<List<String>> QUESTIONS = List.of(
            List.of("INFO", "memory"),
            List.of("CLUSTER", "SLOT-STATS", "SLOTSRANGE", "0", Integer.toString(SlotSet.COUNT - 1)));

    /** A server without keys says that it holds up to 0.3 MiB of data. */
    private static final long NO_DATA = 1 << 20;

    private SlotSizesReader() {}

    /** Returns the sizes of the server's own slots. Unknown if it does not know the command or its answer can't be understood. */
    public static SlotSizes read(List<Reply> replies) {
        boolean later = replies.stream()
                .anyMatch(reply -> reply instanceof Reply.Refusal refusal
                        && !refusal.hasCode("ERR")
                        && !refusal.hasCode("NOPERM"));
        if (later) {
            // The server is busy with a script, or is loading its data.
            return SlotSizes.AWAITED;
        }
        if (replies.size() != QUESTIONS.size()
                || !(replies.get(0) instanceof Reply.Text(String text))
                || !(replies.get(1) instanceof Reply.Items(List<Reply> entries))) {
            return SlotSizes.UNKNOWN;
        }
        try {
            InfoText info = InfoText.parse("INFO", text);
            // Servers also report this difference, but a negative one wraps around to a number of 20 digits.
            long data = Math.max(0, info.count("used_memory") - info.count("used_memory_overhead") - NO_DATA);
            SortedMap<Integer, Long> keys = new TreeMap<>();
            for (Reply entry : entries) {
                count(entry, keys);
            }
            long all =
                    Math.max(1, keys.values().stream().mapToLong(count -> count).sum());
            keys.replaceAll((slot, count) -> (long) ((double) data * count / all));
            return SlotSizes.of(keys);
        } catch (MalformedReply | IllegalArgumentException e) {
            return SlotSizes.UNKNOWN;
        }
    }

    /** Reads one entry: the slot, and a list in which names and counts alternate. */
    public static void count(Reply entry, SortedMap<Integer, Long> keys) throws MalformedReply {
        if (entry instanceof Reply.Items(List<Reply> parts)
                && parts.size() == 2
                && parts.get(0) instanceof Reply.Text(String slot)
                && parts.get(1) instanceof Reply.Items(List<Reply> counts)) {
            for (int i = 0; i + 1 < counts.size(); i += 2) {
                if (counts.get(i).equals(new Reply.Text("key-count"))
                        && counts.get(i + 1) instanceof Reply.Text(String count)) {
                    keys.put(Integer.parseInt(slot), Long.parseLong(count));
                    return;
                }
            }
        }
        throw new MalformedReply("CLUSTER SLOT-STATS has an entry without key-count", entry.toString());
    }
}
