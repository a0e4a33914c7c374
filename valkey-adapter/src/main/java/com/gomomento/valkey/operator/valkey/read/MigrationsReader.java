package com.gomomento.valkey.operator.valkey.read;

import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.SlotMigration;
import com.gomomento.valkey.operator.valkey.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the answer of one node to {@code CLUSTER GETSLOTMIGRATIONS}. If any part is malformed, the whole answer is
 * dropped. Each entry is a map. Its {@code operation} is {@code EXPORT} or {@code IMPORT}; its {@code slot_ranges} look
 * like {@code 0-5 9-9}.
 */
final class MigrationsReader {

    /** The states of a migration that has ended. Every other state means that it is still running. */
    private static final Set<String> ENDED = Set.of("success", "failed", "cancelled");

    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})-(\\d{1,5})");

    private MigrationsReader() {}

    /** Returns all entries. Empty if the server is older than 9.0, because it doesn't know the command. */
    static List<SlotMigration> read(Reply reply) throws MalformedReply {
        return switch (reply) {
            case Reply.Items entries -> {
                List<SlotMigration> migrations = new ArrayList<>();
                for (Reply entry : entries.items()) {
                    SortedMap<String, String> fields = fields(entry);
                    // A replica also lists its primary's migrations, but without source and target. The primary itself
                    // lists them in full.
                    if (fields.containsKey("source_node") || fields.containsKey("target_node")) {
                        migrations.add(migration(fields));
                    }
                }
                yield List.copyOf(migrations);
            }
            case Reply.Refusal refusal when refusal.words().startsWith("ERR unknown subcommand") -> List.of();
            case Reply.Refusal refusal ->
                throw new MalformedReply("CLUSTER GETSLOTMIGRATIONS was refused", refusal.words());
            case Reply.Text text -> throw new MalformedReply("CLUSTER GETSLOTMIGRATIONS gave no array", text.value());
        };
    }

    private static SlotMigration migration(SortedMap<String, String> fields) throws MalformedReply {
        try {
            String state = field(fields, "state");
            return new SlotMigration(
                    switch (field(fields, "operation")) {
                        case "EXPORT" -> true;
                        case "IMPORT" -> false;
                        default -> throw new IllegalArgumentException("operation is neither EXPORT nor IMPORT");
                    },
                    slots(field(fields, "slot_ranges")),
                    new NodeId(field(fields, "source_node")),
                    new NodeId(field(fields, "target_node")),
                    !ENDED.contains(state),
                    state,
                    field(fields, "message"));
        } catch (IllegalArgumentException e) {
            throw new MalformedReply(
                    "CLUSTER GETSLOTMIGRATIONS has a malformed entry (" + e.getMessage() + ")", fields.toString());
        }
    }

    private static SortedMap<String, String> fields(Reply entry) throws MalformedReply {
        if (!(entry instanceof Reply.Items(List<Reply> items)) || items.size() % 2 != 0) {
            throw new MalformedReply("CLUSTER GETSLOTMIGRATIONS has an entry that is not a map", entry.toString());
        }
        return ReportReader.textPairs(items);
    }

    private static String field(SortedMap<String, String> fields, String name) {
        String value = fields.get(name);
        if (value == null) {
            throw new IllegalArgumentException("no " + name);
        }
        return value;
    }

    private static SlotSet slots(String text) {
        List<SlotRange> ranges = new ArrayList<>();
        for (String range : text.split(" ", -1)) {
            Matcher ends = RANGE.matcher(range);
            if (!ends.matches()) {
                throw new IllegalArgumentException("'" + range + "' is not a slot range");
            }
            ranges.add(new SlotRange(Integer.parseInt(ends.group(1)), Integer.parseInt(ends.group(2))));
        }
        return SlotSet.of(ranges);
    }
}
