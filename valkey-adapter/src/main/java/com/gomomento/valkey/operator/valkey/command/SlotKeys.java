package com.gomomento.valkey.operator.valkey.command;

import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.plan.KeySize;
import com.gomomento.valkey.operator.valkey.command.SlotMove.Stopped;
import com.gomomento.valkey.operator.valkey.command.ValkeyCommands.Seen;
import com.gomomento.valkey.operator.valkey.read.MalformedReply;
import com.gomomento.valkey.operator.valkey.read.SlotSizesReader;
import com.gomomento.valkey.operator.valkey.wire.Connections;
import com.gomomento.valkey.operator.valkey.wire.NoAnswer;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Counts, lists and weighs the keys in the slots of one server, during one call. Nearly all of these commands see only the
 * selected database. They go over connections of their own, so that no other command finds a database selected.
 */
final class SlotKeys {

    /** The charset for keys. They are bytes, and it turns each byte into one character. */
    static final Charset BYTES = StandardCharsets.ISO_8859_1;

    /** Databases share this many connections, beside the one for database 0. */
    private static final int DATABASE_LANES = 16;

    private static final int WEIGHED_AT_A_TIME = 1000;

    /** The size of a collection is estimated from this many elements. It is exact for smaller ones. */
    private static final int SAMPLES = 1000;

    /** A smaller collection has fewer elements than are sampled, so they are not worth a round trip. */
    private static final long WORTH_COUNTING = 16 << 10;

    private static final long MOST_REMEMBERED = 4 << 20;

    /** The assumed size of an element if the elements are not counted, as in the types of modules. */
    private static final long ELEMENT_BYTES = 64;

    private static final Map<String, String> COUNTERS = Map.of("hash", "HLEN", "set", "SCARD", "zset", "ZCARD");

    /** {@code MIGRATE} serializes these types in blocks, so its time depends only on their bytes. */
    private static final Set<String> BLOCKS = Set.of("string", "list", "stream", "none");

    private final ValkeyCommands executor;
    private final Connections connections;
    private final Duration limit;
    private final Seen server;

    /** The sizes of the keys that were weighed last. Older entries are dropped, because key names may be long. */
    private final Map<SlotKey, Weight> weights = new HashMap<>();

    private long rememberedBytes;

    /**
     * A key.
     *
     * @param name one character for each byte
     */
    record SlotKey(int slot, int database, String name) {}

    /**
     * The size of a key, as the server reports it.
     *
     * @param risky whether the key is large, or may be much larger than it seems
     */
    record Weight(KeySize size, boolean risky) {}

    SlotKeys(ValkeyCommands executor, Connections connections, Duration limit, Seen server) {
        this.executor = executor;
        this.connections = connections;
        this.limit = limit;
        this.server = server;
    }

    /** Returns how many keys each of these slots has in all databases together. It leaves out slots that the server does not own. */
    SortedMap<Integer, Long> totals(SlotSet slots) throws NoAnswer, Stopped {
        List<List<String>> questions = slots.ranges().stream()
                .map(range -> List.of(
                        "CLUSTER",
                        "SLOT-STATS",
                        "SLOTSRANGE",
                        Integer.toString(range.first()),
                        Integer.toString(range.last())))
                .toList();
        SortedMap<Integer, Long> totals = new TreeMap<>();
        for (Reply reply : executor.ask(server, questions, BYTES)) {
            if (!(reply instanceof Reply.Items(List<Reply> entries))) {
                throw new Stopped("the keys of slots can't be counted: " + SlotMove.text(reply));
            }
            try {
                for (Reply entry : entries) {
                    SlotSizesReader.count(entry, totals);
                }
            } catch (MalformedReply e) {
                throw new Stopped(e.sentence());
            }
        }
        return totals;
    }

    /** Returns how many keys each of these slots has in one database. It leaves out slots without any. */
    SortedMap<Integer, Long> counts(int database, List<Integer> slots) throws NoAnswer, Stopped {
        List<Reply> replies = ask(
                database,
                slots.stream()
                        .map(slot -> List.of("CLUSTER", "COUNTKEYSINSLOT", Integer.toString(slot)))
                        .toList(),
                limit);
        SortedMap<Integer, Long> counts = new TreeMap<>();
        for (int i = 0; i < slots.size(); i++) {
            long count = SlotMove.number(replies.get(i));
            if (count > 0) {
                counts.put(slots.get(i), count);
            }
        }
        return counts;
    }

