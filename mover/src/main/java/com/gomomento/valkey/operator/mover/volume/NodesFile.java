package com.gomomento.valkey.operator.mover.volume;

import com.gomomento.valkey.operator.core.model.Check;
import com.gomomento.valkey.operator.core.model.NodeId;
import com.gomomento.valkey.operator.core.model.Role;
import com.gomomento.valkey.operator.core.model.SlotRange;
import com.gomomento.valkey.operator.core.model.SlotSet;
import com.gomomento.valkey.operator.core.observe.NodeLine;
import com.gomomento.valkey.operator.core.observe.OpenSlot;
import com.gomomento.valkey.operator.core.volume.Position;
import com.gomomento.valkey.operator.core.volume.Reading;
import com.gomomento.valkey.operator.core.volume.Start;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The text of {@code nodes.conf}: a line as in {@code CLUSTER NODES} for each node, and a last line with the epochs. */
final class NodesFile {

    static final String NAME = "nodes.conf";

    private static final int ADDRESS = 1;
    private static final int FLAGS = 2;
    private static final int EPOCH = 6;
    private static final String SHARD_ID = "shard-id=";
    private static final String VARS = "vars";

    /**
     * The flags of a node that has not answered yet. With {@code fail} or {@code noaddr}, a server would count itself into a minority, and
     * refuse clients for up to 15 s.
     */
    private static final String ABSENT = "master";

    /** The words of each line, by the first of them. */
    private final Map<String, List<String>> lines = new HashMap<>();

    /** Parses any text. A torn file counts as empty. */
    NodesFile(String text) {
        if (text.endsWith("\n") && text.indexOf(0) < 0) {
            for (String line : text.split("\n", -1)) {
                List<String> words = List.of(line.strip().split(" ", -1));
                lines.put(words.getFirst(), words);
            }
        }
    }

    /** Returns what the server has noted; empty if the text is not whole. */
    Optional<Reading.Nodes> nodes() {
        try {
            for (List<String> line : lines.values()) {
                if (line.size() >= NodeLine.FIXED_FIELDS
                        && List.of(line.get(FLAGS).split(",", -1)).contains("myself")) {
                    return Optional.of(nodes(NodeLine.parse(line)));
                }
            }
            return Optional.empty();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    private Reading.Nodes nodes(NodeLine myself) {
        Role role = myself.isPrimary() ? Role.PRIMARY : Role.REPLICA;
        NodeLine primary = myself.primary().map(lines::get).map(NodeLine::parse).orElse(myself);
        long highest = Math.max(variable("currentEpoch"), variable("lastVoteEpoch"));
        for (List<String> line : lines.values()) {
            if (line.size() >= NodeLine.FIXED_FIELDS && !line.getFirst().equals(VARS)) {
                highest = Math.max(highest, epoch(line.get(EPOCH)));
            }
        }
        return new Reading.Nodes(
                new Position(new NodeId(myself.id()), role, primary.epoch(), primary.slots()),
                highest,
                myself.openSlots());
    }

    /** Returns the text with which a server starts in place of the one that wrote this file. */
    String textFor(Start start) {
        Position own = start.position();
        SortedMap<NodeId, SlotSet> absent = new TreeMap<>();
        SlotSet imported = SlotSet.EMPTY;
        StringBuilder open = new StringBuilder();
        for (OpenSlot slot : start.openSlots()) {
            SlotSet owned =
                    slot.outgoing() ? SlotSet.EMPTY : SlotSet.of(slot.slot()).minus(own.slots());
            absent.merge(slot.peer(), owned, SlotSet::plus);
            imported = imported.plus(owned);
            open.append(' ').append(slot);
        }
        absent.merge(Start.PLACEHOLDER, start.foreign().minus(imported), SlotSet::plus);
        StringBuilder text = new StringBuilder();
        line(text, own.id(), "myself,master", own.epoch(), own.slots());
        text.append(open).append('\n');
        for (Map.Entry<NodeId, SlotSet> node : absent.entrySet()) {
            line(text, node.getKey(), ABSENT, 0, node.getValue());
            text.append('\n');
        }
        return text.append("vars currentEpoch ")
                .append(start.currentEpoch())
                .append(" lastVoteEpoch 0\n")
                .toString();
    }

    /**
     * The server fills in its own address. It lists a node without a shard id in {@code CLUSTER SHARDS} only once gossip has brought one, and
     * no gossip brings its own. So its node id stands in for that.
     */
    private void line(StringBuilder text, NodeId id, String flags, long epoch, SlotSet slots) {
        text.append(id).append(" :0@0,");
        List<String> old = lines.getOrDefault(id.value(), List.of());
        Stream.of((old.size() >= NodeLine.FIXED_FIELDS ? old.get(ADDRESS) : "").split(",", -1))
                .filter(field -> field.startsWith(SHARD_ID) && isId(field.substring(SHARD_ID.length())))
                .findFirst()
                .or(() -> flags.equals(ABSENT) ? Optional.empty() : Optional.of(SHARD_ID + id))
                .ifPresent(field -> text.append(',').append(field));
        text.append(' ').append(flags).append(" - 0 0 ").append(epoch);
        text.append(flags.equals(ABSENT) ? " disconnected" : " connected");
        for (SlotRange range : slots.ranges()) {
            text.append(' ').append(range);
        }
    }

    private long variable(String name) {
        List<String> vars = lines.getOrDefault(VARS, List.of());
        Check.that(vars.contains(name), "a variable is missing");
        return epoch(vars.get(vars.indexOf(name) + 1));
    }

    private static long epoch(String text) {
        Check.that(Check.isDigits(text, 18), "an epoch is no number");
        return Long.parseLong(text);
    }

    private static boolean isId(String text) {
        return text.length() == Start.PLACEHOLDER.value().length()
                && text.chars().allMatch(digit -> "0123456789abcdef".indexOf(digit) >= 0);
    }
}