    /** Returns up to {@code most} keys of a slot; fewer if their names are too long for one answer. */
    List<SlotKey> list(int slot, int database, int most) throws NoAnswer, Stopped {
        List<String> question = List.of("CLUSTER", "GETKEYSINSLOT", Integer.toString(slot), Integer.toString(most));
        try {
            return SlotMove.texts(ask(database, List.of(question), limit).getFirst()).stream()
                    .map(name -> new SlotKey(slot, database, name))
                    .toList();
        } catch (NoAnswer e) {
            if (e.oversized().isEmpty()) {
                throw e;
            }
            if (most > 1) {
                return list(slot, database, Math.max(1, most / 16));
            }
            throw new Stopped("the name of a key in slot " + slot + " of database " + database + " can't be read: "
                    + e.sentence());
        }
    }

    /** Returns the weight of each of these keys of one database, in the same order. A key that is gone has no bytes. */
    List<Weight> weigh(List<SlotKey> keys) throws NoAnswer, Stopped {
        if (rememberedBytes > MOST_REMEMBERED) {
            weights.clear();
            rememberedBytes = 0;
        }
        List<SlotKey> unknown =
                keys.stream().filter(key -> !weights.containsKey(key)).toList();
        for (int from = 0; from < unknown.size(); from += WEIGHED_AT_A_TIME) {
            List<SlotKey> some = unknown.subList(from, Math.min(unknown.size(), from + WEIGHED_AT_A_TIME));
            List<List<String>> questions = new ArrayList<>();
            for (SlotKey key : some) {
                questions.add(List.of("MEMORY", "USAGE", key.name(), "SAMPLES", Integer.toString(SAMPLES)));
                questions.add(List.of("TYPE", key.name()));
            }
            List<Reply> replies = ask(some.getFirst().database(), questions, limit);
            for (int i = 0; i < some.size(); i++) {
                weights.put(some.get(i), weight(some.get(i), replies.get(2 * i), replies.get(2 * i + 1)));
                rememberedBytes += some.get(i).name().length() + ELEMENT_BYTES;
            }
        }
        return keys.stream().map(weights::get).toList();
    }

    private Weight weight(SlotKey key, Reply usage, Reply typeReply) throws NoAnswer, Stopped {
        long bytes = isGone(usage) ? 0 : SlotMove.number(usage);
        String type = isGone(typeReply) ? "none" : SlotMove.text(typeReply);
        String counter = COUNTERS.get(type);
        long elements = BLOCKS.contains(type) ? 0 : bytes / ELEMENT_BYTES;
        boolean guessed;
        if (counter == null) {
            // A module need not tell the size of its values. Then little more than the name is counted.
            guessed = !BLOCKS.contains(type) && bytes < 2L * key.name().length() + 2 * ELEMENT_BYTES;
        } else {
            if (bytes >= WORTH_COUNTING) {
                Reply count = ask(key.database(), List.of(List.of(counter, key.name())), limit)
                        .getFirst();
                elements = isGone(count) ? 0 : SlotMove.number(count);
            }
            guessed = elements > SAMPLES;
        }
        KeySize size = new KeySize(key.slot(), key.database(), KeySize.printable(key.name()), bytes, elements);
        return new Weight(size, guessed || size.isLarge());
    }

    /** A server redirects a question about a key that it no longer has, if the slot is open or has left. */
    private static boolean isGone(Reply reply) {
        return reply.equals(new Reply.Text(""))
                || (reply instanceof Reply.Refusal refusal && (refusal.hasCode("ASK") || refusal.hasCode("MOVED")));
    }

    /**
     * Sends commands to a database in one round trip. A server runs them even if it refuses to select the database. So send a command that changes
     * something only after a read in that database has worked.
     */
    List<Reply> ask(int database, List<List<String>> commands, Duration within) throws NoAnswer, Stopped {
        int lane = Lanes.LANES + (database == 0 ? 0 : 1 + database % DATABASE_LANES);
        Seen there = new Seen(server.target(), connections.to(server.target(), lane), server.now());
        if (database == 0) {
            return executor.ask(there, commands, BYTES, within);
        }
        List<List<String>> all = new ArrayList<>(List.of(List.of("SELECT", Integer.toString(database))));
        all.addAll(commands);
        List<Reply> replies = executor.ask(there, all, BYTES, within);
        if (replies.getFirst() instanceof Reply.Refusal(String words)) {
            throw new Stopped(
                    "database " + database + " of " + server.target().name() + " can't be selected: " + words);
        }
        return replies.subList(1, replies.size());
    }
}
